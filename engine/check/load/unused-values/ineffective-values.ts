/**
 * Finds the values that the user gives a Helm chart in vain, although a template reads them. Static analysis names the suspects, each
 * with its obstacle, and a few renders confirm them.
 */
import { coalesceValues } from '../../../helm/chart/dependencies.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Obstacle } from '../../findings/values/ineffective-value.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { ValueOverride, ValuePath } from '../../model/findings/values-candidate.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { obstacleTo, type ReleaseValues } from './obstacles.ts'
import { haveSameObjects } from './outputs.ts'
import { FEATURE_FLAG_KEYS, isBlank, leavesOf, startsWith } from './overrides.ts'

export interface IneffectiveValue {
  readonly path: ValuePath
  readonly obstacle: Obstacle
}

/** For one release. Suspects that are left when they are used up are not reported. */
const MAX_RENDERS = 5

const isZero = ({ merged }: ReleaseValues, { path }: IneffectiveValue): boolean =>
  jsonAtPath(merged, ...path) === 0 || jsonAtPath(merged, ...path) === 0n

/** Takes the value back. A boolean is flipped, because it may be meant to override a fallback in the template. */
function reverting({ merged, defaults }: ReleaseValues, { path }: IneffectiveValue): ValueOverride {
  const given = jsonAtPath(merged, ...path)
  const value: JsonValue = typeof given === 'boolean' ? !given : (jsonAtPath(defaults, ...path) ?? null)
  return { path, value, origin: 'generated' }
}

function confirmed(
  release: RenderedRelease,
  values: ReleaseValues,
  suspects: readonly IneffectiveValue[],
): readonly IneffectiveValue[] {
  const renderer = release.renderer()
  let renders = 0
  const outcomeOf = (overrides: readonly ValueOverride[]): 'same' | 'different' | 'unknown' => {
    const rendered = renders++ < MAX_RENDERS ? renderer.render({ overrides }) : undefined
    if (!rendered?.manifests.length) return 'unknown'
    return haveSameObjects(rendered, release.first) ? 'same' : 'different'
  }
  // Most suspects are right, so they are taken back together, and in halves only if that changes something.
  const withoutEffect = (group: readonly IneffectiveValue[]): readonly IneffectiveValue[] => {
    if (group.length === 0 || outcomeOf(group.map((one) => reverting(values, one))) === 'same') return group
    if (group.length === 1 || renders >= MAX_RENDERS) return []
    const half = group.length >> 1
    return [...withoutEffect(group.slice(0, half)), ...withoutEffect(group.slice(half))]
  }
  // The text "0" prints like the number, but is not empty. If that changes the output, the number was dropped.
  const isDropped = ({ path }: IneffectiveValue): boolean =>
    outcomeOf([{ path, value: '0', origin: 'generated' }]) === 'different'
  return [
    ...withoutEffect(suspects.filter((one) => !isZero(values, one))),
    ...suspects.filter((one) => isZero(values, one) && isDropped(one)),
  ]
}

/** If the switch of a feature has no effect, it stands for the other values of its section. */
function withoutSettingsOfSwitches(found: readonly IneffectiveValue[]): readonly IneffectiveValue[] {
  const switches = found.filter(({ path }) => path.length > 1 && FEATURE_FLAG_KEYS.includes(path.at(-1)!))
  return found.filter(
    (one) => switches.includes(one) || !switches.some(({ path }) => startsWith(one.path, path.slice(0, -1))),
  )
}

export function ineffectiveValuesOf(release: RenderedRelease): readonly IneffectiveValue[] {
  const { chart, output, first } = release
  if (!output || first.manifests.length === 0 || Object.keys(release.values).length === 0) return []
  if (!analyzeChart(chart).isComplete) return []
  const values: ReleaseValues = {
    chart,
    merged: toJson(coalesceValues(output.chart, release.values)),
    given: toJson(release.values),
    defaults: toJson(coalesceValues(output.chart, {})),
  }
  const suspects = leavesOf(values.given).flatMap(([path, value]): readonly IneffectiveValue[] => {
    const asksForSomething = !isBlank(value) && !jsonEquals(value, jsonAtPath(values.defaults, ...path))
    const obstacle = asksForSomething ? obstacleTo(values, path) : undefined
    return obstacle ? [{ path, obstacle }] : []
  })
  return suspects.length > 0 ? withoutSettingsOfSwitches(confirmed(release, values, suspects)) : []
}
