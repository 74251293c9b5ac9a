/**
 * `crictl`, the CRI command-line client. It calls the container runtime directly, so the kubelet restarts the
 * containers that it stops.
 *
 * Upstream: kubernetes-sigs/cri-tools 1.36
 * Left out: list formats other than tables; following logs; creating sandboxes and containers; inspecting and removing
 * sandboxes and images.
 */

import type { Command, CommandHost } from '../../../shell/command.ts'
import { END_OF_INPUT } from '../../../std/control-keys.ts'
import type { NodeHost } from '../../programs/node-host.ts'
import { onSessionOpened, onSessionTyped } from '../../session.ts'
import { keepRecord, recordOf } from '../../turn.ts'
import { noRuntimeAt, SOCKET, SOCKETS } from '../kubelet-problem.ts'
import { isUp, servicesOf } from '../service.ts'
import { beginTalk, goOn, type Talk, type Talked } from '../talk.ts'
import { inspect, logs, meant, rm, stats, stop } from './containers.ts'
import { images, pull } from './images.ts'
import { readLine, valueOf } from './line.ts'
import { pods, ps } from './lists.ts'
import { fail, type Question, say, type Verb } from './question.ts'

const version: Verb = {
  flags: '',
  answer: () => say('Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v2.4.2\nRuntimeApiVersion:  v1\n'),
}

const VERBS: Readonly<Record<string, Verb>> = {
  ps,
  pods,
  images,
  image: images,
  img: images,
  stats,
  logs,
  inspect,
  pull,
  stop,
  rm,
  version,
}

const OWN_FLAGS = 'runtime-endpoint,r= version,v'
const EXEC_FLAGS = 'interactive,i tty,t'

function exec(question: Question): Talked {
  const { turn, flags, operands } = question
  const held = meant(turn, operands[0])
  if (typeof held === 'string') return [null, fail(question, held)]
  const { record, container } = held
  const pod = record.pod.metadata.uid
  const session = `crictl-${turn.at.now}`
  const terminal = flags.has('tty') && question.host.isAtTerminal
  const fact = { container: container.name, session, argv: operands.slice(1), ...(terminal && { terminal }) }
  keepRecord(turn, onSessionOpened(turn, record, fact))
  if (!flags.has('interactive')) keepRecord(turn, onSessionTyped(turn, recordOf(turn, pod)!, session, END_OF_INPUT))
  return beginTalk(turn, pod, session, terminal)
}

const refuse = (why: string): Talked => [null, { stderr: `crictl: ${why}\n`, exit: 1 }]

function carryOut(host: NodeHost, [name = '', ...words]: readonly string[]): Talked {
  const verb = Object.hasOwn(VERBS, name) ? VERBS[name] : undefined
  if (!verb && name !== 'exec')
    return refuse(`kubefold does not model "${name}", only ${Object.keys(VERBS).join(', ')}, exec`)
  const line = readLine(words, verb?.flags ?? EXEC_FLAGS)
  if (typeof line === 'string') return refuse(line)
  const question = { ...line, turn: host.kernel().turn, host }
  return verb ? [null, verb.answer(question)] : exec(question)
}

function begin(host: NodeHost, argv: readonly string[]): Talked {
  const line = readLine(argv.slice(1), OWN_FLAGS)
  if (typeof line === 'string') return refuse(line)
  if (line.flags.has('version')) return [null, say('crictl version v1.36.0\n')]
  const endpoint = (valueOf(line.flags, 'runtime-endpoint') ?? SOCKET).replace(/^\//, 'unix:///')
  const answers = SOCKETS.has(endpoint) && isUp(servicesOf(host.kernel().turn.machine).containerd)
  return answers ? carryOut(host, line.operands) : [null, fail({ host }, noRuntimeAt(endpoint))]
}

export const crictl = (host: NodeHost): Command<Talk | null> => ({
  run: (talk, input, { argv }: CommandHost): Talked => {
    if (talk) return goOn(host.kernel().turn, talk, input)
    return input.type === 'signal' ? [null, { exit: 130 }] : begin(host, argv)
  },
})
