/**
 * Builds the page's activity log from the recent writes to the simulated API server, omitting heartbeats and other
 * routine writes.
 */

import type { KubeObject, ManagedFieldsEntry } from '#engine/api/object.ts'
import type { Deployment, Event, Node, Pod, ReplicaSet } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { changesSince, compactedTo, type LoggedChange } from '#engine/etcd/store.ts'
import { type Bilingual, bilingual, joinBilingual } from '#engine/std/bilingual.ts'
import { memoize } from '#engine/std/cache.ts'
import { getOwn } from '#engine/std/own.ts'
import { instantOf } from '#engine/std/time.ts'
import type { Language } from '../../platform/language.ts'
import { type ActivityEntry, podView } from '../../ui/cluster/scene.ts'

/** Resources whose writes would drown out the others. */
const IGNORED_RESOURCES: ReadonlySet<string> = new Set([
  'leases.coordination.k8s.io',
  'endpoints',
  'clusterroles.rbac.authorization.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
  'priorityclasses.scheduling.k8s.io',
  'ipaddresses.networking.k8s.io',
])

const entryKey = (entry: ManagedFieldsEntry): string =>
  `${entry.manager} ${entry.subresource ?? ''} ${entry.time ?? ''}`

/** The field manager whose entry was added or updated. */
function writerOf({ before, after }: LoggedChange): string {
  const previous = new Set(before?.metadata.managedFields?.map(entryKey))
  const entries = after?.metadata.managedFields ?? []
  return (entries.findLast((entry) => !previous.has(entryKey(entry))) ?? entries.at(-1))?.manager ?? ''
}

function describePodChange(before: Pod, after: Pod): Bilingual | undefined {
  if (!before.spec?.nodeName && after.spec?.nodeName)
    return bilingual(`is bound to ${after.spec.nodeName}`, `已绑定到 ${after.spec.nodeName}`)
  const was = podView(before)
  const is = podView(after)
  if (was.status !== is.status)
    return bilingual(`${was.status} → ${is.status}`, `的状态从 ${was.status} 变为 ${is.status}`)
  return was.ready === is.ready ? undefined : bilingual(`${is.ready} ready`, `有 ${is.ready} 个容器就绪`)
}

function describeReplicaChange(before: ReplicaSet | Deployment, after: ReplicaSet | Deployment): Bilingual | undefined {
  const was = before.spec?.replicas
  const is = after.spec?.replicas
  if (was !== is) return bilingual(`is scaled from ${was} to ${is}`, `的副本数从 ${was} 改为 ${is}`)
  const wasReady = before.status?.readyReplicas ?? 0
  const isReady = after.status?.readyReplicas ?? 0
  if (wasReady !== isReady) return bilingual(`${isReady} of ${is} ready`, `有 ${isReady}/${is} 个副本就绪`)
  return before.metadata.generation === after.metadata.generation
    ? undefined
    : bilingual('has a new template', '的模板已更新')
}

const readiness = (node: Node): string =>
  node.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True' ? 'Ready' : 'NotReady'

function describeNodeChange(before: Node, after: Node): Bilingual | undefined {
  if (readiness(before) !== readiness(after))
    return bilingual(`is ${readiness(after)}`, `的状态变为 ${readiness(after)}`)
  if (before.spec?.unschedulable !== after.spec?.unschedulable)
    return after.spec?.unschedulable ? bilingual('is cordoned', '已封锁') : bilingual('is uncordoned', '已解除封锁')
  return undefined
}

const DESCRIBERS: Readonly<Record<string, (before: never, after: never) => Bilingual | undefined>> = {
  pods: describePodChange,
  'replicasets.apps': describeReplicaChange,
  'deployments.apps': describeReplicaChange,
  nodes: describeNodeChange,
}

function describeUpdate({ resource, before, after }: LoggedChange): Bilingual | undefined {
  if (!before) return bilingual('is created', '已创建')
  if (!after) return bilingual('is gone', '已删除')
  if (!before.metadata.deletionTimestamp && after.metadata.deletionTimestamp)
    return bilingual('is being deleted', '正在删除')
  return DESCRIBERS[resource]?.(before as never, after as never)
}

