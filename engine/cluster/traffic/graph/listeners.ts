/** The processes that listen, and the servers that they are in the call graph. */
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { completedRule } from '../../../images/stand-in/assumed-programs.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { recordFrom } from '../../../node/kubelet/compact-pod.ts'
import { containerNamed } from '../../../node/kubelet/kuberuntime/container-kind.ts'
import type { PodRecord } from '../../../node/kubelet/pod-record.ts'
import { listenerOn } from '../../../node/kubelet/prober/local-request.ts'
import type { Machine } from '../../../node/machine-state.ts'
import { type ContainerRecord, containerById } from '../../../node/runtime/cri.ts'
import { isStandIn, type Process } from '../../../node/runtime/process.ts'
import { memoize } from '../../../std/cache.ts'
import { lazyPart } from '../../../std/part.ts'
import { getSorted, hasSorted, sortedValues } from '../../../std/sorted.ts'
import type { Server } from '../../../traffic/graph.ts'
import { startOfSource } from '../../../traffic/state.ts'
import type { World } from '../../world.ts'

export const programsPart = lazyPart<typeof import('../../../node/programs/programs.ts')>('programs')

/** The programs of Ingress controllers and Gateways. */
export const PROXY_PROGRAMS: readonly string[] = ['gateway', 'ingress-controller', 'ingress-nginx']

/** A running container. */
export interface Caller {
  readonly machine: Machine
  readonly record: PodRecord
  readonly container: ContainerRecord
}

export interface Listener extends Caller {
  readonly instance: Process
}

export const expandedRecord = memoize(recordFrom)

export const runningMachines = (world: World): readonly Machine[] =>
  sortedValues(world.machines).filter(({ name }) => !hasSorted(world.faults.down, name))

export function listenerIn(machine: Machine, record: PodRecord, port: number, address?: string): Listener | undefined {
  const instance = listenerOn(record, port, address)
  return instance && { machine, record, instance, container: containerById(record.runtime, instance.container)! }
}

/** Undefined if the server is a daemon of the host. */
export function listenerAt(
  world: World,
  to: { readonly machine: string; readonly pod: string; readonly port: number },
): Listener | undefined {
  const machine = getSorted(world.machines, to.machine)!
  const stored = getSorted(machine.pods, to.pod)
  return stored && listenerIn(machine, expandedRecord(stored), to.port)
}

/** One listener of each container that has any, by container ID. */
export function allListeners(world: World): ReadonlyMap<string, Listener> {
  const listeners = new Map<string, Listener>()
  for (const machine of runningMachines(world))
    for (const stored of sortedValues(machine.pods)) {
      const record = expandedRecord(stored)
      for (const instance of record.processes) {
        if (instance.ports.length === 0 || instance.exitCode !== undefined) continue
        const container = containerById(record.runtime, instance.container)
        if (container?.state === 'running' && !listeners.has(container.id))
          listeners.set(container.id, { machine, record, container, instance })
      }
    }
  return listeners
}

const NO_RULE: ImageRule = { match: '' }

/** The present version of the rule that the container started with. */
export function currentRuleOf({ machine, container }: Listener): ImageRule {
  const { rule: initial, assumed } = container.standIn ?? {}
  if (!initial) return NO_RULE
  const rules = machine.imageSettings?.rules
  const current = rules?.find((rule) => rule.match === initial.match && rule.container === initial.container)
  if (!current) return initial
  return assumed ? completedRule(assumed, current) : current
}

export const proxyOf = ({ machine, record, container }: Caller): ContainerRecord | 'down' | undefined =>
  machine.imageSettings && programsPart().meshProxyOf(machine.imageSettings, record, container.name)

/** A hung mesh proxy holds up the requests that pass through it. */
export function serverOf(world: World, listener: Listener): Server {
  const { machine, record, container, instance } = listener
  const { concurrency, queue, maxConnections, warmup } = currentRuleOf(listener)
  const rule = isStandIn(instance) && container.standIn?.rule
  const startup = rule ? programsPart().startupTime(rule, containerNamed(record.pod, container.name)!) : 0
  const startedAt = container.startedAt + startup
  // The servers that were there before the traffic stand for ones that have run for a long time.
  const isCold = world.traffic?.sources.some((source) => startedAt > (startOfSource(source) ?? world.now))
  const meshProxy = proxyOf(listener)
  const proxy = meshProxy === 'down' ? undefined : meshProxy
  const hungUntil = Math.max(container.hungUntil ?? 0, proxy?.hungUntil ?? 0)
  return {
    node: machine.name,
    pod: record.pod.metadata.uid,
    workload: workloadOf(record.pod),
    startedAt,
    ...(concurrency !== undefined && { concurrency }),
    ...(queue !== undefined && { queue }),
    ...(maxConnections !== undefined && { maxConnections }),
    ...(warmup && isCold && { warmup }),
    ...(hungUntil > world.now && { hungUntil }),
    ...(proxy && { proxy: proxy.id }),
  }
}
