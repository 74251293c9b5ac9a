/**
 * Local ephemeral storage eviction. Writes are not blocked; the kubelet measures usage periodically and evicts a Pod
 * that exceeds an emptyDir, container or Pod limit.
 *
 * Upstream: pkg/kubelet/eviction/eviction_manager.go (localStorageEviction)
 * Left out: logs are not counted.
 */
import { wholePodAmounts } from '../../api/pod-amounts.ts'
import { amountOf } from '../../api/quantity-units.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Files, noFiles } from '../../images/file-tree.ts'
import { imageFiles } from '../../images/registry/image-files.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { sizeOf } from '../programs/room.ts'
import { imageOf } from '../runtime/image-store.ts'
import { type ContainerRecord, NO_PROCESSES } from '../runtime/runtime.ts'
import type { Machine } from '../slice.ts'
import { after, around, record as recordEvent, type Turn } from '../turn.ts'
import { NONE, type PodRecord, withWorker } from './pod-record.ts'
import { wake } from './pod-worker.ts'

/** The average delay until the next disk usage measurement. */
const UNTIL_MEASURED: Millis = seconds(45)

const GRACE_SECONDS = 1

/** Critical Pods and static Pods are never evicted. */
const CRITICAL_PRIORITY = 2_000_000_000

/** The size of the files that differ from `original`. Unchanged subtrees are skipped. */
export function bytesOver(original: Files, files: Files): number {
  let bytes = 0
  visitDifferences(original, files, (_path, before, node) => {
    if (node && (before?.text !== node.text || before.size !== node.size)) bytes += sizeOf(node)
  })
  return bytes
}

/** The size of a container's writable layer, in bytes. */
export const writtenBy = (
  { images }: Pick<Machine, 'images'>,
  { layers }: PodRecord,
  { id, imageDigest }: ContainerRecord,
): number => (layers[id] ? bytesOver(imageFiles(imageOf(images, imageDigest)?.content), layers[id]) : 0)

interface Use {
  readonly bytes: number
  readonly limit: unknown
  readonly complaint: (limit: string) => string
}

/** Lists usage against each limit, in upstream's order. */
function uses(turn: Turn, record: PodRecord): readonly Use[] {
  const { pod, runtime } = record
  const volumes = (pod.spec.volumes ?? []).flatMap(({ name, emptyDir }) =>
    emptyDir ? [{ name, emptyDir, bytes: bytesOver(noFiles, record.volumes[name] ?? noFiles) }] : [],
  )
  const containers = runtime.containers.map((one) => ({ name: one.name, bytes: writtenBy(turn.machine, record, one) }))
  const onDisk = [...containers, ...volumes.filter(({ emptyDir }) => emptyDir.medium !== 'Memory')]
  return [
    ...volumes.map(({ name, emptyDir, bytes }) => ({
      bytes,
      limit: emptyDir.sizeLimit,
      complaint: (limit: string) => `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `,
    })),
    {
      bytes: onDisk.reduce((sum, { bytes }) => sum + bytes, 0),
      limit: wholePodAmounts(pod, 'limits')['ephemeral-storage'],
      complaint: (limit) => `Pod ephemeral local storage usage exceeds the total limit of containers ${limit}. `,
    },
    ...containers.map(({ name, bytes }) => ({
      bytes,
      limit: pod.spec.containers.find((one) => one.name === name)?.resources?.limits?.['ephemeral-storage'],
      complaint: (limit: string) => `Container ${name} exceeded its local ephemeral storage limit "${limit}". `,
    })),
  ]
}

const isLimited = ({ spec }: Pod): boolean =>
  (spec.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit) ||
  spec.containers.some(({ resources }) => resources?.limits?.['ephemeral-storage'])

function whyTooMuch(turn: Turn, record: PodRecord): string | undefined {
  if (!isLimited(record.pod)) return undefined
  const excess = uses(turn, record).find(({ bytes, limit }) => limit && bytes > amountOf(String(limit)))
  return excess?.complaint(String(excess.limit))
}

/** Called after a write. Schedules a measurement if the Pod now exceeds a limit. */
export function measureLater(turn: Turn, record: PodRecord): PodRecord {
  const { uid } = record.pod.metadata
  if (whyTooMuch(turn, record))
    after(turn, around(turn, UNTIL_MEASURED, 'disk', uid), { type: 'disk/measured', pod: uid })
  return record
}

export function onDiskMeasured(turn: Turn, record: PodRecord): PodRecord {
  const { pod, worker, mirror } = record
  const message = worker.phase === 'syncing' ? whyTooMuch(turn, record) : undefined
  if (!message || mirror !== undefined || (pod.spec.priority ?? 0) >= CRITICAL_PRIORITY) return record
  recordEvent(turn, pod, 'Warning', 'Evicted', message)
  const eviction = { reason: 'Evicted', message }
  return wake(turn, withWorker(record, { phase: 'terminating', graceSeconds: GRACE_SECONDS, eviction }))
}

/** Removes all of a Pod's containers with their logs and writable layers. */
export const withoutContainers = (record: PodRecord): PodRecord => {
  const runtime = { ...record.runtime, containers: [] }
  return { ...record, runtime, seen: runtime, processes: NO_PROCESSES, layers: NONE }
}
