/**
 * Machine crash and reboot. A crash stops everything at once, without reporting it. After the reboot the runtime marks
 * its containers as exited, and the kubelet mounts the volumes again and starts each Pod from its init containers. Logs,
 * images and files on disk survive; memory-backed volumes, /run and /tmp do not.
 *
 * Upstream: containerd's CRI plugin (restart: recovery of containers in state unknown)
 * Left out: waiting for Flannel's Pod before creating sandboxes.
 */

import type { Files } from '../images/file-tree.ts'
import type { At } from '../std/at.ts'
import { deleteSorted, setSorted, sortedKeys } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { host } from './host-part.ts'
import { recordIn } from './kubelet/compact-pod.ts'
import { logsOnly } from './kubelet/kuberuntime/container-process.ts'
import { NONE, type PodRecord } from './kubelet/pod-record.ts'
import { unmountVolumes } from './kubelet/volumes/volume-manager.ts'
import { bootIdOf, type Machine } from './machine-state.ts'
import { detachAllPods } from './network/cni/host-local.ts'
import { type ContainerRecord, NO_PROCESSES, type PodRuntime } from './runtime/cri.ts'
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

const withContainersLost = (record: PodRecord, now: Millis): PodRecord => ({
  ...record,
  runtime: markAllLost(record.runtime, now),
  processes: logsOnly(record.processes),
  probes: NONE,
  stopping: NONE,
})

function mapPods(machine: Machine, change: (record: PodRecord) => PodRecord): Machine {
  let { pods } = machine
  for (const uid of sortedKeys(pods)) pods = setSorted(pods, uid, change(recordIn(machine, uid)!))
  return { ...machine, pods }
}

const withoutRunningContainers = (machine: Machine, at: At): Machine => ({
  ...mapPods(machine, (record) => withContainersLost(record, at.now)),
  network: detachAllPods(machine.network),
})

/** Connects the kubelet to a runtime. Another runtime does not know the running containers, so they are created again. */
export const switchRuntime = (machine: Machine, runtime: RuntimeName, at: At): Machine =>
  runtime === runtimeOf(machine) ? machine : { ...withoutRunningContainers(machine, at), runtime }

/** Files in memory, and those that systemd-tmpfiles removes at boot. */
const VOLATILE_PATH = /^\/(dev\/shm|run|tmp)\/./

const withoutVolatileFiles = (files: Files): Files =>
  sortedKeys(files)
    .filter((path) => VOLATILE_PATH.test(path))
    .reduce((left, path) => deleteSorted(left, path), files)

const withoutHostProcesses = (machine: Machine): Machine =>
  machine.host ? { ...machine, host: { ...machine.host, processes: NO_PROCESSES } } : machine

/** Reboots the machine. The kubelet is started separately. */
export function bootMachine(machine: Machine, at: At): Machine {
  const identity = { ...machine.identity, bootId: bootIdOf(at.draw, machine.name, machine.identity.bootId) }
  const {
    network: { kernel: _lost, subnetFileRemoved: _rewritten, ...network },
    ...stopped
  } = mapPods(withoutRunningContainers(machine, at), unmountVolumes)
  const booted = withoutHostProcesses({ ...stopped, network, identity, files: withoutVolatileFiles(machine.files) })
  return machine.host ? host().withBootSysctls(booted) : booted
}
