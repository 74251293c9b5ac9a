/**
 * The filters that decide which Pods `kubectl drain` evicts, which it skips, and which block the drain.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/drain/filters.go
 */
import { MIRROR_POD_ANNOTATION } from '../../api/well-known-names.ts'
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { isList, type JsonObject, jsonAtPath, jsonTextAt } from '../../std/json-value.ts'
import type { Invocation } from '../command.ts'
import { isKubectlError, isNotFound, type KubectlError, messageOf } from '../errors.ts'
import type { Target } from '../resource-builder.ts'
import { ACCEPT_TYPED, requestObject } from '../session.ts'

/** Whether a Pod is evicted (`go`), with any warning or error. */
interface PodDeleteStatus {
  readonly shouldDelete: boolean
  readonly warning?: string
  readonly error?: string
}

const LOCAL_STORAGE_PODS = 'Pods with local storage'

const controllerOf = (pod: JsonObject): JsonObject | undefined => {
  const owners = jsonAtPath(pod, 'metadata', 'ownerReferences')
  return (isList(owners) ? (owners as readonly JsonObject[]) : []).find((owner) => owner.controller === true)
}

const isFinished = (pod: JsonObject): boolean => isTerminalPhase(jsonTextAt(pod, 'status', 'phase'))

const hasEmptyDir = (pod: JsonObject): boolean => {
  const volumes = jsonAtPath(pod, 'spec', 'volumes')
  return (isList(volumes) ? volumes : []).some((volume) => jsonAtPath(volume, 'emptyDir') !== undefined)
}

function daemonSetFilter({ flags, session }: Invocation, pod: JsonObject, owner: JsonObject): PodDeleteStatus {
  const daemonSet = requestObject(session, {
    method: 'GET',
    path: `/apis/apps/v1/namespaces/${jsonTextAt(pod, 'metadata', 'namespace')}/daemonsets/${String(owner.name)}`,
    accept: ACCEPT_TYPED,
  })
  if (isKubectlError(daemonSet)) {
    if (isNotFound(daemonSet) && flags.on('force')) return { shouldDelete: true, warning: messageOf(daemonSet) }
    return { shouldDelete: false, error: messageOf(daemonSet) }
  }
  return flags.on('ignore-daemonsets')
    ? { shouldDelete: false, warning: 'ignoring DaemonSet-managed Pods' }
    : { shouldDelete: false, error: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' }
}

/** Runs the filters in order: deleted, DaemonSet, mirror Pod, local storage, unreplicated. */
function filterPod(invocation: Invocation, pod: JsonObject): PodDeleteStatus {
  const { flags } = invocation
  const deleted = jsonAtPath(pod, 'metadata', 'deletionTimestamp') !== undefined
  if (deleted && flags.number('skip-wait-for-delete-timeout') > 0) return { shouldDelete: false }
  const owner = controllerOf(pod)
  if (owner?.kind === 'DaemonSet' && !isFinished(pod)) return daemonSetFilter(invocation, pod, owner)
  if (jsonAtPath(pod, 'metadata', 'annotations', MIRROR_POD_ANNOTATION) !== undefined) return { shouldDelete: false }
  const local = hasEmptyDir(pod) && !isFinished(pod)
  if (local && !flags.on('delete-emptydir-data'))
    return {
      shouldDelete: false,
      error: `cannot delete ${LOCAL_STORAGE_PODS} (use --delete-emptydir-data to override)`,
    }
  if (!owner && !isFinished(pod))
    return flags.on('force')
      ? { shouldDelete: true, warning: 'deleting Pods that declare no controller' }
      : { shouldDelete: false, error: 'cannot delete Pods that declare no controller (use --force to override)' }
  return { shouldDelete: true }
}

export const podName = (pod: JsonObject): string =>
  `${jsonTextAt(pod, 'metadata', 'namespace')}/${jsonTextAt(pod, 'metadata', 'name')}`

export interface PodDeleteList {
  readonly pods: readonly JsonObject[]
  readonly warnings: string
  readonly errors: readonly string[]
}

const groupByMessage = (entries: readonly (readonly [text: string, pod: string])[]): readonly string[] => {
  const texts = [...new Set(entries.map(([text]) => text))]
  return texts.map(
    (text) =>
      `${text}: ${entries
        .filter(([other]) => other === text)
        .map(([, pod]) => pod)
        .join(', ')}`,
  )
}

export function getPodsForDeletion(invocation: Invocation, node: Target): PodDeleteList | KubectlError {
  const { flags, session } = invocation
  const list = requestObject(session, {
    method: 'GET',
    path: '/api/v1/pods',
    query: {
      fieldSelector: `spec.nodeName=${node.name}`,
      labelSelector: flags.text('pod-selector') || undefined,
      limit: String(flags.number('chunk-size')),
    },
    accept: ACCEPT_TYPED,
  })
  if (isKubectlError(list)) return list
  const pods = (list.items as readonly JsonObject[] | null) ?? []
  const statuses = pods.map((pod) => ({ pod, ...filterPod(invocation, pod) }))
  const entries = (severity: 'warning' | 'error') =>
    statuses.flatMap((status) =>
      status[severity] === undefined ? [] : [[status[severity]!, podName(status.pod)] as const],
    )
  return {
    pods: statuses.filter(({ shouldDelete }) => shouldDelete).map(({ pod }) => pod),
    warnings: groupByMessage(entries('warning')).join('; '),
    errors: groupByMessage(entries('error')),
  }
}