/** A log entry without its time, in both languages. */
type UntimedEntry = Omit<ActivityEntry, 'at' | 'change'> & { readonly change: Bilingual }

const isBinding = ({ resource, before, after }: LoggedChange): boolean =>
  resource === 'pods' && !(before as Pod | undefined)?.spec?.nodeName && !!(after as Pod | undefined)?.spec?.nodeName

/** Event reasons that duplicate another entry. `REPEATED` matches those whose repeats are omitted. */
const REDUNDANT_REASONS = new Set(['Scheduled'])
const REPEATED = /^(BackOff|Unhealthy|FailedScheduling)$/

/** The message of an Event is Kubernetes' own text, and stays in English. These words before it say what it is about. */
const REASONS_IN_CHINESE: Readonly<Record<string, string>> = {
  Pulling: '正在拉取镜像',
  Pulled: '的镜像已就绪',
  Created: '的容器已创建',
  Started: '的容器已启动',
  Killing: '的容器正在停止',
  Failed: '出现错误',
  BackOff: '正在等待重试',
  Unhealthy: '的探针失败',
  FailedScheduling: '调度失败',
  FailedMount: '挂载卷失败',
}

/** Describes an Event about a Pod. */
function entryForEvent({ revision, before, after }: LoggedChange): UntimedEntry | undefined {
  const { involvedObject, reason = '', message = '', reportingComponent: actorName = '' } = (after ?? before) as Event
  if (!after || involvedObject.kind !== 'Pod' || REDUNDANT_REASONS.has(reason) || (before && REPEATED.test(reason)))
    return undefined
  const key = `${involvedObject.namespace}/${involvedObject.name}`
  const pod = `Pod ${shortKey(key)}`
  const change = bilingual(`${pod}: ${message}`, `${pod} ${getOwn(REASONS_IN_CHINESE, reason) ?? '的事件'}：${message}`)
  return { revision, actor: actorName, change, resource: 'pods', key }
}

const shortKey = (key: string): string => (key.startsWith('default/') ? key.slice('default/'.length) : key)

/** Describes a change. Undefined if it is not worth showing. */
function entryForChange(change: LoggedChange): UntimedEntry | undefined {
  const { revision, resource, key, before, after } = change
  if (resource === 'events') return entryForEvent(change)
  const described = IGNORED_RESOURCES.has(resource) ? undefined : describeUpdate(change)
  if (described === undefined) return undefined
  const { kind } = (after ?? before) as KubeObject
  const actorName = isBinding(change) ? 'kube-scheduler' : writerOf(change)
  const text = joinBilingual(`${kind} ${shortKey(key)} `, described)
  return { revision, actor: actorName, change: text, resource, key }
}

/** Changes have no timestamp, so this uses the object's latest one, accurate to a second. */
function instantOfChange({ after, before }: LoggedChange): number {
  const { metadata } = (after ?? before) as KubeObject
  const times = metadata.managedFields?.map(({ time }) => instantOf(time ?? '') ?? 0) ?? []
  return Math.max(instantOf(metadata.creationTimestamp ?? '') ?? 0, ...times)
}

const readChange = memoize((change: LoggedChange) => ({
  instant: instantOfChange(change),
  activity: entryForChange(change),
}))

const MAX_CHANGES_SCANNED = 2000
const MAX_ENTRIES = 200

/** The latest entries, oldest first. Times are clamped so that they never decrease. */
export function activityOf(world: World, from: number, language: Language = 'en'): readonly ActivityEntry[] {
  const { store } = world.server
  const since = Math.max(from, store.revision - MAX_CHANGES_SCANNED, compactedTo(store))
  const entries: ActivityEntry[] = []
  let at = 0
  for (const change of changesSince(store, since) ?? []) {
    const { instant, activity: described } = readChange(change)
    at = Math.max(at, instant)
    if (described) entries.push({ ...described, change: described.change[language], at })
  }
  return entries.slice(-MAX_ENTRIES)
}
