/**
 * `kubectl exec`: runs a command in a container. With -i and -t it keeps an interactive session open.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/exec
 */

import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { type TreeMap, treeAt } from '../../std/tree.ts'
import { awaitingPods } from '../awaiting-pods.ts'
import type { Ending, Invocation } from '../command.ts'
import { podThenNothing } from '../complete-values.ts'
import { textAt } from '../describe/text.ts'
import { chooseContainer, POD_TIMEOUT_FLAG, podFor, podTimeoutProblem } from '../pods.ts'
import { isRefusal, type Refusal, refuse, refuseBare, usageRefusal } from '../refusal.ts'
import { canUseTerminal, connectionTo, talk, talkOn } from '../stream.ts'
import { findObjects, namespaceOf } from '../targets.ts'

const endOf = (code: number): Ending =>
  code === 0 ? undefined : refuseBare(`command terminated with exit code ${code}`, code)

function problemWith({ args, dashAt, flags, path }: Invocation): Refusal | undefined {
  if (args.length > 1 && dashAt < 0)
    return usageRefusal(path, 'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead')
  if ((args.length === 0 || dashAt === 0) && flags.list('filename').length === 0)
    return refuse('pod, type/name or --filename must be specified')
  return args.length - Math.max(dashAt, 0) === 0 || dashAt < 0
    ? refuse('you must specify at least one command for the container')
    : undefined
}

function run(invocation: Invocation): Ending {
  const { args, dashAt, flags, session } = invocation
  const problem = problemWith(invocation) ?? podTimeoutProblem(invocation)
  if (problem) return problem
  const words = args.slice(dashAt)
  const filenames = flags.list('filename')
  const found = findObjects(session, { args: args.slice(0, dashAt), defaultType: 'pods', filenames, latest: true })
  if (isRefusal(found)) return found
  if (found.refusals[0]) return found.refusals[0]
  const choice = podFor(session, found.targets[0]!.object, namespaceOf(session), false)
  if (isRefusal(choice)) return choice
  return runIn(invocation, choice.pod, words)
}

function runIn(invocation: Invocation, pod: TreeMap, words: readonly string[]): Ending {
  const { flags, session } = invocation
  const phase = textAt(pod, 'status', 'phase')
  if (isTerminalPhase(phase))
    return refuse(`cannot exec into a container in a completed pod; current phase is ${phase}`)
  const container = chooseContainer(session, pod, flags.text('container'), flags.on('quiet'))
  if (isRefusal(container)) return container
  const tty = canUseTerminal(session, flags.on('tty'))
  const name = String(treeAt(pod, 'metadata', 'name'))
  const namespace = String(treeAt(pod, 'metadata', 'namespace') ?? namespaceOf(session))
  const streams = { stdin: flags.on('stdin'), tty }
  return talk(session, connectionTo('exec', { namespace, name, container }, streams, words), endOf)
}

export const execCommand = awaitingPods({
  name: 'exec',
  usage: '(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...]',
  short: 'Execute a command in a container',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Run a command in a running container.',
  examples: ['kubectl exec web -- date', 'kubectl exec -it web -- sh'],
  flags: {
    container: { kind: 'string', short: 'c', help: 'The container; the first one when absent.' },
    filename: { kind: 'stringSlice', short: 'f', help: 'A file that names the object.' },
    ...POD_TIMEOUT_FLAG,
    quiet: { kind: 'bool', short: 'q', help: 'Show only what the command prints.' },
    stdin: { kind: 'bool', short: 'i', help: 'Send standard input to the command.' },
    tty: { kind: 'bool', short: 't', help: 'Give the command a terminal.' },
  },
  run,
  follow: ({ session }, progress) => talkOn(session, progress, endOf),
  complete: podThenNothing,
})
