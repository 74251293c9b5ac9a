/**
 * Follows the first run of a Check, and keeps the states in which each version of the application can be seen. If one step releases a wrong
 * address and a later one corrects it, the end of the run no longer has that address, so the state before the correction is kept too.
 */
import type { World } from '../../../../cluster/world.ts'
import { type LoggedChange, objectChangesSince } from '../../../../etcd/store.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { templateOf } from '../../run/logged-changes.ts'

export interface ReleasedVersions {
  /** Takes each state in which the API server has written something. */
  readonly observe: (world: World) => void
  /** The states that were kept, in order, without the latest. */
  readonly earlier: () => readonly World[]
  readonly latest: () => World
}

/** Whether the write changes the Pod template of a workload, or the data of a ConfigMap or a Secret. */
const changesConfiguration = ({ before, after }: LoggedChange): boolean =>
  before !== undefined &&
  after !== undefined &&
  before.metadata.namespace !== 'kube-system' &&
  !(
    jsonEquals(templateOf(before), templateOf(after)) &&
    jsonEquals(jsonAtPath(before, 'data'), jsonAtPath(after, 'data'))
  )

export function releasedVersionsFrom(initial: World): ReleasedVersions {
  const earlier: World[] = []
  const changed = new Set<string>()
  let latest = initial
  function observe(world: World): void {
    const writes = objectChangesSince(world.server.store, latest.server.store.revision) ?? []
    const keys = writes.filter(changesConfiguration).map(({ resource, key }) => `${resource} ${key}`)
    // Only the second change of an object hides a version that the steps have made.
    if (keys.some((key) => changed.has(key))) {
      earlier.push(latest)
      changed.clear()
    }
    for (const key of keys) changed.add(key)
    latest = world
  }
  return { observe, earlier: () => earlier, latest: () => latest }
}
