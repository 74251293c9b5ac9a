/**
 * The user's operations on a world and its history: enter commands, advance, step, seek, branch and undo. All are pure
 * functions on the session; worker.ts owns the clock and the messaging.
 */
import type { Fact } from '../../../engine/cluster/fact.ts'
import { beginHistory, branchAt, doNow, type History, passTime, worldAt } from '../../../engine/cluster/history.ts'
import { nextFact } from '../../../engine/cluster/run.ts'
import { terminalOf, type World } from '../../../engine/cluster/world.ts'
import { isIdle, type Shell } from '../../../engine/shell/state.ts'
import { nextDue } from '../../../engine/std/agenda.ts'
import { type Millis, seconds } from '../../../engine/std/time.ts'
import { factText } from './fact-text.ts'

export const TERMINAL = 'main'

/** The state of a run until idle: the last revision, when it was written, and the time limit. */
interface Settling {
  readonly revision: number
  readonly since: Millis
  readonly limit: Millis
}

export interface Session {
  readonly history: History
  /** Simulated milliseconds per real millisecond. Zero means paused. */
  readonly speed: number
  /** The past instant being viewed, if any. */
  readonly looking: Millis | undefined
  readonly seen: World
  readonly settling: Settling | undefined
  /** Input lines queued until the terminal is ready. */
  readonly waiting: readonly string[]
  readonly undone: readonly History[]
  readonly stepped: string | undefined
}

export function newSession(history: History): Session {
  return {
    history,
    speed: 1,
    looking: undefined,
    seen: history.world,
    settling: undefined,
    waiting: [],
    undone: [],
    stepped: undefined,
  }
}

export const beginSession = (preset: string, seed: number, world: World): Session =>
  newSession(beginHistory(preset, seed, world))

/** The view follows the present unless the user is viewing the past. */
const withHistory = (session: Session, history: History): Session => ({
  ...session,
  history,
  seen: session.looking === undefined ? history.world : session.seen,
})

const SILENCE: Millis = seconds(10)
const LONGEST_WAIT: Millis = seconds(3600)

const wantsInput = (shell: Shell): boolean =>
  Object.values(shell.tasks).some((task) => {
    const top = task.frames.at(-1)
    return task.code === null && (top?.is === 'read' || (top?.is === 'program' && top.waits === 'input'))
  })

function takesLine({ world }: History): boolean {
  const { shell } = terminalOf(world, TERMINAL)
  return isIdle(shell) || wantsInput(shell)
}

const entering = ({ speed }: Session, line: string): Fact => ({
  type: 'line/entered',
  terminal: TERMINAL,
  line,
  ...(speed === 0 && { inPause: true }),
})

function takeWaiting(session: Session): Session {
  let { history, waiting } = session
  while (waiting.length > 0 && takesLine(history)) {
    history = doNow(history, entering(session, waiting[0]!))
    waiting = waiting.slice(1)
  }
  return waiting === session.waiting ? session : { ...withHistory(session, history), waiting }
}

/** Applies a user action now, and clears the redo stack. */
export function happen(session: Session, fact: Fact): Session {
  const present: Session = { ...session, undone: [], stepped: undefined }
  return takeWaiting(withHistory(present, doNow(present.history, fact)))
}

/** Queues typed or pasted lines. A single line goes directly to a running command. */
export function enter(session: Session, lines: readonly string[]): Session {
  const present: Session = { ...session, undone: [], stepped: undefined, waiting: [...session.waiting, ...lines] }
  if (takesLine(present.history) || lines.length !== 1 || session.waiting.length > 0) return takeWaiting(present)
  return happen(session, entering(session, lines[0]!))
}

/** An interrupt also discards the queued lines. */
export const press = (session: Session, key: 'interrupt' | 'endOfInput'): Session =>
  happen(
    { ...session, waiting: key === 'interrupt' ? [] : session.waiting },
    { type: 'key/pressed', terminal: TERMINAL, press: key },
  )

