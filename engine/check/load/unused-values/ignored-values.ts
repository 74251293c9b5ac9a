/**
 * Lets `kubefold check` report a value of values.yaml that changes nothing although its feature is enabled. A suspect
 * is a value that static analysis says is ignored, and this file confirms it by comparing two renders.
 */

import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { createFinding } from '../../findings/rule.ts'
import { ignoredValueRule } from '../../findings/values/ignored-value.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Candidate, ValueOverride, ValuePath } from '../../model/findings/values-candidate.ts'
import { isSameOutput, type RenderCandidate } from './outputs.ts'
import { FEATURE_FLAG_KEYS, isBlank, withOverrideValue, withoutOverride } from './overrides.ts'
import { type SuspectedIgnoredValue, suspectedIgnoredValuesOf } from './suspects.ts'

const isSamePath = (a: ValuePath, b: ValuePath): boolean => jsonEquals(a, b)

/** Returns the paths of the flags, such as `ingress.enabled`, that are false in the sections above a value. */
const disabledFeatureFlags = (values: unknown, path: ValuePath): readonly ValuePath[] =>
  path
    .flatMap((_, length) => FEATURE_FLAG_KEYS.map((key) => [...path.slice(0, length), key]))
    .filter((flag) => flag.length > 1 && !isSamePath(flag, path) && jsonAtPath(values, ...flag) === false)

/** Another value of the same type that is not blank. */
export function differentValue(value: JsonValue | undefined): JsonValue {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value) + 1
  if (isList(value)) return [...value, value[0] ?? 'example']
  if (isMap(value)) return { ...value, [`example${Object.keys(value).length || ''}`]: 'example' }
  return isBlank(value) ? 'example' : `${value}-2`
}

/** For each value that the templates seem to ignore, a candidate that sets it with its feature on. */
export const ignoredValueCandidates = ({ chart, values }: ChartRenderer): readonly Candidate[] =>
  suspectedIgnoredValuesOf(chart).map(({ path }) => {
    const value = differentValue(jsonAtPath(values, ...path))
    const switches = disabledFeatureFlags(values, path).map(
      (flag): ValueOverride => ({ path: flag, value: true, origin: 'switch' }),
    )
    return { overrides: [...switches, { path, value, origin: typeof value === 'boolean' ? 'switch' : 'generated' }] }
  })

/** Whether the candidate's override of the suspected value makes no difference to the output. */
function isConfirmed(
  { template, cause }: SuspectedIgnoredValue,
  override: ValueOverride,
  candidate: Candidate,
  render: RenderCandidate,
): boolean {
  const objectsOfTemplate = (rendered: Candidate): readonly JsonValue[] =>
    render(rendered)
      .manifests.filter(({ place }) => place.file.endsWith(template!))
      .map(({ object }) => object)
  // A template that renders nothing cannot show that it ignores the value.
  if (template !== undefined && objectsOfTemplate(candidate).length === 0) return false
  if (cause.type !== 'tested-but-not-written')
    return isSameOutput(render(candidate), render(withoutOverride(candidate, override)))
  // The value decides whether something is written, so only its content is ignored: compare two values that are not blank.
  const withOtherContent = withOverrideValue(candidate, override, differentValue(override.value))
  return jsonEquals(objectsOfTemplate(candidate), objectsOfTemplate(withOtherContent))
}

/** The findings for the values that a candidate sets in vain. */
export function ignoredValues(
  candidate: Candidate,
  renderer: ChartRenderer,
  render: RenderCandidate,
): readonly Finding[] {
  const { overrides } = candidate
  const isFeatureOn = (path: ValuePath): boolean =>
    disabledFeatureFlags(renderer.values, path).every((flag) =>
      overrides.some((override) => override.value === true && isSamePath(override.path, flag)),
    )
  return suspectedIgnoredValuesOf(renderer.chart).flatMap((suspect): readonly Finding[] => {
    const override = overrides.find(({ path }) => isSamePath(path, suspect.path))
    if (!override || !isFeatureOn(suspect.path)) return []
    // A candidate that switches something else off may have removed the feature from the template.
    if (suspect.template && overrides.some((other) => other !== override && other.value === false)) return []
    const place = renderer.placeOfValue(suspect.path)
    if (!place || !isConfirmed(suspect, override, candidate, render)) return []
    return [createFinding(ignoredValueRule, { place }, suspect.cause)]
  })
}
