/**
 * Lets `kubefold check` report a value of values.yaml that changes nothing although its feature is enabled. A suspect
 * is a value that static analysis says is ignored, and this file confirms it by comparing two renders. A candidate is a
 * set of changes to the user's Helm values, like a few `--set` flags.
 */
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Finding } from '../../manifests/finding.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import type { Candidate, Setting, ValuePath } from '../candidate.ts'
import type { ChartRenderer } from '../renderer.ts'
import { isSameOutput, type Render } from './outputs.ts'
import { FEATURE_SWITCHES, isBlank, replacing, without } from './settings.ts'
import { type Suspect, suspectsOf } from './suspects.ts'

const isSamePath = (one: ValuePath, other: ValuePath): boolean => jsonEquals(one, other)

/** Returns the paths of the flags, such as `ingress.enabled`, that are false in the sections above a value. */
const disabledFeatureFlags = (values: unknown, path: ValuePath): readonly ValuePath[] =>
  path
    .flatMap((_, length) => FEATURE_SWITCHES.map((key) => [...path.slice(0, length), key]))
    .filter((one) => one.length > 1 && !isSamePath(one, path) && jsonAtPath(values, ...one) === false)

/** Another value of the same type that is not blank. */
export function varied(value: JsonValue | undefined): JsonValue {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value) + 1
  if (isList(value)) return [...value, value[0] ?? 'example']
  if (isMap(value)) return { ...value, [`example${Object.keys(value).length || ''}`]: 'example' }
  return isBlank(value) ? 'example' : `${value}-2`
}

/** For each value that the templates seem to ignore, a candidate that sets it with its feature on. */
export const suspectCandidates = ({ chart, values }: ChartRenderer): readonly Candidate[] =>
  suspectsOf(chart).map(({ path }) => {
    const value = varied(jsonAtPath(values, ...path))
    const switches = disabledFeatureFlags(values, path).map(
      (one): Setting => ({ path: one, value: true, origin: 'switch' }),
    )
    return { settings: [...switches, { path, value, origin: typeof value === 'boolean' ? 'switch' : 'generated' }] }
  })

function isConfirmed(suspect: Suspect, setting: Setting, candidate: Candidate, render: Render): boolean {
  const objectsOf = (one: Candidate): readonly Manifest[] =>
    render(one).manifests.filter(({ place }) => place.file.endsWith(suspect.template!))
  if (suspect.template !== undefined && objectsOf(candidate).length === 0) return false
  if (!suspect.isTested) return isSameOutput(render(candidate), render(without(candidate, setting)))
  const [first, second] = [candidate, replacing(candidate, setting, varied(setting.value))].map(objectsOf)
  return jsonEquals(
    first!.map(({ object }) => object),
    second!.map(({ object }) => object),
  )
}

export function ignoredValues(candidate: Candidate, renderer: ChartRenderer, render: Render): readonly Finding[] {
  const { settings } = candidate
  const isOn = (path: ValuePath): boolean =>
    disabledFeatureFlags(renderer.values, path).every((one) =>
      settings.some((setting) => setting.value === true && isSamePath(setting.path, one)),
    )
  // A candidate that switches something off may have removed the feature.
  const isOff = (one: Setting): boolean => one.value === false
  return suspectsOf(renderer.chart).flatMap((suspect): readonly Finding[] => {
    const { path, cause, fix } = suspect
    const setting = settings.find((one) => isSamePath(one.path, path))
    if (!setting || !isOn(path) || (suspect.template && settings.some((one) => one !== setting && isOff(one))))
      return []
    const place = renderer.placeOfValue(path)
    if (!place || !isConfirmed(suspect, setting, candidate, render)) return []
    return [
      { severity: 'warning', rule: 'ignored-value', place, message: `${path.join('.')} is ignored: ${cause}`, fix },
    ]
  })
}
