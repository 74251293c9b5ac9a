/** Sums the requests, limits and usage of the Pods on each node, with CPU in millicores and memory in bytes. */
import { effectivePodResources } from '#engine/api/pod-resources.ts'
import { amountOf, milliOf } from '#engine/api/quantity-units.ts'
import type { Node, Pod } from '#engine/api/types.generated.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { METRICS_PERIOD, metricsPeriodStart } from '#engine/images/request-period.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { containerUsage, sumUsage, systemUsageOf } from '#engine/metrics/usage.ts'
import { recordIn } from '#engine/node/kubelet/compact-pod.ts'
import { runningContainers } from '#engine/node/runtime/usage.ts'
import { getSorted, hasSorted } from '#engine/std/sorted.ts'
import type { PictureData } from '../picture.ts'
import { activePods, isSystem, labelOf, workloadOf } from '../pod-choice.ts'

export interface Amounts {
  readonly cpu: number
  readonly memory: number
}

export type Measure = 'requests' | 'limits' | 'usage'

/** The Pods of one workload on one node. The workload is empty for system Pods and the node's own processes. */
export interface Share extends Readonly<Record<Measure, Amounts>> {
  readonly workload: string
  readonly pods: number
}

export interface NodeLoad {
  readonly name: string
  readonly allocatable: Amounts
  /** The pressure conditions that are true. */
  readonly pressure: readonly string[]
  readonly shares: readonly Share[]
}

export interface NodeResources {
  readonly nodes: readonly NodeLoad[]
  readonly workloads: readonly { readonly name: string; readonly qos: string }[]
  readonly pending: readonly { readonly name: string; readonly requests: Amounts }[]
}

const NOTHING: Amounts = { cpu: 0, memory: 0 }

export const amountsOf = ({ cpu, memory }: Readonly<Record<string, string | number | undefined>> = {}): Amounts => ({
  cpu: Math.max(0, milliOf(cpu)),
  memory: amountOf(memory),
})

const sum = (all: readonly Amounts[]): Amounts =>
  all.reduce((a, b) => ({ cpu: a.cpu + b.cpu, memory: a.memory + b.memory }), NOTHING)

const runningMachine = (world: World, node: string) =>
  hasSorted(world.faults.down, node) ? undefined : getSorted(world.machines, node)

/** What the kubelet measured in the last complete period. It does not need metrics-server. */
export function usageOf(world: World, pod: Pod): Amounts {
  const machine = runningMachine(world, pod.spec.nodeName ?? '')
  const record = machine && recordIn(machine, uidOnMachine(pod))
  if (!record) return NOTHING
  const since = metricsPeriodStart(world.now) - METRICS_PERIOD
  const usages = runningContainers(record).map((running) => containerUsage(machine, running, since))
  const { milliCpu, bytes } = sumUsage(usages)
  return { cpu: milliCpu, memory: bytes }
}

function shareOf(world: World, workload: string, pods: readonly Pod[], overhead: Amounts): Share {
  const total = (kind: 'requests' | 'limits') => sum(pods.map((pod) => amountsOf(effectivePodResources(pod, kind))))
  const usage = sum([overhead, ...pods.map((pod) => usageOf(world, pod))])
  return { workload, pods: pods.length, requests: total('requests'), limits: total('limits'), usage }
}

export const pictureData: PictureData<NodeResources> = (world, _history, { system }) => {
  const all = activePods(world, true)
  const groupOf = (pod: Pod): string =>
    isSystem(pod) && !system ? '' : labelOf({ metadata: { ...pod.metadata, name: workloadOf(pod) } })
  const bound = all.filter(({ spec }) => spec.nodeName)
  const qos = new Map(bound.map((pod) => [groupOf(pod), pod.status?.qosClass ?? '']))
  const workloads = [...qos].filter(([name]) => name !== '').map(([name, qosClass]) => ({ name, qos: qosClass }))
  workloads.sort((a, b) => Number(a.qos === 'BestEffort') - Number(b.qos === 'BestEffort'))
  const nodes = (listObjects(storeOf(world), 'nodes') as readonly Node[]).map(({ metadata: { name }, status }) => {
    const pods = bound.filter(({ spec }) => spec.nodeName === name)
    const machine = runningMachine(world, name)
    const host = machine && systemUsageOf(machine)
    const overhead = host ? { cpu: host.milliCpu, memory: host.bytes } : NOTHING
    const share = (workload: string) =>
      shareOf(
        world,
        workload,
        pods.filter((pod) => groupOf(pod) === workload),
        workload ? NOTHING : overhead,
      )
    const conditions = (status?.conditions ?? []).filter(
      (one) => one.type.endsWith('Pressure') && one.status === 'True',
    )
    return {
      name,
      allocatable: amountsOf(status?.allocatable),
      pressure: conditions.map(({ type }) => type),
      shares: [...new Set(['', ...pods.map(groupOf)])].map(share),
    }
  })
  const pending = all
    .filter((pod) => !pod.spec.nodeName && groupOf(pod) !== '')
    .map((pod) => ({ name: labelOf(pod), requests: amountsOf(effectivePodResources(pod, 'requests')) }))
  return { data: nodes.length > 0 ? { nodes, workloads, pending } : undefined }
}
