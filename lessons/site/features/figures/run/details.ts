/** The lines of text and the meters that a figure shows on its Pods and nodes. */

import { effectivePodResources, type RequirementKind } from '#engine/api/pod-resources.ts'
import type { Node, PersistentVolume, Pod } from '#engine/api/types.generated.ts'
import { ZONE_LABEL } from '#engine/api/well-known-names.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { valueAt } from '#engine/grading/selection.ts'
import { fileOn } from '#engine/node/host/files.ts'
import { matchesNodeSelectorTerms } from '#engine/node/kubelet/lifecycle/admission-predicates.ts'
import { distinctBy } from '#engine/std/lists.ts'
import { getOwn } from '#engine/std/own.ts'
import { getSorted } from '#engine/std/sorted.ts'
import { nodeView, podView } from '../../../ui/cluster/scene.ts'
import { lineInPod, volumeAt } from '../../../ui/cluster/stored-files.ts'
import { tonesOf } from '../../../ui/cluster/workload-tones.ts'
import { amountsOf, usageOf } from '../../pictures/node-resources/data.ts'
import { activePods, workloadOf } from '../../pictures/pod-choice.ts'
import type { Detail, Frame, Meter } from '../protocol.ts'
import { portsDetail, probeText, shutdownText, unreportedCrashOf } from './kubelet-details.ts'
import type { FigureRun, ToneKey } from './state.ts'

/** `label:app` → `app` */
const argumentOf = (detail: string): string => detail.slice(detail.indexOf(':') + 1)

function labelText({ metadata }: Pod | Node, key: string): string {
  const value = getOwn(metadata.labels ?? {}, key)
  return value === undefined ? '' : `${key}=${value}`
}

/** The image without its registry and owner. */
export const versionOf = ({ spec }: Pod): string => spec.containers[0]?.image?.split('/').at(-1) ?? ''

const requirementOf = (pod: Pod, kind: RequirementKind, resource: Meter['resource']): number =>
  amountsOf(effectivePodResources(pod, kind))[resource]

/** The CPU usage of the Pods that request CPU, as a percentage of their requests. */
export function cpuUtilization(world: World, pods: readonly Pod[]): number {
  const requesting = pods.filter((pod) => requirementOf(pod, 'requests', 'cpu') > 0)
  const requested = requesting.reduce((sum, pod) => sum + requirementOf(pod, 'requests', 'cpu'), 0)
  const used = requesting.reduce((sum, pod) => sum + usageOf(world, pod).cpu, 0)
  return requested === 0 ? 0 : Math.round((100 * used) / requested)
}

const isOomKilled = ({ status }: Pod): boolean =>
  (status?.containerStatuses ?? []).some(
    ({ state, lastState }) => (state?.waiting ? lastState : state)?.terminated?.reason === 'OOMKilled',
  )

function usedBy(world: World, pod: Pod, resource: Meter['resource']): Meter {
  const limit = requirementOf(pod, 'limits', resource)
  if (resource === 'memory' && limit > 0 && (isOomKilled(pod) || unreportedCrashOf(world, pod) === 'OOMKilled'))
    return { resource, amount: limit, limit, kind: 'exceeded' }
  return { resource, amount: usageOf(world, pod)[resource], limit }
}

/** Empty while no container runs, or if the file is on a claim, which is drawn by itself. */
function fileInPod(world: World, pod: Pod, path: string): Detail {
  const line = volumeAt(pod, path)?.persistentVolumeClaim ? undefined : lineInPod(world, pod, path)
  return line === undefined ? '' : { content: line }
}

/** Shows the path while the file exists. */
function fileOnNode(world: World, node: Node, path: string): Detail {
  const machine = getSorted(world.machines, node.metadata.name)
  return machine && fileOn(machine, path) ? { content: path } : { content: '', missing: path.split('/').at(-1)! }
}

