/**
 * Judges the learner's invariants after every fact. It replays the history from where it last stopped, so the result is the same whether
 * the tab was open or not, and after a reload or an undo. Until the page asks, it costs nothing.
 */
import { type History, startTimeOf, worldAt } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import { replayStep } from '#engine/cluster/replay-steps.ts'
import type { World } from '#engine/cluster/world.ts'
import { isSameList } from '#engine/std/lists.ts'
import type { Language } from '../../../platform/language.ts'
import type { Session } from '../../../session/worker/session.ts'
import { learnerSnapshot } from '../../../session/worker/snapshot.ts'
import type { Invariant, InvariantStatus } from '../model.ts'
import { bareStatus, createMonitor, type Monitor } from './monitor.ts'

type Watch = (
  session: Session,
  invariants: readonly Invariant[],
  language: Language,
  shouldYield: () => boolean,
) => readonly InvariantStatus[]

/** How far the replay has come, and in which history. */
interface Position {
  world: World
  readonly actions: History['actions']
}

function isPartOf(history: History, { world, actions }: Position): boolean {
  const before = (all: History['actions']) => all.filter(({ factCount }) => factCount < world.factCount)
  const isPast = world.now <= history.world.now && world.factCount <= history.world.factCount
  return isPast && isSameList(before(actions), before(history.actions))
}

/** Returns whether it has reached the present. */
function catchUp(
  history: History,
  position: Position,
  monitors: readonly Monitor[],
  shouldYield: () => boolean,
): boolean {
  const observe = (world: World): void => {
    const snapshot = learnerSnapshot(world)
    for (const monitor of monitors) monitor.observe(snapshot)
  }
  observe(position.world)
  for (let next = replayStep(history, position.world); next; next = replayStep(history, position.world)) {
    const { world } = position
    // A watch that begins between two facts sees the state before the second.
    for (const { since } of monitors) if (world.now < since && since <= next[0].now) observe({ ...world, now: since })
    position.world = next[0]
    observe(position.world)
    if (shouldYield()) return false
  }
  position.world = withoutInternet(history.world)
  observe(position.world)
  return true
}

export function createWatch(): Watch {
  let monitors = new Map<string, Monitor>()
  let position: Position | undefined
  return ({ history, viewedWorld }, invariants, language, shouldYield) => {
    const { now } = history.world
    const wanted = invariants.map(({ text, since = now }) => ({
      text,
      since: Math.max(startTimeOf(history), Math.min(since, now)),
    }))
    const earliest = Math.min(now, ...wanted.map(({ since }) => since))
    const isKnown = ({ text, since }: Invariant) => monitors.get(text)?.since === since
    const reached = position && isPartOf(history, position) ? position.world : undefined
    const goesOn = reached && wanted.some(isKnown) && wanted.every((one) => isKnown(one) || one.since >= reached.now)
    // An action at the very instant at which a watch begins may already break it, so the replay starts just before.
    position = { world: goesOn ? reached : withoutInternet(worldAt(history, earliest - 1)), actions: history.actions }
    monitors = new Map(
      wanted.map((one) => [
        one.text,
        goesOn && isKnown(one) ? monitors.get(one.text)! : createMonitor(one.text, one.since),
      ]),
    )
    if (wanted.length === 0) return []
    if (!catchUp(history, position, [...monitors.values()], shouldYield))
      return wanted.map(({ text, since }) => bareStatus(text, since, 'replaying'))
    const snapshot = learnerSnapshot(withoutInternet(viewedWorld))
    return [...monitors.values()].map(({ statusIn }) => statusIn(snapshot, language))
  }
}
