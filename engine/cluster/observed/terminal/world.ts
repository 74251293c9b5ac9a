/** Prepares an observed world for a user's terminal. */
import { withTextFile } from '../../../images/file-tree.ts'
import { unique } from '../../../std/lists.ts'
import { HOME, KUBECONFIG } from '../../terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../../world.ts'
import type { Observation } from '../observation.ts'
import { observedWorld } from '../world.ts'

/** The context of a dump of one namespace has that namespace, so that kubectl needs no `-n`. */
function kubeconfigFor({ objects }: Observation): string {
  const [namespace, other] = unique(objects.flatMap(({ object }) => object.metadata.namespace ?? []))
  if (namespace === undefined || other !== undefined) return KUBECONFIG
  return KUBECONFIG.replace('- context:\n', (start) => `${start}    namespace: ${JSON.stringify(namespace)}\n`)
}

/** The clock of the shell goes on, so that `sleep` ends, while that of the cluster stays at `observedAt`. */
export function worldForTerminal(observation: Observation): World {
  const world = observedWorld(observation)
  const terminal = terminalOf(world, 'main')
  const files = withTextFile(terminal.files, [`${HOME}/.kube/config`, kubeconfigFor(observation)])
  // A shell takes the time 0 for "at once", so its clock cannot start before that.
  const now = Math.max(world.now, 0)
  return withTerminal({ ...world, now, observedAt: world.now }, 'main', { ...terminal, files })
}
