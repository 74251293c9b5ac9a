/** Explains the status 403 of a web server whose directory lies in a volume that has no index file. */

import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import type { Link } from '../model/chain.ts'
import { containerField, logShows, type Program, podSpecShows, recentLog, runningPrograms } from './program.ts'
import { mountedVolumes, volumeAt } from './settings.ts'

const FORBIDDEN_INDEX = /directory index of "(.*?)" is forbidden/

/**
 * The cause, if the log says that the requested directory has no index file. nginx answers 403 for several reasons, and only its log tells
 * them apart.
 */
function linkFor(program: Program, requested: string): Link | undefined {
  const logged = recentLog(program).map((line) => FORBIDDEN_INDEX.exec(line))
  const [words, directory] = logged.find((match) => match?.[1]?.endsWith(requested)) ?? []
  const mounted = directory && volumeAt(mountedVolumes(program), directory.replace(/\/$/, ''))
  if (!words || !directory || !mounted) return undefined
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
