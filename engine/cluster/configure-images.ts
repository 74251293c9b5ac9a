/**
 * Stores the user's settings for how container images behave on every machine. While there is no machine, the
 * simulation's state (the World) holds them itself. Running containers keep their behavior until they restart, except that a
 * running stand-in takes on the facts that a Check assumes about its program.
 */
import type { ImageSettings } from '../images/registry/image-settings.ts'
import { withAssumedProgram } from '../images/stand-in/assumed-programs.ts'
import { recordFrom, type StoredPod, toStoredPod } from '../node/kubelet/compact-pod.ts'
import { containerNamed } from '../node/kubelet/kuberuntime/container-kind.ts'
import type { Machine } from '../node/machine-state.ts'
import type { ContainerRecord, PodRuntime } from '../node/runtime/cri.ts'
import { unique } from '../std/lists.ts'
import { firstSorted, sortedEntries, sortedFrom, sortedValues } from '../std/sorted.ts'
import { type World, withMachine } from './world.ts'

function withAssumedPrograms(stored: StoredPod, settings: ImageSettings): StoredPod {
  const record = recordFrom(stored)
  const { pod, runtime, observed } = record
  const completed = new Map<ContainerRecord, ContainerRecord>()
  for (const container of runtime.containers) {
    if (!container.standIn) continue
    const standIn = withAssumedProgram(container.standIn, settings, pod, containerNamed(pod, container.name)!)
    completed.set(container, { ...container, standIn })
  }
  if (completed.size === 0) return stored
  // The kubelet compares what it last observed with the runtime by identity, and must see no change here.
  const inRuntime = (one: PodRuntime): PodRuntime => ({
    ...one,
    containers: one.containers.map((container) => completed.get(container) ?? container),
  })
  const processes = record.processes.map((instance) => {
    const container = [...completed.values()].find(({ id, state }) => id === instance.id && state === 'running')
    const localPorts = container?.standIn?.assumed?.localPorts
    return localPorts ? { ...instance, ports: unique([...instance.ports, ...localPorts]) } : instance
  })
  return toStoredPod({ ...record, processes, runtime: inRuntime(runtime), observed: inRuntime(observed) })
}

function withSettings(machine: Machine, imageSettings: ImageSettings): Machine {
  if (!imageSettings.assumed) return { ...machine, imageSettings }
  const pods = sortedEntries(machine.pods).map(([uid, pod]) => [uid, withAssumedPrograms(pod, imageSettings)] as const)
  return { ...machine, imageSettings, pods: sortedFrom(pods) }
}

export const configureImages = (world: World, imageSettings: ImageSettings): World =>
  sortedValues(world.machines).reduce(
    (next, machine) => withMachine(next, machine.name, withSettings(machine, imageSettings)),
    world.machines.size === 0 ? { ...world, imageSettings } : world,
  )

/** The settings that a new machine gets. */
export const imageSettingsOf = (world: World): ImageSettings | undefined =>
  firstSorted(world.machines)?.[1].imageSettings ?? world.imageSettings