function stillSettling(settling: Settling, { server, now }: World): Settling | undefined {
  const { revision } = server.store
  const since = revision === settling.revision ? settling.since : now
  const quiet = now >= since + SILENCE || now >= settling.limit
  return quiet ? undefined : { ...settling, revision, since }
}

/** Processes the next fact if it is due by `until`. */
function passOne(session: Session, until: Millis): Session {
  const { world } = session.history
  const due = nextDue(world.agenda)
  const next = due === undefined || due > until ? passTime(session.history, until) : passTime(session.history, due, 1)
  const passed = takeWaiting(withHistory({ ...session, stepped: undefined }, next))
  const { settling } = passed
  return settling ? { ...passed, settling: stillSettling(settling, passed.history.world) } : passed
}

/** Advances time to `until`, or until `shouldYield` returns true. */
export function pass(session: Session, until: Millis, over: () => boolean): Session {
  let next = session
  while (next.history.world.now < until && !over()) next = passOne(next, until)
  return next
}

/** Advances time until the cluster is idle, or until `shouldYield` returns true. */
export function passUntilQuiet(session: Session, over: () => boolean): Session {
  let next = session
  while (next.settling && !over()) next = passOne(next, Math.min(next.settling.since + SILENCE, next.settling.limit))
  return next
}

export const settleDown = (session: Session): Session => {
  const { world } = session.history
  const settling = { revision: world.server.store.revision, since: world.now, limit: world.now + LONGEST_WAIT }
  return { ...session, settling, looking: undefined, seen: world }
}

/** Processes the next fact, whenever it is due, and records its description. */
export function stepOnce(session: Session): Session {
  const { world } = session.history
  const fact = nextFact(world)
  const due = nextDue(world.agenda)
  if (!fact || due === undefined) return session
  const stepped = takeWaiting(withHistory(session, passTime(session.history, Math.max(due, world.now), 1)))
  return { ...stepped, stepped: factText(fact), settling: undefined }
}

export const setPace = (session: Session, speed: number): Session => ({ ...session, speed, settling: undefined })

/** Views a past instant, or the present if `at` is undefined or not in the past. */
export function look(session: Session, at: Millis | undefined): Session {
  const { history } = session
  if (at === undefined || at >= history.world.now) return { ...session, looking: undefined, seen: history.world }
  return { ...session, looking: at, seen: worldAt(history, at), settling: undefined }
}

const onBranch = (session: Session, history: History): Session => ({
  ...session,
  history,
  looking: undefined,
  seen: history.world,
  settling: undefined,
  waiting: [],
  stepped: undefined,
})

/** Continues from the instant being viewed. `redo` restores the abandoned future. */
export function branch(session: Session): Session {
  const { history, looking, undone } = session
  return looking === undefined
    ? session
    : { ...onBranch(session, branchAt(history, looking)), undone: [...undone, history] }
}

/** The history just before its last action. Other actions at the same instant are kept. */
function beforeLast(history: History): History {
  const last = history.deeds.at(-1)!
  let earlier = branchAt(history, last.at - 1)
  for (const deed of history.deeds.slice(earlier.deeds.length, -1))
    earlier = doNow(passTime(earlier, deed.at, deed.happened - earlier.world.happened), deed.fact)
  return passTime(earlier, last.at, last.happened - earlier.world.happened)
}

/** Also undoes the URL fetches that belong to the last action. */
function beforeLastDone(history: History): History {
  const earlier = beforeLast(history)
  return earlier.deeds.at(-1)?.fact.type === 'page/fetched' ? beforeLastDone(earlier) : earlier
}

/** Undoes the last action. */
export function undo(session: Session): Session {
  const { history, undone } = session
  return history.deeds.length === 0
    ? session
    : { ...onBranch(session, beforeLastDone(history)), undone: [...undone, history] }
}

export function redo(session: Session): Session {
  const history = session.undone.at(-1)
  return history ? { ...onBranch(session, history), undone: session.undone.slice(0, -1) } : session
}
