/** Explains the status 403 of a web server whose directory is hidden by a volume that has no index file. */

import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import type { Link } from '../model/chain.ts'
import { containerField, logShows, type Program, podSpecShows, recentLog, runningPrograms } from './program.ts'
import { mountedVolumes } from './settings.ts'

const FORBIDDEN_INDEX = /directory index of "(.*?)" is forbidden/

/**
 * The cause, if the log says that the requested directory has no index file. nginx answers 403 for several reasons, and only its log tells
 * them apart.
 */
function linkFor(program: Program, requested: string): Link | undefined {
  // Only the root of a mount counts. A subdirectory such as img/ usually has no index file, and the mount is not to blame for that.
  const [found] = recentLog(program).flatMap((line) => {
    const [words, directory] = FORBIDDEN_INDEX.exec(line) ?? []
    const mounted = mountedVolumes(program).find(({ path }) => `${path}/` === directory)
    return words && mounted && directory?.endsWith(requested) ? [{ words, directory, mounted }] : []
  })
  if (!found) return undefined
  const { words, directory, mounted } = found
  const { name: volume, mountPath } = mounted.mount
  return {
    cause: { type: 'app-volume-lacks-index', container: program.container.name, directory, volume, mountPath },
    ...containerField(program, 'volumeMounts', mounted.index, 'mountPath'),
    evidence: [...logShows(program, words), podSpecShows(program, `mountPath: ${mountPath}`)],
  }
}

/** @param requested The path of the request that was answered with 403. */
export const missingIndexLink = (world: World, pod: Pod, requested: string): Link | undefined =>
  runningPrograms(world, pod).flatMap((program) => linkFor(program, requested) ?? [])[0]
