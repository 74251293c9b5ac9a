/**
 * Stores the files of CSI volumes that are not on any machine: snapshots, and clones until their first mount. They have
 * the same paths as on a machine, so `filesElsewhere` finds them in either place.
 */

import { type DiskOperation, directoryOf } from '../controllers/csi/disks.ts'
import { type Files, noFiles, textFile } from '../images/file-tree.ts'
import { deleteSorted, setSorted, visitSorted } from '../std/sorted.ts'
import { filesElsewhere } from './pod-connections.ts'
import type { World } from './world.ts'

/** The marker file that shows a machine has the disk. */
const markerPathOf = (directory: string): string => `${directory}/vol_data.json`

function withoutDirectory(disks: Files, directory: string): Files {
  let remaining = disks
  visitSorted(disks, (_, path) => void (path.startsWith(directory) && (remaining = deleteSorted(remaining, path))))
  return remaining
}

/** Copies the disk's current contents from wherever it is. */
function copyDisk(world: World, from: string, directory: string, disks: Files): Files {
  let files = setSorted(disks, markerPathOf(directory), textFile('{}', 0o644, world.now))
  visitSorted(
    filesElsewhere(world, '', markerPathOf(from)),
    (node, path) =>
      void (
        path.startsWith(`${from}/globalmount`) && (files = setSorted(files, directory + path.slice(from.length), node))
      ),
  )
  return files
}

export function applyDiskOperation(world: World, isDelete: boolean, { driver, handle, from }: DiskOperation): World {
  const volumeDirectory = (volumeHandle: string): string => directoryOf({ driver, volumeHandle })
  const disks = withoutDirectory(world.detachedDisks ?? noFiles, volumeDirectory(handle))
  return {
    ...world,
    detachedDisks:
      isDelete || from === undefined ? disks : copyDisk(world, volumeDirectory(from), volumeDirectory(handle), disks),
  }
}
