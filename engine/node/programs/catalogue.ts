/** Every program there is, by the name images know it by. */

import type { Container, Pod } from '../../api/types.generated.ts'
import { coredns } from '../../images/coredns.ts'
import { pause } from '../../images/pause.ts'
import type { ImageSettings, StandIn } from '../../images/registry/image-settings.ts'
import { part } from '../../std/part.ts'
import { nginx } from './nginx.ts'
import type { NodeProgram } from './node-host.ts'

/** Each is made once. */
const known: Record<string, NodeProgram | undefined> = { coredns, pause } as Record<string, NodeProgram>

const seldom = part<typeof import('./seldom.ts')>('programs')

/** `nginx 1.27.5` is nginx of that version, `stand-in 8080` listens there. */
function made(name: string): NodeProgram {
  const [program, rest = ''] = name.split(' ')
  if (program === 'nginx') return nginx(rest) as NodeProgram
  const found = program === 'stand-in' ? (seldom().standIn(Number(rest)) as NodeProgram) : seldom().SELDOM[name]
  if (!found) throw new Error(`unknown program ${name}`)
  return found
}

export const programNamed = (name: string): NodeProgram => (known[name] ??= made(name))

/** Undefined if the container runs the model of its image, as it always does on a machine without image settings. */
export const standInOf = (settings: ImageSettings | undefined, pod: Pod, container: Container): StandIn | undefined =>
  settings && seldom().standInFor(settings, pod, container)
