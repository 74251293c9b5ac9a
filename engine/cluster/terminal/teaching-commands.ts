/** Commands that only kubefold's terminal has: power and network faults, diagnostics, and exercise answers. */

import { type Command, type CommandResult, simpleCommand } from '../../shell/command.ts'
import { withoutNotices } from '../../std/notice.ts'
import { lazyPart } from '../../std/part.ts'
import { hasSorted, sortedKeys } from '../../std/sorted.ts'
import type { FaultFact } from '../fact.ts'
import { onFault } from '../faults/faults.ts'
import { networkPart } from '../lazy-routes.ts'
import type { World } from '../world.ts'
import { ANSWERS_FOLDER, answerFile } from './answer-file.ts'
import { cloudCommand } from './cloud-command.ts'
import { explainScheduling } from './explain-scheduling-command.ts'
import { hostedIf } from './hosted-search.ts'
import { HOME, type Terminal } from './terminal.ts'

interface CommandContext {
  world: World
}

function setPower(ctx: CommandContext, name: string | undefined, on: boolean): CommandResult {
  const machines = sortedKeys(ctx.world.machines)
  if (name === undefined || !machines.includes(name)) {
    const command = on ? 'poweron' : 'poweroff'
    return { err: `usage: ${command} NODE\nNodes: ${machines.join(', ')}\n`, code: 1 }
  }
  if (hasSorted(ctx.world.faults.down, name) !== on)
    return { err: `${name} is already powered ${on ? 'on' : 'off'}\n`, code: 1 }
  const fact: FaultFact = { type: on ? 'machine/booted' : 'machine/crashed', machine: name }
  ctx.world = onFault(ctx.world, fact)
  return { out: `${name} powered ${on ? 'on' : 'off'}\n` }
}

/** Cuts or restores the network links between machines. */
function setLinks(
  ctx: CommandContext,
  [command = '', one, ...others]: readonly string[],
  isConnected: boolean,
): CommandResult {
  const machines = sortedKeys(ctx.world.machines)
  const peers = others.length > 0 ? others : machines.filter((name) => name !== one)
  if (one === undefined || peers.includes(one) || ![one, ...peers].every((name) => machines.includes(name)))
    return { err: `usage: ${command} NODE [PEER…]\nNodes: ${machines.join(', ')}\n`, code: 1 }
  const type = isConnected ? 'link/healed' : 'link/cut'
  for (const other of peers) ctx.world = onFault(ctx.world, { type, between: [one, other] })
  return { out: `${one} ${isConnected ? 'reconnected to' : 'disconnected from'} ${peers.join(', ')}\n` }
}

/** The file that stores the answer to a task. */
export const answerPath = (task: string): string => `${HOME}/${answerFile(task)}`

const answer: Command = simpleCommand(({ argv, files }) => {
  const [, task, ...args] = argv
  if (task === undefined || args.length === 0 || !/^[\w-]+$/.test(task))
    return { err: 'usage: answer TASK VALUE…\n', code: 1 }
  files.makeDirectory(`${HOME}/${ANSWERS_FOLDER}`)
  const failed = files.write(answerPath(task), args.join(' '))
  return failed ? { err: `answer: ${failed.failure}\n`, code: 1 } : { out: `answer to task "${task}" saved\n` }
}, 'Submit the answer to an exercise task: answer TASK VALUE…')

/**
 * Returns the module of `kubefold check`, which is loaded on demand. It imports this file, so its type is written out
 * here instead of imported.
 */
const checker = lazyPart<{ readonly kubefold: Command }>('checker')

const kubefold: Command = {
  description: 'Test expectations under injected faults: kubefold check FILE…',
  run: (state, input, host) => withoutNotices(() => checker().kubefold.run(state, input, host)),
}

export const teachingCommands = (
  ctx: CommandContext,
  { hostsSearches }: Terminal,
): Readonly<Record<string, Command>> => ({
  answer,
  kubefold: hostedIf(hostsSearches === true, ctx.world.factCount, kubefold),
  ...cloudCommand(ctx),
  trace: simpleCommand(
    ({ argv }) => networkPart().traceFrom(ctx.world, argv),
    'Trace the network path of a TCP connection: trace POD HOST:PORT',
  ),
  traffic: simpleCommand(
    ({ argv }) => networkPart().runTrafficCommand(ctx, argv),
    "Send users' requests, or show their latency and errors: traffic [URL RATE]",
  ),
  // An alias from an earlier release. Without a description, `help` does not list it.
  weigh: simpleCommand(({ argv }) => explainScheduling(ctx.world, argv)),
  'explain-scheduling': simpleCommand(
    ({ argv }) => explainScheduling(ctx.world, argv),
    "Show the scheduler's filter results and scores: explain-scheduling POD",
  ),
  disconnect: simpleCommand(
    ({ argv }) => setLinks(ctx, argv, false),
    'Partition a node from other nodes, or from all: disconnect NODE [PEER…]',
  ),
  reconnect: simpleCommand(({ argv }) => setLinks(ctx, argv, true), 'Heal a network partition: reconnect NODE [PEER…]'),
  poweroff: simpleCommand(({ argv }) => setPower(ctx, argv[1], false), 'Power off a node: poweroff NODE'),
  poweron: simpleCommand(({ argv }) => setPower(ctx, argv[1], true), 'Power on a node: poweron NODE'),
})
