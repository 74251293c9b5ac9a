/** Reads a file as a container sees it, or from the storage behind a PersistentVolume, for drawings that show data. */
import type { PersistentVolume, Pod, Volume } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { filesOf, runningPrograms } from '#engine/diagnosis/applications/program.ts'
import { fileOn } from '#engine/node/host/files.ts'
import { sortedValues } from '#engine/std/sorted.ts'
import { volumeRoot } from './volume-root.ts'

const lastLine = (text: unknown): string => (typeof text === 'string' ? text.trim().split('\n').at(-1)! : '')

/** The last line of the file in the Pod's first running container. Empty without the file, undefined if none runs. */
export function lineInPod(world: World, pod: Pod, path: string): string | undefined {
  const [program] = runningPrograms(world, pod)
  return program && lastLine(filesOf(program).read(path))
}

/** The last line of a file in the root of the volume, from the node that wrote it last. Empty without the file. */
export function lineOnVolume(world: World, volume: PersistentVolume, name: string): string {
  const root = volumeRoot(volume)
  if (root === undefined) return ''
  const copies = sortedValues(world.machines).flatMap((machine) => fileOn(machine, `${root}/${name}`) ?? [])
  return lastLine(copies.toSorted((a, b) => a.modified - b.modified).at(-1)?.text)
}

/** The volume in which the Pod's first container finds this path. */
export function volumeAt({ spec }: Pod, path: string): Volume | undefined {
  const mount = spec.containers[0]?.volumeMounts?.findLast(({ mountPath }) => path.startsWith(`${mountPath}/`))
  return spec.volumes?.find(({ name }) => name === mount?.name)
}
