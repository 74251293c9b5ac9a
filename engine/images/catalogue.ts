/** Every program there is, by the name images know it by. */
import type { Container, Pod } from '../api/types.generated.ts'
import { part } from '../std/part.ts'
import { coredns } from './coredns.ts'
import { nginx } from './nginx.ts'
import { pause } from './pause.ts'
import type { Program } from './program.ts'
import type { ImageSettings, StandIn } from './registry/image-settings.ts'

/** Each is made once. */
const known: Record<string, Program | undefined> = { coredns, pause } as Record<string, Program>

const seldom = part<typeof import('./seldom.ts')>('programs')

/** `nginx 1.27.5` is nginx of that version, `stand-in 8080` listens there. */
function made(name: string): Program {
  const [program, rest = ''] = name.split(' ')
  if (program === 'nginx') return nginx(rest) as Program
  const found = program === 'stand-in' ? (seldom().standIn(Number(rest)) as Program) : seldom().SELDOM[name]
  if (!found) throw new Error(`no program is called ${name}`)
  return found
}

export const programNamed = (name: string): Program => (known[name] ??= made(name))

/** Undefined if the container runs the model of its image, as it always does on a machine without image settings. */
export const standInOf = (settings: ImageSettings | undefined, pod: Pod, container: Container): StandIn | undefined =>
  settings && seldom().standInFor(settings, pod, container)
