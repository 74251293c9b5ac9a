/** Writes the traced paths of a container into its image rule. */
import { isMap, type JsonObject, jsonMapAt } from '../../../std/json-value.ts'
import { seconds } from '../../../std/time.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { TRAFFIC_LIMITS } from '../../../traffic/settings.ts'
import type { ModelContainer } from '../../model/risks/application-model.ts'
import type { TracedCall, TracedPath } from '../../model/risks/traces.ts'
import { type CallTarget, requestPathOf } from './call-targets.ts'

export interface ResolvedPath {
  readonly traced: TracedPath
  readonly calls: readonly (TracedCall & CallTarget)[]
  /** No call that the path needs was left out. */
  readonly isComplete: boolean
}

/** Longer requests are streams or long polls, which would time out in the simulation. */
const MAX_LATENCY = seconds(10)

export const isGivenPath = ({ knownFields }: ModelContainer, path: string): boolean =>
  knownFields.some(
    (field) => field === 'paths' || (field.startsWith('paths.') && matchesWildcard(path, field.slice('paths.'.length))),
  )

function callOf({ url, perRequest, isOptional }: TracedCall & CallTarget): JsonObject | string {
  const count = Math.min(Number(perRequest.toPrecision(2)), TRAFFIC_LIMITS.perRequest)
  if (count === 1 && !isOptional) return url
  return { url, ...(count !== 1 && { perRequest: count }), ...(isOptional && { optional: true }) }
}

export function withPaths(container: ModelContainer, paths: readonly ResolvedPath[]): ModelContainer {
  const { rule, knownFields } = container
  const before = jsonMapAt(rule, 'paths')
  const hasGivenLatency = knownFields.some((field) => field.startsWith('request') && !/\.(cpu|memory)$/.test(field))
  const entries = paths.map(({ traced: { path, latency }, calls }) => {
    const key = requestPathOf(path)
    const { calls: _inferred, ...others } = jsonMapAt(before, key)
    const settings: JsonObject = {
      ...(path === '*' ? jsonMapAt(before, key) : others),
      ...(!hasGivenLatency && latency < MAX_LATENCY && { latency: `${latency}ms` }),
      ...(calls.length > 0 && { calls: calls.map(callOf) }),
    }
    return [key, settings] as const
  })
  // A rule with `paths` has to cover every path that is requested. `*` mixes rare paths, so it says nothing about any one of them.
  const fallback = isMap(rule.paths) ? {} : { '/*': {} }
  const known = paths.filter(({ traced, isComplete }) => isComplete && traced.path !== '*')
  return {
    ...container,
    rule: { ...rule, paths: { ...fallback, ...before, ...Object.fromEntries(entries) } },
    knownFields: [...knownFields, ...known.map(({ traced }) => `paths.${traced.path}`)],
  }
}
