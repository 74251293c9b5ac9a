/** Finds a program of an image that does the job of one that it lacks. */

import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { baseName } from '../../images/file-tree.ts'
import { executableNamed } from '../../node/kubelet/kuberuntime/executable.ts'
import { filesOf, imageContentOf, programOf } from '../applications/program.ts'

/** Each starts a command that does the same job as the others of its group. */
const ALTERNATIVES: readonly (readonly string[])[] = [
  ['curl URL', 'wget -qO- URL'],
  ['sh', 'bash', 'ash', 'zsh'],
  ['nslookup NAME', 'dig NAME', 'host NAME', 'getent hosts NAME'],
  ['nc HOST PORT', 'telnet HOST PORT'],
  ['netstat -ltn', 'ss -ltn'],
  ['ip addr', 'ifconfig'],
  ['vi FILE', 'vim FILE', 'nano FILE'],
]

const programIn = (command: string): string => command.split(' ')[0]!

export function substituteFor(missing: string, world: World, pod: Pod, container: string): string | undefined {
  const program = programOf(world, pod, container)
  const content = program && imageContentOf(program)
  if (!program || !content) return undefined
  const name = baseName(missing)
  return ALTERNATIVES.find((group) => group.some((command) => programIn(command) === name))?.find(
    (command) =>
      programIn(command) !== missing &&
      'program' in executableNamed(programIn(command), content, () => filesOf(program)),
  )
}
