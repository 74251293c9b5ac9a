/** Maps the paths and errors that Helm reports to the files of a chart. */
import type { Chart, Dependency } from '../../helm/chart/chart.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import type { Finding, Place } from '../manifests/finding.ts'
import { notChecked } from './application.ts'
import { type ChartFile, type ChartFiles, chartField } from './chart-files.ts'
import { join } from './paths.ts'
import { placeOfTexts, startOf } from './positions.ts'

const RULE = 'helm-render'

export interface Source {
  readonly path: string
  readonly files: ChartFiles
  /** Chart.yaml, or the archive. */
  readonly head: string
}

/** The outermost Chart.yaml or requirements.yaml on disk that lists a dependency. */
function declaringFile(files: ChartFiles, name: string): ChartFile | undefined {
  const heads = [...files].filter(([path, { source }]) => source && /(^|\/)(Chart|requirements)\.yaml$/.test(path))
  const declares = ({ text }: ChartFile): boolean =>
    [chartField(text, 'dependencies')].flat().some((entry) => jsonAtPath(entry, 'name') === name)
  return heads
    .sort(([a], [b]) => a.split('/').length - b.split('/').length)
    .map(([, file]) => file)
    .find(declares)
}

export function missingDependency({ path, files, head }: Source, { name, repository = '' }: Dependency): Finding {
  const owner = declaringFile(files, name)
  const place = placeOfTexts(owner?.source ?? head, owner?.text ?? '', ['dependencies:', name])
  if (repository === '' || repository.startsWith('file://')) {
    const message = `dependency "${name}" is not in ${repository || 'charts/'}`
    return { severity: 'error', rule: RULE, place, message, fix: 'Correct its repository, or add the chart there.' }
  }
  const message = `dependency "${name}" (${repository}) is not in charts/ and kubefold does not use the network, so ${path} was not checked`
  return notChecked(
    RULE,
    place,
    message,
    `Run "helm dependency build ${owner?.source ? join(owner.source, '..') : path}", then check again.`,
  )
}

/** Finds a file by the path under which Helm reports it: `web/charts/ALIAS/templates/service.yaml`. */
export function fileAt({ files }: Source, chart: Chart | undefined, reported: string): ChartFile | undefined {
  const [, subcharts = '', inner = ''] = /^[^/]+\/((?:charts\/[^/]+\/)*)(.*)$/.exec(reported) ?? []
  const names = subcharts.split('/').filter((_, index) => index % 2 === 1)
  const owner = names.reduce((above, name) => {
    const real = above?.metadata.dependencies?.find(({ alias }) => alias === name)?.name ?? name
    return above?.parts.find(({ metadata }) => metadata.name === real)
  }, chart)
  const isOwners = (path: string, { text }: ChartFile): boolean =>
    path.endsWith(`/${inner}`) &&
    text === owner?.raw[inner] &&
    files.get(`${path.slice(0, -inner.length)}Chart.yaml`)?.text === owner.raw['Chart.yaml']
  return names.length === 0 ? files.get(inner) : [...files].find(([path, file]) => isOwners(path, file))?.[1]
}

/** A template in an archive has no line of its own on disk, so the dependency's entry stands for it. */
export function placeOfArchived({ files, head }: Source, reported: string): Place {
  const name = /^[^/]+\/charts\/([^/]+)/.exec(reported)?.[1] ?? ''
  const text = files.get('Chart.yaml')?.source ? files.get('Chart.yaml')!.text : ''
  return placeOfTexts(head, text, ['dependencies:', name])
}

function placeOfFault(source: Source, chart: Chart | undefined, fault: string): Place {
  const templates = [...fault.matchAll(/([\w.-]+\/(?:charts\/[^/\s]+\/)*templates\/[^\s:)"]+)(?::(\d+))?(?::(\d+))?/g)]
  const [, reported, line, column] = templates.findLast((match) => match[2]) ?? templates[0] ?? []
  const yamlLine = Number(/yaml: line (\d+)/.exec(fault)?.[1] ?? 1)
  if (reported === undefined) {
    const given = /^failed to parse (.*?): cannot/.exec(fault)?.[1]
    const values = /values\.yaml|values don't meet/.test(fault) ? source.files.get('values.yaml')?.source : undefined
    return startOf(given ?? values ?? source.head, yamlLine)
  }
  const file = fileAt(source, chart, reported)
  if (!file?.source) return placeOfArchived(source, reported)
  const lastLine = file.text.trimEnd().split('\n').length
  return { file: file.source, line: Math.min(Number(line ?? yamlLine), lastLine), column: Number(column ?? 0) + 1 }
}

export function faultFinding(source: Source, chart: Chart | undefined, hasValues: boolean, fault: string): Finding {
  const place = placeOfFault(source, chart, fault)
  const lines = fault
    .replace(/^execution error at \(.*?\): /, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  const isTrace = /^\S+:\d+(:\d+)?$/.test(lines[0] ?? '')
  const [cause, because] = isTrace ? [lines.at(-1), lines.slice(0, -1)] : [lines[0], lines.slice(1)]
  const details = because.length > 0 ? { because } : {}
  const needsValues = /^(execution error at|values don't meet)/.test(fault)
  const fix = 'Pass the values with --values FILE or --set KEY=VALUE, or list them under "sources" in kubefold.yaml.'
  if (fault.startsWith('chart requires kubeVersion'))
    return notChecked(
      RULE,
      place,
      `${source.path} was not checked: ${cause}`,
      'Widen kubeVersion if the chart supports v1.36.',
    )
  if (needsValues && !hasValues)
    return {
      ...notChecked(RULE, place, `${source.path} was not checked, because it needs values: ${cause}`, fix),
      ...details,
    }
  const message = `Helm cannot render ${source.path}: ${cause}`
  return { severity: 'error', rule: RULE, place, message, ...details, ...(needsValues && { fix }) }
}
