/**
 * Lets `kubefold check` report a Helm value that the user sets and that some template reads, but not the rendered template that should. A
 * suspect is a value for which static analysis suggests this.
 */
import { toJson } from '../../../lang/go-template/values.ts'
import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { ValuesLayer } from '../../model/applications/helm-release.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { differentValue, ignoredValues } from './ignored-values.ts'
import { cachingRenderer } from './outputs.ts'
import { isBlank } from './overrides.ts'
import { suspectedIgnoredValuesOf } from './suspects.ts'

/** Each suspect is confirmed by a render in which the value is different and the output is not. */
export function ignoredUserValueFindings(release: RenderedRelease, layers: readonly ValuesLayer[]): readonly Finding[] {
  const { chart, values, namespace } = release
  if (Object.keys(values).length === 0) return []
  const userValues = toJson(values)
  const defaults = toJson(chart.values)
  const isChosen = (path: readonly string[], value: JsonValue | undefined): boolean =>
    value !== undefined && !isBlank(value) && !jsonEquals(value, jsonAtPath(defaults, ...path) ?? null)
  // Only a suspect that some other template does read has a `template`: the one that should read it too.
  const suspects = suspectedIgnoredValuesOf(chart).filter(
    ({ path, template }) => template && isChosen(path, jsonAtPath(userValues, ...path)),
  )
  if (suspects.length === 0) return []
  const renderer = release.renderer()
  const render = cachingRenderer(renderer, namespace)
  return [...new Map(suspects.map(({ path }) => [path.join('\n'), path])).values()].flatMap((path) => {
    const override = { path, value: differentValue(jsonAtPath(userValues, ...path)), origin: 'generated' } as const
    const layer = layers.findLast((given) => jsonAtPath(given.values, ...path) !== undefined)
    const findings = ignoredValues({ overrides: [override] }, renderer, render)
    return findings.map((finding) => ({ ...finding, place: layer?.placeOf(path) ?? finding.place }))
  })
}
