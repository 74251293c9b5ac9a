/** Commands that only kubefold's terminal has: power and network faults, diagnostics, and exercise answers. */
import { atOnce, type Command, type Finished } from '../../shell/command.ts'
import { part } from '../../std/part.ts'
import { hasSorted, sortedKeys } from '../../std/sorted.ts'
import type { FaultFact } from '../fact.ts'
import { onFault } from '../faults/faults.ts'
import type { World } from '../world.ts'
import { cloudCommand } from './cloud-command.ts'
import { HOME } from './terminal.ts'
import { traceFrom } from './trace-command.ts'
import { weigh } from './weigh-command.ts'

interface Desk {
  world: World
}

function power(desk: Desk, name: string | undefined, on: boolean): Finished {
  const machines = sortedKeys(desk.world.machines)
  if (name === undefined || !machines.includes(name)) {
    const command = on ? 'poweron' : 'poweroff'
    return { err: `usage: ${command} NODE, one of ${machines.join(', ')}\n`, code: 1 }
  }
  if (hasSorted(desk.world.faults.down, name) !== on)
    return { err: `${name} is ${on ? 'on' : 'off'} already\n`, code: 1 }
  const fact: FaultFact = { type: on ? 'machine/booted' : 'machine/crashed', machine: name }
  desk.world = onFault(desk.world, fact)
  return { out: `${name} has ${on ? 'power again' : 'lost its power'}\n` }
}

/** Cuts or restores the network links between machines. */
function wire(desk: Desk, [command = '', one, ...others]: readonly string[], whole: boolean): Finished {
  const machines = sortedKeys(desk.world.machines)
  const ends = others.length > 0 ? others : machines.filter((name) => name !== one)
  if (one === undefined || ends.includes(one) || ![one, ...ends].every((name) => machines.includes(name)))
    return { err: `usage: ${command} NODE [OTHER…], of ${machines.join(', ')}\n`, code: 1 }
  const type = whole ? 'link/healed' : 'link/cut'
  for (const other of ends) desk.world = onFault(desk.world, { type, between: [one, other] })
  return { out: `${one} ${whole ? 'hears' : 'no longer hears'} ${ends.join(', ')}\n` }
}

const ANSWERS = `${HOME}/.answers`

/** The file that stores the answer to a task. */
export const answerPath = (task: string): string => `${ANSWERS}/${task}`

const answer: Command = atOnce(({ argv, files }) => {
  const [, task, ...words] = argv
  if (task === undefined || words.length === 0 || !/^[\w-]+$/.test(task))
    return { err: 'usage: answer TASK WORDS…\n', code: 1 }
  files.makeDirectory(ANSWERS)
  const failed = files.write(answerPath(task), words.join(' '))
  return failed ? { err: `answer: ${failed.failure}\n`, code: 1 } : { out: 'noted\n' }
}, 'Answer a question of the exercise: answer TASK WORDS…')

/** The check runner depends on this module, so only its type is known here. */
const checks = part<{ readonly kubefold: Command }>('checks')

const kubefold: Command = {
  about: 'Test expectations under injected faults: kubefold check FILE…',
  run: (state, input, host) => checks().kubefold.run(state, input, host),
}

export const teachingCommands = (desk: Desk): Readonly<Record<string, Command>> => ({
  answer,
  kubefold,
  ...cloudCommand(desk),
  trace: atOnce(({ argv }) => traceFrom(desk.world, argv), 'Trace a connection: trace POD HOST:PORT'),
  weigh: atOnce(({ argv }) => weigh(desk.world, argv), "Show the scheduler's filter results and scores: weigh POD"),
  disconnect: atOnce(
    ({ argv }) => wire(desk, argv, false),
    'Partition a node from other nodes, or from all: disconnect NODE [OTHER…]',
  ),
  reconnect: atOnce(({ argv }) => wire(desk, argv, true), 'Heal a partition: reconnect NODE [OTHER…]'),
  poweroff: atOnce(({ argv }) => power(desk, argv[1], false), 'Power off a node: poweroff NODE'),
  poweron: atOnce(({ argv }) => power(desk, argv[1], true), 'Power on a node: poweron NODE'),
})
