/**
 * What a kubelet measures of its machine and of the containers on it, for all the forms in which it tells of that: how much they have used since
 * they began, and what they use now.
 *
 * Upstream: github.com/google/cadvisor, pkg/kubelet/stats
 * Left out: what has gone by wires and to disks; waiting for processors, memory and disks (PSI); page faults. What a container used that is gone
 * is forgotten with it, as is what a shell was busy with before it came to rest.
 */

import { amountOf } from '../../api/quantity-units.ts'
import type { Container, PersistentVolume, Pod } from '../../api/types.generated.ts'
import { directoryOf } from '../../controllers/csi/disks.ts'
import { noFiles } from '../../images/file-tree.ts'
import { periodOf } from '../../images/request-period.ts'
import { claimNameOf } from '../../kinds/core/persistentvolumeclaim/claim-name.ts'
import { filesBelow } from '../../node/host/files.ts'
import { containerNamed } from '../../node/kubelet/container-kind.ts'
import { bytesOver, writtenBy } from '../../node/kubelet/disk-limits.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { recordsIn } from '../../node/kubelet/resting-pod.ts'
import { machineDisk } from '../../node/programs/tools/disks.ts'
import type { ContainerRecord } from '../../node/runtime/runtime.ts'
import type { Machine } from '../../node/slice.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { SYSTEM } from '../samples.ts'
import { useOfContainer, workOfContainer } from '../use.ts'

/** Of one container, of a pod, or of a machine. */
export interface Usage {
  /** Thousandths of a processor, lately. */
  readonly milliCpu: number
  /** Milliseconds of a processor, since it began. */
  readonly work: Millis
  readonly bytes: number
}

export interface MeasuredContainer extends Usage {
  readonly container: ContainerRecord
  readonly spec: Container
  /** What it wrote over its image, in bytes. */
  readonly written: number
}

export interface MeasuredPod extends Usage {
  readonly pod: Pod
  readonly startedAt: Millis
  readonly containers: readonly MeasuredContainer[]
  readonly volumes: readonly MeasuredVolume[]
}

export interface MeasuredVolume {
  readonly name: string
  readonly capacity: number
  readonly used: number
  /** The claim by which the pod came to it. */
  readonly claim?: string
}

export interface Disk {
  readonly capacity: number
  readonly used: number
  readonly images: number
}

export interface MeasuredMachine extends Usage {
  readonly machine: Machine
  readonly now: Millis
  /** In the order of their names. */
  readonly pods: readonly MeasuredPod[]
  readonly disk: Disk
}

const sum = (usages: readonly Usage[]): Usage => ({
  milliCpu: usages.reduce((total, { milliCpu }) => total + milliCpu, 0),
  work: usages.reduce((total, { work }) => total + work, 0),
  bytes: usages.reduce((total, { bytes }) => total + bytes, 0),
})

function measuredContainer(
  machine: Machine,
  record: PodRecord,
  container: ContainerRecord,
  now: Millis,
): readonly MeasuredContainer[] {
  const spec = containerNamed(record.pod, container.name)
  if (!spec || container.state !== 'running') return []
  const { milliCpu: most } = machine.capacity
  const own = record.processes.filter((instance) => instance.container === container.id)
  const use = useOfContainer(spec, own, periodOf(now), most)
  const work = workOfContainer(spec, own, now - container.startedAt, most)
  return [{ ...use, work, container, spec, written: writtenBy(machine, record, container) }]
}

/** Who knows what is behind the claim of a pod. */
export type Claimed = (pod: Pod, claim: string) => PersistentVolume | undefined

/** Disks of a cloud are as large as they are said to be; what lies on the machine is as full as its disk. Others are not measured. */
function claimedVolume(machine: Machine, disk: Disk, volume: PersistentVolume | undefined) {
  const { csi, local, capacity } = volume?.spec ?? {}
  if (local) return disk
  if (!csi) return undefined
  const used = bytesOver(noFiles, filesBelow(machine, `${directoryOf(csi)}/globalmount`))
  return { capacity: amountOf(capacity?.['storage'] as string), used }
}

function volumesOf(machine: Machine, { pod, volumes }: PodRecord, disk: Disk, claimed: Claimed) {
  return (pod.spec.volumes ?? []).flatMap((volume): readonly MeasuredVolume[] => {
    const { name } = volume
    const claim = claimNameOf(pod.metadata.name, volume)
    const found = claim === undefined ? undefined : claimedVolume(machine, disk, claimed(pod, claim))
    if (claim !== undefined && found) return [{ name, capacity: found.capacity, used: found.used, claim }]
    const own = volumes[name]
    return own ? [{ name, capacity: disk.capacity, used: bytesOver(noFiles, own) }] : []
  })
}

function measuredPod(machine: Machine, record: PodRecord, now: Millis, disk: Disk, claimed: Claimed) {
  const { pod, runtime } = record
  const sandbox = runtime.sandboxes.find(({ ready }) => ready)
  if (!sandbox) return []
  const containers = runtime.containers.flatMap((container) => measuredContainer(machine, record, container, now))
  const volumes = volumesOf(machine, record, disk, claimed)
  return [{ ...sum(containers), pod, startedAt: sandbox.createdAt, containers: containers.toReversed(), volumes }]
}

const keyOf = ({ pod: { metadata } }: MeasuredPod): string => `${metadata.namespace}/${metadata.name}`

const KIBIBYTE = 1024

function diskOf(machine: Machine): Disk {
  const { size, used } = machineDisk(machine)
  const images = sortedValues(machine.images).reduce((total, { sizeBytes }) => total + sizeBytes, 0)
  return { capacity: size * KIBIBYTE, used: used * KIBIBYTE, images }
}

/** The system works as long as the machine runs. */
export const systemUsage = ({ kubelet }: Machine, now: Millis): Usage => ({
  ...SYSTEM,
  work: (SYSTEM.milliCpu * (now - kubelet.startedAt)) / 1000,
})

export function measured(machine: Machine, now: Millis, claimed: Claimed): MeasuredMachine {
  const disk = diskOf(machine)
  const pods: readonly MeasuredPod[] = recordsIn(machine)
    .flatMap((record) => measuredPod(machine, record, now, disk, claimed))
    .sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
  return { ...sum([systemUsage(machine, now), ...pods]), machine, now, pods, disk }
}
