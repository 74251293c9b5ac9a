/**
 * What would happen if somebody did something now: a copy of the world in which a line is typed and time runs on, while the learner's own
 * stays as it is. So a check can ask for more than the state of things: whether a rollout hurts, or what is left when a machine dies.
 */
import { act, run, runUntil } from '../../cluster/run.ts'
import { HOME, isAtPrompt, newTerminal } from '../../cluster/terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../../cluster/world.ts'
import { getSorted, setSorted, sortedValues } from '../../std/sorted.ts'
import { seconds } from '../../std/time.ts'
import type { Check, Task } from './exercise.ts'
import type { Unmet } from './grade.ts'

const TERMINAL = 'what-if'

const KUBECONFIG = `${HOME}/.kube/config`

/** A terminal of its own, with the learner's files: the learner's may be busy, or look at another namespace. */
function withOwnTerminal(world: World): World {
  const fresh = newTerminal()
  const { files } = terminalOf(world, 'main')
  return withTerminal(world, TERMINAL, {
    ...fresh,
    files: setSorted(files, KUBECONFIG, getSorted(fresh.files, KUBECONFIG)!),
  })
}

const typing = (world: World, line: string): World =>
  act(withOwnTerminal(world), { type: 'line/entered', terminal: TERMINAL, line })

/** How often somebody looks, or sends a request. */
const BETWEEN_LOOKS = 200

const WAITS = 60

type Ask = (world: World) => Unmet | undefined

const begun = (world: World, { when }: Task): World => (when === undefined ? world : typing(world, when))

const endOf = (world: World, { within = WAITS }: Task): number => world.now + seconds(within)

/** What does not hold yet when the time is over. */
export function unmetInTheEnd(world: World, task: Task, ask: Ask): Unmet | undefined {
  const now = ask(world)
  if (!now && task.when === undefined) return undefined
  return ask(run(begun(world, task), endOf(world, task)))
}

/** What ceases to hold in the meantime, however shortly. */
export function unmetThroughout(world: World, task: Task, ask: Ask): Unmet | undefined {
  let copy = begun(world, task)
  for (const end = endOf(world, task); copy.now < end; copy = run(copy, copy.now + BETWEEN_LOOKS)) {
    const unmet = ask(copy)
    if (unmet) return unmet
  }
  return ask(copy)
}

const PATIENCE = seconds(30)

/** Somebody else types a line, and waits for it to end. */
export function typedElsewhere(world: World, line: string, patience = PATIENCE): World {
  const asked = typing(world, line)
  return runUntil(asked, (then) => isAtPrompt(terminalOf(then, TERMINAL), then.now), asked.now + patience)
}

/** What somebody reads who types this line. */
function readingOf(world: World, line: string): string {
  return sortedValues(terminalOf(typedElsewhere(world, line), TERMINAL).printed)
    .filter(({ stream }) => stream !== 'typed')
    .map(({ text }) => text)
    .join('')
    .trim()
}

const FEW_WORDS = 200

export function unmetTyped(
  world: World,
  { typed, shows, not = false }: Extract<Check, { typed: unknown }>,
): Unmet | undefined {
  const text = readingOf(world, typed)
  if (text.includes(shows) !== not) return undefined
  return { says: 'prints-else', facts: { what: typed, wanted: shows, text: text.slice(-FEW_WORDS) || '–' } }
}

/** Asked with a dry run, so that nothing is left of it. */
export function unmetAdmission(
  world: World,
  { admits, not = false, shows = '' }: Extract<Check, { admits: unknown }>,
): Unmet | undefined {
  const manifest = JSON.stringify(admits).replaceAll("'", "'\\''")
  const text = readingOf(world, `echo '${manifest}' | kubectl create --dry-run=server -f -`)
  const isTaken = text.endsWith('created (server dry run)')
  if (isTaken !== not && (isTaken || text.includes(shows))) return undefined
  return { says: isTaken ? 'taken' : 'refused', facts: { text: text.slice(0, FEW_WORDS) } }
}
