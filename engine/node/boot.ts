/**
 * Machine crash and reboot. A crash stops everything at once, without reporting it. After the reboot the runtime marks
 * its containers as exited and the kubelet creates new ones. Logs, images and volume files survive.
 *
 * Upstream: containerd's CRI plugin (restart: recovery of containers in state unknown)
 * Left out: clearing memory-backed emptyDir volumes; waiting for Flannel's Pod before creating sandboxes.
 */
import type { At } from '../std/at.ts'
import { setSorted, sortedKeys } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { host } from './host-part.ts'
import { recordIn } from './kubelet/compact-pod.ts'
import { logsOnly } from './kubelet/container-process.ts'
import { NONE, type PodRecord } from './kubelet/pod-record.ts'
import { bootIdOf, type Machine } from './machine-state.ts'
import { detachAllPods } from './network/cni/host-local.ts'
import type { ContainerRecord, PodRuntime } from './runtime/cri.ts'
import { type RuntimeName, runtimeOf } from './runtime/runtimes.ts'

export const crashMachine = (machine: Machine, at: At): Machine => ({
  ...machine,
  pulls: [],
  kubelet: { ...machine.kubelet, running: false, stoppedAt: at.now },
})

/** Marks a container as containerd does when it cannot recover its task. */
const markLost = (container: ContainerRecord, now: Millis): ContainerRecord =>
  container.state === 'exited'
    ? container
    : { ...container, state: 'exited', exitCode: 255, reason: 'Unknown', finishedAt: now }

const markAllLost = (runtime: PodRuntime, now: Millis): PodRuntime => ({
  sandboxes: runtime.sandboxes.map((sandbox) => ({ ...sandbox, ready: false })),
  containers: runtime.containers.map((container) => markLost(container, now)),
})

const resetAfterReboot = (record: PodRecord, now: Millis): PodRecord => ({
  ...record,
  runtime: markAllLost(record.runtime, now),
  processes: logsOnly(record.processes),
  probes: NONE,
  stopping: NONE,
})

function withoutRunningContainers(machine: Machine, at: At): Machine {
  let { pods } = machine
  for (const uid of sortedKeys(pods)) pods = setSorted(pods, uid, resetAfterReboot(recordIn(machine, uid)!, at.now))
  return { ...machine, pods, network: detachAllPods(machine.network) }
}

/** Connects the kubelet to a runtime. Another runtime does not know the running containers, so they are created again. */
export const switchRuntime = (machine: Machine, runtime: RuntimeName, at: At): Machine =>
  runtime === runtimeOf(machine) ? machine : { ...withoutRunningContainers(machine, at), runtime }

/** Reboots the machine. The kubelet is started separately. */
export function bootMachine(machine: Machine, at: At): Machine {
  const identity = { ...machine.identity, bootId: bootIdOf(at.draw, machine.name, machine.identity.bootId) }
  const {
    network: { kernel: _lost, ...network },
    ...stopped
  } = withoutRunningContainers(machine, at)
  const booted = { ...stopped, network, identity }
  return machine.host ? host().withBootSysctls(booted) : booted
}
