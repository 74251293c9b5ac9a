/** The directory in which nodes keep the files of a PersistentVolume. */
import type { PersistentVolume } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { directoryOf } from '#engine/controllers/csi/disks.ts'
import { unique } from '#engine/std/lists.ts'
import { sortedKeys, sortedValues } from '#engine/std/sorted.ts'

export const volumeRoot = ({ spec }: PersistentVolume): string | undefined =>
  spec.csi ? `${directoryOf(spec.csi)}/globalmount` : (spec.hostPath ?? spec.local)?.path

/** Every formatted disk has the first, and a simulated database keeps its state in the second. */
const BOOKKEEPING = ['lost+found', 'kubefold.json']

/** The names of the files and directories that have been written to the root of the volume, on any node. */
export function namesOnVolume(world: World, volume: PersistentVolume): readonly string[] {
  const root = volumeRoot(volume)
  if (root === undefined) return []
  const paths = sortedValues(world.machines).flatMap(({ files }) => sortedKeys(files, `${root}/`, `${root}/\uffff`))
  return unique(paths.map((path) => path.slice(root.length + 1).split('/')[0]!)).filter(
    (name) => !BOOKKEEPING.includes(name),
  )
}
