/**
 * Checks that run a command and advance time in a copy of the world, leaving the user's unchanged. They can test, for
 * example, whether a rollout causes downtime or an app survives a node failure.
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

/** A separate terminal with the user's files. The user's own may be busy or use another namespace. */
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

/** The sampling interval in milliseconds. */
const BETWEEN_LOOKS = 200

const WAITS = 60

type Ask = (world: World) => Unmet | undefined

const begun = (world: World, { when }: Task): World => (when === undefined ? world : typing(world, when))

const endOf = (world: World, { within = WAITS }: Task): number => world.now + seconds(within)

/** The check must hold when the time is up. */
export function unmetInTheEnd(world: World, task: Task, ask: Ask): Unmet | undefined {
  const now = ask(world)
  if (!now && task.when === undefined) return undefined
  return ask(run(begun(world, task), endOf(world, task)))
}

/** The check must hold at every sample. */
export function unmetThroughout(world: World, task: Task, ask: Ask): Unmet | undefined {
  let copy = begun(world, task)
  for (const end = endOf(world, task); copy.now < end; copy = run(copy, copy.now + BETWEEN_LOOKS)) {
    const unmet = ask(copy)
    if (unmet) return unmet
  }
  return ask(copy)
}

const PATIENCE = seconds(30)

/** Runs a command in the separate terminal and waits for it to finish. */
export function typedElsewhere(world: World, line: string, patience = PATIENCE): World {
  const asked = typing(world, line)
  return runUntil(asked, (then) => isAtPrompt(terminalOf(then, TERMINAL), then.now), asked.now + patience)
}

/** The output of a command. */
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

/** Uses a server-side dry run. */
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
