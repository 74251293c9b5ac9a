/** Recognises the failed calls that can be graded from the text of the chart, whatever values textBeforePosition to them. */
import type { Chart } from '../../../helm/chart/chart.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import type { FailureCase } from './failure-case.ts'

/** The failure is in a call of `fail` or `required`, or in one of its arguments, so the chart means to refuse the values. */
export function failsInsideRefusal({ chart, failure }: FailureCase): boolean {
  const { expression = '', position } = helmFailureOf(failure.finding)?.error ?? {}
  if (/^(?:fail|required)\b/.test(expression)) return true
  if (position?.line === undefined || position.column === undefined) return false
  // Helm's path starts with the name of the chart: `web/templates/service.yaml`.
  const template = chart.templates[position.helmPath.replace(/^[^/]*\//, '')]
  const textBeforePosition = template?.split('\n')[position.line - 1]?.slice(0, position.column) ?? ''
  // The action around the position starts with `fail` or `required`, and no `|` has ended that call.
  return /^-?\s*(?:fail|required)\s[^|]*$/.test(textBeforePosition.split('{{').at(-1)!)
}

const quotesName = (chart: Chart, name: string): boolean =>
  Object.values(chart.templates).some((text) => text.includes(`"${name}"`))

/** A dependency that is absent could define any name. */
function dependencyMayDefine({ metadata, subcharts }: Chart, name: string): boolean {
  const present = new Set(subcharts.map((subchart) => subchart.metadata.name))
  if (metadata.dependencies?.some((dependency) => !present.has(dependency.name))) return true
  return subcharts.some((subchart) => quotesName(subchart, name) || dependencyMayDefine(subchart, name))
}

/** A template calls a name that nothing can define. A name that is computed from a value does not count. */
export function callsUndefinedTemplate({ chart, failure }: FailureCase): boolean {
  const name = helmFailureOf(failure.finding)?.error.missingTemplate
  return name !== undefined && quotesName(chart, name) && !dependencyMayDefine(chart, name)
}
