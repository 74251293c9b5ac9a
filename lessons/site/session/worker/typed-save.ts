/** The editor saves as the user types. A run of such saves is one action, so that it fills neither the session nor Undo. */
import type { UserFact } from '#engine/cluster/fact.ts'
import type { History, UserAction } from '#engine/cluster/history.ts'
import { act } from '#engine/cluster/run.ts'
import type { Terminal } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '#engine/cluster/world.ts'
import { getSorted, setSorted, sortedEntries } from '#engine/std/sorted.ts'
import { applyAction, type Session, TERMINAL, terminalIn } from './session.ts'

type Save = Extract<UserFact, { readonly type: 'file/saved' }>

/** The second terminal has no shell before its first input. */
const shellOf = (world: World, name: string): Terminal['shell'] | undefined => getSorted(world.terminals, name)?.shell

/** A running command that has taken a step, or has printed, written or sent something, may have read the earlier text. */
const isUntouched = (before: World, after: World): boolean =>
  (['main', 'second'] as const).every((name) => {
    const earlier = terminalIn(before, name)
    const later = terminalIn(after, name)
    const isSilent = earlier.printed === later.printed || later.printed.size === 0
    const isIdle = shellOf(before, name) === shellOf(after, name)
    return isIdle && isSilent && earlier.files === later.files && earlier.lastStart === later.lastStart
  })

/** The history in which the last action saved this text instead. Only the files of the worlds since then differ. */
function amended(history: History, last: UserAction, fact: Save): History {
  const { files } = terminalOf(act({ ...history.world, now: last.at }, fact), TERMINAL)
  const amend = (world: World): World => withTerminal(world, TERMINAL, { ...terminalOf(world, TERMINAL), files })
  const checkpoints = sortedEntries(history.checkpoints, last.at)
    .filter(([, world]) => world.factCount > last.factCount)
    .reduce((all, [at, world]) => setSorted(all, at, amend(world)), history.checkpoints)
  return { ...history, world: amend(history.world), checkpoints, actions: history.actions.with(-1, { ...last, fact }) }
}

export function saveTyped(session: Session, fact: Save): Session {
  const { history, typedSave } = session
  const last = history.actions.at(-1)
  const continues = !session.catchUp && last && last.fact === typedSave?.fact && typedSave.fact.path === fact.path
  if (continues && session.viewedTime === undefined && isUntouched(typedSave.world, history.world)) {
    const next = amended(history, last, fact)
    return { ...session, history: next, viewedWorld: next.world, undone: [], typedSave: { fact, world: next.world } }
  }
  const saved = applyAction(session, fact)
  return { ...saved, typedSave: { fact, world: saved.history.world } }
}
