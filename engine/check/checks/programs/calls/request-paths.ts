/**
 * Chooses the `paths` of a container's rule, and the path that its clients request. The manifests do not say that a probe calls
 * anything, so a probe's path calls nothing. If a probe is on the users' path, the users get another.
 */
import { probesOfContainer } from '../../../../kinds/core/pod/lifecycle.ts'
import { probedRequestOf } from '../../../../node/programs/stand-in/probed-request.ts'
import { pathKeyFor } from '../../../../traffic/paths.ts'
import type { PathSettings } from '../../../../traffic/settings.ts'
import { pathsWithCalls } from '../../../model/runs/ordinary-program.ts'
import { probedPathsOf } from '../../../rules/images/application-containers.ts'
import type { Member } from './members.ts'

/** The command of each probe. It is empty for a probe that has another handler. */
export const probeCommandsOf = ({ spec }: Member): readonly (readonly string[])[] =>
  probesOfContainer(spec).map((probe) => probe.exec?.command ?? [])

export function probePathsOf(member: Member): readonly string[] {
  const ofCommands = probeCommandsOf(member).flatMap((command) => probedRequestOf(command) ?? [])
  const requests = [...probedPathsOf(member.spec), ...ofCommands]
  return requests.map(({ path }) => path.split('?', 1)[0]!)
}

/** The keys of the user's rule that describe more than a probe. With any, the user has said what the container calls. */
export const statedRequestPaths = (member: Member): readonly string[] =>
  Object.entries(member.rule?.paths ?? {})
    .filter(([key, { calls = [] }]) => !probePathsOf(member).includes(key) || (key === '/' && calls.length > 0))
    .map(([key]) => key)

/** The path at or below `prefix` at which a request causes the container's calls. */
export function requestPathOf(member: Member, hasCalls: boolean, prefix = '/'): string {
  const stated = statedRequestPaths(member)
  const below = prefix.replace(/\/?$/, '/request')
  if (pathKeyFor(stated, prefix) !== '') {
    const isOnlyProbed = member.rule?.paths?.[prefix] !== undefined && !stated.includes(prefix)
    return isOnlyProbed && pathKeyFor(stated, below) !== '' ? below : prefix
  }
  const example = stated
    .map((key) => key.replaceAll('*', '').replace(/^\/?/, '/'))
    .find((one) => one.startsWith(prefix))
  if (example) return example
  return hasCalls && probePathsOf(member).includes(prefix) ? below : prefix
}

/** `members` share one rule. Undefined if it needs no `paths`. */
export function pathsOf(
  members: readonly Member[],
  calls: readonly string[],
): Readonly<Record<string, PathSettings>> | undefined {
  const stated = members[0]!.rule?.paths
  if (!stated && calls.length === 0) return undefined
  const keys = Object.keys(stated ?? {})
  if (keys.includes('/*') || keys.includes('*')) return stated
  const probes = members.flatMap(probePathsOf).filter((path) => pathKeyFor(keys, path) === '' && !/\s/.test(path))
  const made = calls.map((url) => ({ url }))
  return { ...pathsWithCalls(made, probes), ...stated }
}

/** The probes' paths for which the user's rule has a key. */
export const statedProbePaths = (member: Member): readonly string[] =>
  probePathsOf(member).filter((path) => pathKeyFor(Object.keys(member.rule?.paths ?? {}), path) !== '')