export function podDetail({ history, totals, openRequests }: FigureRun, pod: Pod, detail: string): Detail {
  const { name, ip, restarts } = podView(pod)
  switch (detail) {
    case 'version':
      return versionOf(pod)
    case 'ip':
      return ip
    case 'restarts':
      return String(restarts)
    case 'served':
      return String(totals.servedByPod.get(name) ?? 0)
    case 'open':
      return String(openRequests.filter(({ target }) => target === name).length)
    case 'probes':
      return probeText(history.world, pod)
    case 'shutdown':
      return shutdownText(history.world, pod)
    case 'ports':
      return portsDetail(history.world, pod)
    case 'claim':
      return podView(pod)
        .claims.map((claim) => claim.name)
        .join(', ')
    case 'cpu':
    case 'memory':
      return usedBy(history.world, pod, detail)
    default:
      if (detail.startsWith('file:')) return fileInPod(history.world, pod, argumentOf(detail))
      if (detail.startsWith('label:')) return labelText(pod, argumentOf(detail))
      return String(valueAt(pod, argumentOf(detail)) ?? '')
  }
}

/** Includes the requests of system Pods, as the scheduler does. */
function requestedOn(world: World, node: Node, resource: Meter['resource']): Meter {
  const pods = activePods(world, true).filter(({ spec }) => spec.nodeName === node.metadata.name)
  const amount = pods.reduce((sum, pod) => sum + requirementOf(pod, 'requests', resource), 0)
  return { resource, amount, limit: amountsOf(node.status?.allocatable)[resource], kind: 'reserved' }
}

/** The volumes that a Pod on this node can use, by the names of their claims: ● if attached or local, otherwise ○. */
function disksAt(world: World, node: Node): readonly string[] {
  const volumes = listObjects(storeOf(world), 'persistentvolumes') as readonly PersistentVolume[]
  const isReachable = ({ spec }: PersistentVolume): boolean => {
    const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms
    return !terms || matchesNodeSelectorTerms(terms, node.metadata.labels ?? {}, node.metadata.name)
  }
  const attached = node.status?.volumesAttached ?? []
  return volumes.filter(isReachable).map(({ metadata, spec }) => {
    const handle = spec?.csi?.volumeHandle
    const isHere = handle === undefined || attached.some(({ name }) => name.endsWith(`^${handle}`))
    return `${isHere ? '●' : '○'} ${spec?.claimRef?.name ?? metadata.name}`
  })
}

export function nodeDetail(world: World, node: Node, detail: string): Detail {
  switch (detail) {
    case 'zone':
      return node.metadata.labels?.[ZONE_LABEL] ?? ''
    case 'cpu':
    case 'memory':
      return requestedOn(world, node, detail)
    case 'condition':
      return `Ready=${node.status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'Unknown'}`
    case 'disks':
      return disksAt(world, node).join(', ')
    case 'taints':
      return nodeView(node, world).taints.join(', ').replaceAll('node-role.kubernetes.io/', '')
    default:
      if (detail.startsWith('file:')) return fileOnNode(world, node, argumentOf(detail))
      return labelText(node, argumentOf(detail))
  }
}

function toneKeyOf(run: FigureRun, pod: Pod): ToneKey {
  const { colorBy } = run.figure.show
  const detail = podDetail(run, pod, colorBy)
  const value = typeof detail === 'object' && 'content' in detail ? detail.content : String(detail)
  // The Jobs of a CronJob, and numbered Pods, count as one workload.
  const workload = workloadOf(pod).replace(/-\d+$/, '')
  return { id: colorBy === 'version' ? `${workload} ${value}` : value, workload, value }
}

export const toneKeysWith = (run: FigureRun, pods: readonly Pod[]): readonly ToneKey[] =>
  distinctBy([...run.tones, ...pods.map((pod) => toneKeyOf(run, pod))], ({ id }) => id)

/** A colour is named after its value, or after its workload if the values do not tell the colours apart. */
export function namedTones(keys: readonly ToneKey[]): Frame['tones'] {
  const field = (['value', 'workload'] as const).find(
    (one) => distinctBy(keys, (key) => key[one]).length === keys.length,
  )
  return tonesOf(keys.map(({ workload }) => workload)).map((tone, at) => ({ tone, name: keys[at]![field ?? 'id'] }))
}

export function toneOf(run: FigureRun, pod: Pod): number {
  const own = toneKeyOf(run, pod)
  const keys = [...run.tones, own]
  return tonesOf(keys.map(({ workload }) => workload))[keys.findIndex(({ id }) => id === own.id)]!
}
