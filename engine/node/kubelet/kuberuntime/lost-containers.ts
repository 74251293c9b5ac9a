/** Marks a machine's containers as lost, after a reboot or when the kubelet connects to another container runtime. */
import type { SimulationContext } from '../../../std/at.ts'
import { setSorted, sortedKeys } from '../../../std/sorted.ts'
import type { Millis } from '../../../std/time.ts'
import type { Machine } from '../../machine-state.ts'
import { detachAllPods } from '../../network/cni/host-local.ts'
import type { ContainerRecord, PodRuntime } from '../../runtime/cri.ts'
import { type RuntimeName, runtimeOf } from '../../runtime/runtimes.ts'
import { recordIn } from '../compact-pod.ts'
import { NONE, type PodRecord } from '../pod-record.ts'
import { logsOnly } from './container-process.ts'

/** Marks a container as containerd does when it cannot recover its task. */
const markLost = (container: ContainerRecord, now: Millis): ContainerRecord =>
  container.state === 'exited'
    ? container
    : { ...container, state: 'exited', exitCode: 255, reason: 'Unknown', finishedAt: now }

const markAllLost = (runtime: PodRuntime, now: Millis): PodRuntime => ({
  sandboxes: runtime.sandboxes.map((sandbox) => ({ ...sandbox, ready: false })),
  containers: runtime.containers.map((container) => markLost(container, now)),
})

const withContainersLost = (record: PodRecord, now: Millis): PodRecord => ({
  ...record,
  runtime: markAllLost(record.runtime, now),
  processes: logsOnly(record.processes),
  probes: NONE,
  stopping: NONE,
})

export function mapPods(machine: Machine, change: (record: PodRecord) => PodRecord): Machine {
  let { pods } = machine
  for (const uid of sortedKeys(pods)) pods = setSorted(pods, uid, change(recordIn(machine, uid)!))
  return { ...machine, pods }
}

export const withoutRunningContainers = (machine: Machine, at: SimulationContext): Machine => ({
  ...mapPods(machine, (record) => withContainersLost(record, at.now)),
  network: detachAllPods(machine.network),
})

/** Connects the kubelet to a runtime. Another runtime does not know the running containers, so they are created again. */
export const switchRuntime = (machine: Machine, runtime: RuntimeName, at: SimulationContext): Machine =>
  runtime === runtimeOf(machine) ? machine : { ...withoutRunningContainers(machine, at), runtime }
