/**
 * Finds mistakes in the `calls` of image rules: a call that requests an unknown path, a cycle of calls, or too long a
 * chain. A rule's `paths` map each URL path that its containers serve to the calls that it makes. A written call is one
 * entry of such a list, in one container.
 */
import type { World } from '../../../cluster/world.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { distinctBy } from '../../../std/lists.ts'
import { MAX_CHAINED_CALLS, pathKeyFor } from '../../../traffic/paths.ts'
import { invalidConfigRule } from '../../findings/config/invalid-config.ts'
import type { MisusedTrafficField, TrafficMistake } from '../../findings/config/invalid-traffic.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Config } from '../../model/applications/config.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import {
  type ApplicationContainer,
  applicationContainers,
  calledContainers,
  requestedPathOf,
} from './application-containers.ts'

/** A container that a call reaches, and the key in its `paths` that serves the call. */
export interface CalledPath {
  readonly callee: ApplicationContainer
  readonly pathKey: string
}

/** The containers and image rules among which calls are followed. */
export interface CallScope {
  readonly world: World
  readonly containers: readonly ApplicationContainer[]
  /**
   * The `paths` of a rule and of the steps of a Check that change it, each with the field in which they are written.
   */
  readonly pathsOf: (
    rule: ImageRule,
  ) => readonly { readonly paths: ImageRule['paths']; readonly field: readonly string[] }[]
  /** Empty unless the URL has the host of an Ingress or a Gateway. */
  readonly pathsBehindProxy?: (url: string) => readonly CalledPath[]
}

interface WrittenCall {
  readonly caller: ApplicationContainer
  /** The key in `paths` that has the call. */
  readonly pathKey: string
  readonly url: string
  readonly field: readonly string[]
}

export const writtenCallsOf = ({ containers, pathsOf }: CallScope): readonly WrittenCall[] =>
  containers.flatMap((caller) =>
    (caller.rule ? pathsOf(caller.rule) : []).flatMap(({ paths = {}, field }) =>
      Object.entries(paths).flatMap(([pathKey, { calls = [] }]) =>
        calls.map(({ url }, index) => ({
          caller,
          pathKey,
          url,
          field: [...field, 'paths', pathKey, 'calls', String(index)],
        })),
      ),
    ),
  )

export const listedPathsOf = ({ pathsOf }: CallScope, rule: ImageRule | undefined): readonly string[] =>
  rule ? pathsOf(rule).flatMap(({ paths = {} }) => Object.keys(paths)) : []

/** The mistake if none of the rule's `paths` serves the URL. A rule without `paths` serves every path. */
export function unknownPath(scope: CallScope, rule: ImageRule | undefined, url: string): TrafficMistake | undefined {
  const path = requestedPathOf(url)
  const listed = listedPathsOf(scope, rule)
  // `pathKeyFor` returns '' if no key matches.
  if (!rule?.paths || pathKeyFor(listed, path) !== '') return undefined
  // `/` is close to every short path, so it neither gets nor is a suggestion.
  const namedPaths = listed.filter((key) => key !== '/')
  const suggestion = path === '/' ? undefined : closestName(path, namedPaths)
  return { type: 'unknown-path', match: rule.match, path, suggestion }
}

/** The calls that each call causes. */
type CausedCalls = ReadonlyMap<WrittenCall, readonly WrittenCall[]>

function callsCausedBy(
  scope: CallScope,
  calls: readonly WrittenCall[],
  { caller, url }: WrittenCall,
): readonly WrittenCall[] {
  const direct = calledContainers(scope.world, scope.containers, caller, url).map((callee) => ({
    callee,
    pathKey: pathKeyFor(listedPathsOf(scope, callee.rule), requestedPathOf(url)),
  }))
  const called = direct.length > 0 ? direct : (scope.pathsBehindProxy?.(url) ?? [])
  return called.flatMap(({ callee, pathKey }) =>
    calls.filter((call) => call.caller === callee && call.pathKey === pathKey),
  )
}

/** Reports the call that closes the first cycle. */
function callCycle(caused: CausedCalls): MisusedTrafficField | undefined {
  const visited = new Set<WrittenCall>()
  const cycleAmong = (
    next: readonly WrittenCall[],
    chain: readonly WrittenCall[],
  ): readonly WrittenCall[] | undefined => {
    for (const call of next) {
      if (chain.includes(call)) return chain.slice(chain.indexOf(call))
      if (visited.has(call)) continue
      visited.add(call)
      const found = cycleAmong(caused.get(call)!, [...chain, call])
      if (found) return found
    }
    return undefined
  }
  const cycle = cycleAmong([...caused.keys()], [])
  if (!cycle) return undefined
  const last = cycle.at(-1)!
  return { field: last.field, mistake: { type: 'call-cycle', urls: [last, ...cycle].map(({ url }) => url) } }
}

/** Reports the first call of the longest chain. The calls must have no cycle. */
function longChain({ pathsBehindProxy }: CallScope, caused: CausedCalls): MisusedTrafficField | undefined {
  const lengths = new Map<WrittenCall, number>()
  const lengthFrom = (call: WrittenCall): number => {
    if (!lengths.has(call)) {
      // A call through an Ingress or a Gateway counts as two: one to the proxy, and one from it.
      const hops = pathsBehindProxy?.(call.url).length ? 2 : 1
      lengths.set(call, hops + Math.max(0, ...caused.get(call)!.map(lengthFrom)))
    }
    return lengths.get(call)!
  }
  const [first] = [...caused.keys()].sort((one, other) => lengthFrom(other) - lengthFrom(one))
  if (!first || lengthFrom(first) <= MAX_CHAINED_CALLS) return undefined
  return {
    field: first.field,
    mistake: { type: 'long-call-chain', length: lengthFrom(first), limit: MAX_CHAINED_CALLS },
  }
}

function chainMistakes(scope: CallScope, calls: readonly WrittenCall[]): readonly MisusedTrafficField[] {
  const caused = new Map(calls.map((call) => [call, callsCausedBy(scope, calls, call)]))
  const mistake = callCycle(caused) ?? longChain(scope, caused)
  return mistake ? [mistake] : []
}

export function callMistakes(scope: CallScope): readonly MisusedTrafficField[] {
  const calls = writtenCallsOf(scope)
  const unknownPaths = calls.flatMap(({ caller, url, field }) =>
    calledContainers(scope.world, scope.containers, caller, url)
      .flatMap(({ rule }) => unknownPath(scope, rule, url) ?? [])
      .map((mistake) => ({ field, mistake })),
  )
  return distinctBy([...unknownPaths, ...chainMistakes(scope, calls)], ({ field }) => field.join(' '))
}

/** An unknown host is not reported, because another application may have its Service. */
export function configCallFindings(
  { images, callPlaces }: Config,
  world: World,
  manifests: readonly Manifest[],
): readonly Finding[] {
  if (!callPlaces) return []
  const mistakes = callMistakes({
    world,
    containers: applicationContainers(world, manifests, images),
    pathsOf: (rule) => [{ paths: rule.paths, field: ['images', String(images.indexOf(rule))] }],
  })
  return mistakes.map(({ field, mistake }) =>
    createFinding(
      invalidConfigRule,
      { place: callPlaces[field.join(' ')]! },
      { type: 'misused-traffic-field', field, mistake },
    ),
  )
}
