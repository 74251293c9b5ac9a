/** Builds the activity log from the store's recent changes, omitting heartbeats and bookkeeping. */

import type { KubeObject, ManagedFieldsEntry } from '../../../engine/api/object.ts'
import type { Deployment, Event, Node, Pod, ReplicaSet } from '../../../engine/api/types.generated.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { changesSince, compactedTo, type LoggedChange } from '../../../engine/etcd/store.ts'
import { remembered } from '../../../engine/std/remembered.ts'
import { instantOf } from '../../../engine/std/time.ts'
import { type Happening, podView } from './scene.ts'

/** Resources whose writes would drown out the others. */
const QUIET: ReadonlySet<string> = new Set([
  'leases.coordination.k8s.io',
  'endpoints',
  'clusterroles.rbac.authorization.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
  'priorityclasses.scheduling.k8s.io',
  'ipaddresses.networking.k8s.io',
])

const timesOf = (entry: ManagedFieldsEntry): string => `${entry.manager} ${entry.subresource ?? ''} ${entry.time ?? ''}`

/** The field manager whose entry was added or updated. */
function writerOf({ before, after }: LoggedChange): string {
  const known = new Set(before?.metadata.managedFields?.map(timesOf))
  const entries = after?.metadata.managedFields ?? []
  return (entries.findLast((entry) => !known.has(timesOf(entry))) ?? entries.at(-1))?.manager ?? ''
}

function podStory(before: Pod, after: Pod): string | undefined {
  if (!before.metadata.deletionTimestamp && after.metadata.deletionTimestamp) return 'is asked to stop'
  if (!before.spec?.nodeName && after.spec?.nodeName) return `is bound to ${after.spec.nodeName}`
  const [was, is] = [podView(before), podView(after)]
  if (was.says !== is.says) return `${was.says} → ${is.says}`
  return was.ready === is.ready ? undefined : `${is.ready} ready`
}

function countsStory(before: ReplicaSet | Deployment, after: ReplicaSet | Deployment): string | undefined {
  const [was, is] = [before.spec?.replicas, after.spec?.replicas]
  if (was !== is) return `is to have ${is}, had ${was}`
  const [wasReady, isReady] = [before.status?.readyReplicas ?? 0, after.status?.readyReplicas ?? 0]
  if (wasReady !== isReady) return `${isReady} of ${is} ready`
  return before.metadata.generation === after.metadata.generation ? undefined : 'has a new template'
}

const readiness = (node: Node): string =>
  node.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True' ? 'Ready' : 'NotReady'

function nodeStory(before: Node, after: Node): string | undefined {
  if (readiness(before) !== readiness(after)) return `is ${readiness(after)}`
  if (before.spec?.unschedulable !== after.spec?.unschedulable)
    return after.spec?.unschedulable ? 'is cordoned' : 'is uncordoned'
  return undefined
}

const STORIES: Readonly<Record<string, (before: never, after: never) => string | undefined>> = {
  pods: podStory,
  'replicasets.apps': countsStory,
  'deployments.apps': countsStory,
  nodes: nodeStory,
}

function story({ resource, before, after }: LoggedChange): string | undefined {
  if (!before) return 'is created'
  if (!after) return 'is gone'
  if (!before.metadata.deletionTimestamp && after.metadata.deletionTimestamp) return 'is being deleted'
  return STORIES[resource]?.(before as never, after as never)
}

/** A log entry without its time. */
type Told = Omit<Happening, 'at'>

const isBinding = ({ resource, before, after }: LoggedChange): boolean =>
  resource === 'pods' && !(before as Pod | undefined)?.spec?.nodeName && !!(after as Pod | undefined)?.spec?.nodeName

/** Event reasons that duplicate another entry. `REPEATED` matches those whose repeats are omitted. */
const TOLD = new Set(['Scheduled'])
const REPEATED = /^(BackOff|Unhealthy|FailedScheduling)$/

/** Describes an Event about a Pod. */
function wordOf({ revision, before, after }: LoggedChange): Told | undefined {
  const { involvedObject: about, reason = '', message = '', reportingComponent: who = '' } = (after ?? before) as Event
  if (!after || about.kind !== 'Pod' || TOLD.has(reason) || (before && REPEATED.test(reason))) return undefined
  const key = `${about.namespace}/${about.name}`
  return { revision, who, what: `Pod ${shortKey(key)}: ${message}`, resource: 'pods', key }
}

const shortKey = (key: string): string => (key.startsWith('default/') ? key.slice('default/'.length) : key)

/** Describes a change. Undefined if it is not worth showing. */
function toldOf(change: LoggedChange): Told | undefined {
  const { revision, resource, key, before, after } = change
  if (resource === 'events') return wordOf(change)
  const told = QUIET.has(resource) ? undefined : story(change)
  if (told === undefined) return undefined
  const { kind } = (after ?? before) as KubeObject
  const who = isBinding(change) ? 'kube-scheduler' : writerOf(change)
  return { revision, who, what: `${kind} ${shortKey(key)} ${told}`, resource, key }
}

/** Changes have no timestamp, so this uses the object's latest one, accurate to a second. */
function instantOfChange({ after, before }: LoggedChange): number {
  const { metadata } = (after ?? before) as KubeObject
  const times = metadata.managedFields?.map(({ time }) => instantOf(time ?? '') ?? 0) ?? []
  return Math.max(instantOf(metadata.creationTimestamp ?? '') ?? 0, ...times)
}

const readChange = remembered((change: LoggedChange) => ({ instant: instantOfChange(change), told: toldOf(change) }))

const LOOKED_AT = 2000
const MOST = 200

/** The latest entries, oldest first. Times are clamped so that they never decrease. */
export function happeningsOf(world: World, from: number): readonly Happening[] {
  const { store } = world.server
  const since = Math.max(from, store.revision - LOOKED_AT, compactedTo(store))
  const happenings: Happening[] = []
  let at = 0
  for (const change of changesSince(store, since) ?? []) {
    const { instant, told } = readChange(change)
    at = Math.max(at, instant)
    if (told) happenings.push({ ...told, at })
  }
  return happenings.slice(-MOST)
}
