/**
 * `kubectl attach`: attaches to the main process of a running container.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/attach
 */

import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { isList, type TreeMap, treeAt } from '../../std/tree.ts'
import { ATTACH_NOTES, farewell } from '../attach.ts'
import { awaitingPods } from '../awaiting-pods.ts'
import type { Ending, Invocation } from '../command.ts'
import { podThenNothing } from '../complete-values.ts'
import { listAt, textAt } from '../describe/text.ts'
import { chooseContainer, POD_TIMEOUT_FLAG, podFor, podTimeoutProblem } from '../pods.ts'
import { isRefusal, refuse, withContext } from '../refusal.ts'
import { complain } from '../session.ts'
import { canUseTerminal, connectionTo, talk, talkOn } from '../stream.ts'
import { findObjects, namespaceOf } from '../targets.ts'

function hasTerminal(pod: TreeMap, name: string): boolean {
  const containers = treeAt(pod, 'spec', 'containers')
  const found = isList(containers) && containers.find((container) => treeAt(container, 'name') === name)
  return treeAt(found, 'tty') === true
}

const endOf = (): Ending => undefined

function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  if (args.length === 0) return refuse('at least 1 argument is required for attach')
  if (args.length > 2) {
    const given = `saw ${args.length}: [${args.join(' ')}]`
    return refuse(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) ${given}`)
  }
  const late = podTimeoutProblem(invocation)
  if (late) return late
  const found = findObjects(session, { args: [args.join('/')], defaultType: 'pods' })
  if (isRefusal(found)) return found
  if (found.refusals[0]) return found.refusals[0]
  const choice = podFor(session, found.targets[0]!.object, namespaceOf(session), false)
  if (isRefusal(choice)) return choice
  const { pod } = choice
  const phase = textAt(pod, 'status', 'phase')
  if (isTerminalPhase(phase)) return refuse(`cannot attach a container in a completed pod; current phase is ${phase}`)
  const container = chooseContainer(session, pod, flags.text('container'), flags.on('quiet'))
  if (isRefusal(container)) return withContext(container, 'cannot attach to the container: ')
  return join(invocation, pod, container)
}

function join(invocation: Invocation, pod: TreeMap, container: string): Ending {
  const { flags, session } = invocation
  const isOffered = hasTerminal(pod, container)
  if (flags.on('tty') && !isOffered)
    complain(session, `error: Unable to use a TTY - container ${container} did not allocate one\n`)
  const tty = canUseTerminal(session, flags.on('tty') && isOffered)
  if (!flags.on('quiet')) complain(session, ATTACH_NOTES)
  const name = String(treeAt(pod, 'metadata', 'name'))
  const namespace = String(treeAt(pod, 'metadata', 'namespace') ?? namespaceOf(session))
  const place = { namespace, name, container }
  const streams = { stdin: flags.on('stdin'), tty }
  const isEphemeral = listAt(pod, 'spec', 'ephemeralContainers').some((one) => one.name === container)
  const connection = connectionTo('attach', place, streams)
  const bye = farewell({ ...place, ...streams, quiet: flags.on('quiet'), isEphemeral })
  return talk(session, { ...connection, farewell: bye }, endOf)
}

export const attachCommand = awaitingPods({
  name: 'attach',
  usage: '(POD | TYPE/NAME) -c CONTAINER',
  short: 'Attach to a running container',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Attach to the main process of a running container to see its output. Use -i to send it input.',
  examples: ['kubectl attach web', 'kubectl attach box -it'],
  flags: {
    container: { kind: 'string', short: 'c', help: 'The container; the first one when absent.' },
    'detach-keys': { kind: 'string', default: 'ctrl-p,ctrl-q', help: 'The keys that detach.' },
    ...POD_TIMEOUT_FLAG,
    quiet: { kind: 'bool', short: 'q', help: 'Print only the output of the session.' },
    stdin: { kind: 'bool', short: 'i', help: 'Pass standard input on.' },
    tty: { kind: 'bool', short: 't', help: 'Standard input is a terminal.' },
  },
  run,
  follow: ({ session }, progress) => talkOn(session, progress, endOf),
  complete: podThenNothing,
})
