/**
 * The filters that decide which Pods `kubectl drain` evicts, which it skips, and which block the drain.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/drain/filters.go
 */
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { isList, type TreeMap, treeAt } from '../../std/tree.ts'
import type { Invocation } from '../command.ts'
import { isNotFound, isRefusal, messageOf, type Refusal } from '../refusal.ts'
import { ACCEPT_TYPED, ask } from '../session.ts'
import type { Target } from '../targets.ts'

const textAt = (object: TreeMap, ...path: string[]): string => {
  const value = treeAt(object, ...path)
  return typeof value === 'string' ? value : ''
}

/** Whether a Pod is evicted (`go`), with any warning or error. */
interface Sorted {
  readonly go: boolean
  readonly warning?: string
  readonly error?: string
}

const KEEPS_LOCAL = 'Pods with local storage'

const controllerOf = (pod: TreeMap): TreeMap | undefined => {
  const owners = treeAt(pod, 'metadata', 'ownerReferences')
  return (isList(owners) ? (owners as readonly TreeMap[]) : []).find((owner) => owner.controller === true)
}

const isFinished = (pod: TreeMap): boolean => isTerminalPhase(textAt(pod, 'status', 'phase'))

const hasEmptyDir = (pod: TreeMap): boolean => {
  const volumes = treeAt(pod, 'spec', 'volumes')
  return (isList(volumes) ? volumes : []).some((volume) => treeAt(volume, 'emptyDir') !== undefined)
}

function sortDaemon({ flags, session }: Invocation, pod: TreeMap, owner: TreeMap): Sorted {
  const set = ask(session, {
    method: 'GET',
    path: `/apis/apps/v1/namespaces/${textAt(pod, 'metadata', 'namespace')}/daemonsets/${String(owner.name)}`,
    accept: ACCEPT_TYPED,
  })
  if (isRefusal(set)) {
    if (isNotFound(set) && flags.on('force')) return { go: true, warning: messageOf(set) }
    return { go: false, error: messageOf(set) }
  }
  return flags.on('ignore-daemonsets')
    ? { go: false, warning: 'ignoring DaemonSet-managed Pods' }
    : { go: false, error: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' }
}

/** Runs the filters in order: deleted, DaemonSet, mirror Pod, local storage, unreplicated. */
function sortPod(invocation: Invocation, pod: TreeMap): Sorted {
  const { flags } = invocation
  const deleted = treeAt(pod, 'metadata', 'deletionTimestamp') !== undefined
  if (deleted && flags.number('skip-wait-for-delete-timeout') > 0) return { go: false }
  const owner = controllerOf(pod)
  if (owner?.kind === 'DaemonSet' && !isFinished(pod)) return sortDaemon(invocation, pod, owner)
  if (treeAt(pod, 'metadata', 'annotations', 'kubernetes.io/config.mirror') !== undefined) return { go: false }
  const local = hasEmptyDir(pod) && !isFinished(pod)
  if (local && !flags.on('delete-emptydir-data'))
    return { go: false, error: `cannot delete ${KEEPS_LOCAL} (use --delete-emptydir-data to override)` }
  if (!owner && !isFinished(pod))
    return flags.on('force')
      ? { go: true, warning: 'deleting Pods that declare no controller' }
      : { go: false, error: 'cannot delete Pods that declare no controller (use --force to override)' }
  return { go: true }
}

export const podName = (pod: TreeMap): string =>
  `${textAt(pod, 'metadata', 'namespace')}/${textAt(pod, 'metadata', 'name')}`

export interface Leaving {
  readonly pods: readonly TreeMap[]
  readonly warnings: string
  readonly errors: readonly string[]
}

const grouped = (entries: readonly (readonly [text: string, pod: string])[]): readonly string[] => {
  const texts = [...new Set(entries.map(([text]) => text))]
  return texts.map(
    (text) =>
      `${text}: ${entries
        .filter(([other]) => other === text)
        .map(([, pod]) => pod)
        .join(', ')}`,
  )
}

export function podsLeaving(invocation: Invocation, node: Target): Leaving | Refusal {
  const { flags, session } = invocation
  const list = ask(session, {
    method: 'GET',
    path: '/api/v1/pods',
    query: {
      fieldSelector: `spec.nodeName=${node.name}`,
      labelSelector: flags.text('pod-selector') || undefined,
      limit: String(flags.number('chunk-size')),
    },
    accept: ACCEPT_TYPED,
  })
  if (isRefusal(list)) return list
  const pods = (list.items as readonly TreeMap[] | null) ?? []
  const sorted = pods.map((pod) => ({ pod, ...sortPod(invocation, pod) }))
  const entries = (part: 'warning' | 'error') =>
    sorted.flatMap((one) => (one[part] === undefined ? [] : [[one[part]!, podName(one.pod)] as const]))
  return {
    pods: sorted.filter(({ go }) => go).map(({ pod }) => pod),
    warnings: grouped(entries('warning')).join('; '),
    errors: grouped(entries('error')),
  }
}
