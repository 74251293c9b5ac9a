/** The registry of the simulated programs that containers run, keyed by the name that image definitions use. */

import type { Container, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { pause } from '../../images/pause.ts'
import type { ImageSettings, StandIn } from '../../images/registry/image-settings.ts'
import { memoizeByString } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import { lazyPart } from '../../std/part.ts'
import type { ProgramRegistry } from '../kubelet/dependencies.ts'
import { coredns } from './coredns.ts'
import { nginx } from './nginx.ts'
import type { NodeProgram } from './node-host.ts'

/** Returns the module with the less common programs. It is bundled separately and loaded on demand. */
const lazyPrograms = lazyPart<typeof import('./programs.ts')>('programs')

/** A name may carry a parameter: a version in `nginx 1.27.5`, a port in `stand-in 8080`. */
function createProgram(name: string): NodeProgram {
  if (name === 'coredns') return coredns as NodeProgram
  if (name === 'pause') return pause as NodeProgram
  const [program, rest = ''] = name.split(' ')
  if (program === 'nginx') return nginx(rest) as NodeProgram
  const found =
    program === 'stand-in'
      ? (lazyPrograms().standIn(Number(rest)) as NodeProgram)
      : getOwn(lazyPrograms().PROGRAMS, name)
  if (!found) throw new Error(`unknown program ${name}`)
  return lazyPrograms().withStartupMemory(name, found)
}

const getProgram = memoizeByString(createProgram)

/**
 * Returns undefined if the container runs the built-in model of its image, which is always the case on a machine
 * without image settings.
 */
export const standInOf = (
  settings: ImageSettings | undefined,
  pod: Pod,
  container: Container,
  view?: View,
): StandIn | undefined => settings && lazyPrograms().standInFor(settings, pod, container, view)

export const PROGRAM_REGISTRY: ProgramRegistry = {
  get: getProgram,
  standInOf,
  failsOnlyHere: (context, instance, output) => lazyPrograms().failsOnlyHere(context, instance, output),
}
