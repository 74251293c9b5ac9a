/**
 * Pure functions for the user's operations on a simulation session: enter commands, advance, step, seek, branch and undo.
 * serve.ts owns the clock and the messaging.
 */
import type { Fact } from '#engine/cluster/fact.ts'
import {
  advanceHistory,
  beginHistory,
  branchAt,
  canUndo,
  applyAction as doNow,
  type History,
  worldAt,
} from '#engine/cluster/history.ts'
import type { Transition } from '#engine/cluster/replay-steps.ts'
import { nextFact } from '#engine/cluster/run.ts'
import { type HelpSettings, settingsForLine } from '#engine/cluster/terminal/help-state.ts'
import { SECOND_TERMINAL, secondTerminalOf } from '#engine/cluster/terminal/second-terminal.ts'
import { foregroundPrompt, type Terminal } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { parseInterval } from '#engine/shell/interval.ts'
import { isIdle, MAIN_TASK, readsInput } from '#engine/shell/state.ts'
import { nextDue } from '#engine/std/agenda.ts'
import { hours, type Millis, seconds } from '#engine/std/time.ts'
import type { TerminalName } from '../messages.ts'
import { formatFact } from './fact-text.ts'

export const TERMINAL = 'main'

export const terminalIn = (world: World, name: TerminalName): Terminal =>
  name === SECOND_TERMINAL ? secondTerminalOf(world) : terminalOf(world, name)

/** The state of a run until idle: the last revision, when it was written, and the time limit. */
interface IdleWait {
  readonly revision: number
  readonly since: Millis
  readonly limit: Millis
  /** The run ends early after this long without a write. */
  readonly idlePeriod: Millis
  /** The lines that are entered meanwhile wait for its end. */
  readonly holdsLines: boolean
}

interface QueuedLine {
  readonly terminal: TerminalName
  readonly line: string
}

/** The last action of a catch-up, and the history that it has replaced. */
interface Jump {
  readonly last: Fact
  readonly from: () => History | undefined
  /** It only prepared the command that follows it, so Undo takes back both. */
  readonly precedesCommand?: boolean | undefined
  /** It happened before the page was loaded. */
  readonly isRestored?: true
}

export interface Session {
  readonly history: History
  /** Simulated milliseconds per real millisecond. Zero means paused. */
  readonly speed: number
  /** The past instant being viewed, if any. */
  readonly viewedTime: Millis | undefined
  readonly viewedWorld: World
  readonly settling: IdleWait | undefined
  /** Input lines queued until their terminal is ready. */
  readonly waiting: readonly QueuedLine[]
  readonly undone: readonly History[]
  readonly stepped: string | undefined
  /** The latest facts with their worlds, oldest first, from which the map tells who did what. They are never stored. */
  readonly transitions: readonly Transition[]
  readonly helpSettings?: HelpSettings
  /** Set while a catch-up runs the steps of an essay. The user's lines wait for it. */
  readonly catchUp?: CatchUp | undefined
  readonly jumps?: readonly Jump[]
  /** The editor's last save while the user typed, and the world just after it. */
  readonly typedSave?: { readonly fact: Extract<Fact, { readonly type: 'file/saved' }>; readonly world: World }
}

export interface CatchUp {
  /** What Undo returns to. */
  readonly from: History
  /** Goes on until `shouldYield` returns true. */
  readonly advance: (session: Session, shouldYield: () => boolean) => Session
}

/** What a query gets as its first argument. */
export interface Cluster extends Session {
  /** The world with which the session began. */
  readonly initial: World
  /** Changes the session, and sends a frame. A query returns this as its last step, because one that lacks a part is repeated. */
  readonly change: (transition: (session: Session) => Session) => Promise<void> | undefined
}

export function newSession(history: History): Session {
  return {
    history,
    speed: 1,
    viewedTime: undefined,
    viewedWorld: history.world,
    settling: undefined,
    waiting: [],
    undone: [],
    stepped: undefined,
    transitions: [],
  }
}

export const beginSession = (preset: string, seed: number, world: World): Session =>
  newSession(beginHistory(preset, seed, world))

/** The view follows the present unless the user is viewing the past. */
export const withHistory = (session: Session, history: History): Session => ({
  ...session,
  history,
  viewedWorld: session.viewedTime === undefined ? history.world : session.viewedWorld,
})

/** Enough for the rollout of a few dozen Pods. It bounds the work of telling who did what, however long the cluster has run. */
const MAX_TRANSITIONS = 1500

/** Moves on to the history that one fact has led to. */
function withFact(session: Session, fact: Fact, history: History): Session {
  const transition = { before: session.history.world, fact, after: history.world }
  const transitions = [...session.transitions.slice(1 - MAX_TRANSITIONS), transition]
  return { ...withHistory(session, history), transitions }
}

const withAction = (session: Session, fact: Fact): Session => withFact(session, fact, doNow(session.history, fact))

/** Processes the next fact of the agenda, which is due at this time. */
const withNextFact = (session: Session, due: Millis): Session =>
  withFact(session, nextFact(session.history.world)!, advanceHistory(session.history, due, 1))

/** A catch-up gets the user's files only at its end, so until then a reload must open the previous cluster. */
export const historyToKeep = ({ catchUp, history }: Session): History => catchUp?.from ?? history

const IDLE_PERIOD: Millis = seconds(10)
const MAX_IDLE_WAIT: Millis = seconds(3600)

function acceptsInput({ world }: History, name: TerminalName): boolean {
  const terminal = terminalIn(world, name)
  return isIdle(terminal.shell) || readsInput(terminal.shell) || foregroundPrompt(terminal) !== undefined
}

const lineEnteredFact = ({ speed, helpSettings = {} }: Session, { terminal, line }: QueuedLine): Fact => ({
  type: 'line/entered',
  terminal,
  line,
  ...(speed === 0 && { inPause: true }),
  ...settingsForLine(helpSettings, line),
})

export function drainQueuedLines(session: Session): Session {
  if (session.catchUp || session.settling?.holdsLines) return session
  let next = session
  const nextReady = () => next.waiting.findIndex(({ terminal }) => acceptsInput(next.history, terminal))
  for (let at = nextReady(); at >= 0; at = nextReady())
    next = { ...withAction(next, lineEnteredFact(session, next.waiting[at]!)), waiting: next.waiting.toSpliced(at, 1) }
  return next
}

/** A file that is written during a catch-up also goes to the previous cluster, so that neither a step nor cancelling loses it. */
function keepingFiles(session: Session, fact: Fact): Session {
  const { catchUp } = session
  if (!catchUp || (fact.type !== 'file/saved' && fact.type !== 'files/imported')) return session
  return { ...session, catchUp: { ...catchUp, from: doNow(catchUp.from, fact) } }
}

/** Applies a user action now, and clears the redo stack. */
export function applyAction(session: Session, fact: Fact): Session {
  const present: Session = { ...keepingFiles(session, fact), undone: [], stepped: undefined }
  return drainQueuedLines(withAction(present, fact))
}

/** Queues typed or pasted lines. A single line goes directly to a running command. */
export function enter(session: Session, lines: readonly string[], terminal: TerminalName = TERMINAL): Session {
  const queued = lines.map((line) => ({ terminal, line }))
  const present: Session = { ...session, undone: [], stepped: undefined, waiting: [...session.waiting, ...queued] }
  const hasQueue =
    session.catchUp || session.settling?.holdsLines || session.waiting.some((other) => other.terminal === terminal)
  if (acceptsInput(present.history, terminal) || lines.length !== 1 || hasQueue) return drainQueuedLines(present)
  return applyAction(session, lineEnteredFact(session, queued[0]!))
}

/** An interrupt also discards the terminal's queued lines. During a catch-up, it cancels that. */
export const press = (session: Session, key: 'interrupt' | 'endOfInput', terminal: TerminalName = TERMINAL): Session =>
  session.catchUp && key === 'interrupt'
    ? undo(session)
    : applyAction(
        {
          ...session,
          waiting: session.waiting.filter((queued) => key !== 'interrupt' || queued.terminal !== terminal),
        },
        { type: 'key/pressed', terminal, press: key },
      )

function updateIdleWait(settling: IdleWait, { server, now }: World): IdleWait | undefined {
  const { revision } = server.store
  const since = revision === settling.revision ? settling.since : now
  const isIdleNow = now >= since + settling.idlePeriod || now >= settling.limit
  return isIdleNow ? undefined : { ...settling, revision, since }
}

/** Processes the next fact if it is due by `until`. */
function advanceOne(session: Session, until: Millis): Session {
  const { world } = session.history
  const due = nextDue(world.agenda)
  const next =
    due === undefined || due > until
      ? withHistory(session, advanceHistory(session.history, until))
      : withNextFact(session, due)
  const settling = session.settling && updateIdleWait(session.settling, next.history.world)
  return drainQueuedLines({ ...next, stepped: undefined, settling })
}

/** Advances time to `until`, or until `shouldYield` returns true. */
export function advance(session: Session, until: Millis, shouldYield: () => boolean): Session {
  let next = session
  while (next.history.world.now < until && !shouldYield()) next = advanceOne(next, until)
  return next
}

/**
 * When a foreground `sleep` of at least a minute ends. A `while` loop is left alone, because it may never end. So is an hour or more:
 * `sleep 3600` and `sleep 1d` are usually meant for a container, and run here because quotes are missing.
 */
function endOfLongSleep({ shell }: Terminal): Millis | undefined {
  const { frames } = shell.tasks[MAIN_TASK]!
  const top = frames.at(-1)
  if (top?.kind !== 'program' || top.name !== 'sleep' || frames.some(({ kind }) => kind === 'while')) return undefined
  const length = top.argv.slice(1).reduce((total, word) => total + (parseInterval(word) ?? Number.POSITIVE_INFINITY), 0)
  return length >= seconds(60) && length < hours(1) ? top.wakeAt : undefined
}

/**
 * The simulated time that is due after this much real time. The user does not have to sit through a `sleep` of at least
 * a minute and less than an hour, unless it runs in the background, under `timeout`, in a script or in a `while` loop.
 */
export function clockTarget({ history: { world }, speed }: Session, realMillis: number): Millis {
  const ends = ([TERMINAL, SECOND_TERMINAL] as const).map((name) => endOfLongSleep(terminalIn(world, name)) ?? 0)
  return Math.max(Math.floor(world.now + realMillis * speed), ...ends)
}

const MAX_INPUT_WAIT: Millis = seconds(300)
const MAX_INPUT_FACTS = 20_000

/** Advances time until the queued lines have been entered, unless they wait behind an endless command. */
export function finishInput(session: Session): Session {
  const { now, factCount } = session.history.world
  const limit = now + MAX_INPUT_WAIT
  const canGoOn = ({ world }: History): boolean => world.now < limit && world.factCount < factCount + MAX_INPUT_FACTS
  let next = session
  while (next.waiting.length > 0 && canGoOn(next.history)) next = advanceOne(next, limit)
  return next
}

/** Advances time until the cluster is idle, or until `shouldYield` returns true. */
export function advanceUntilIdle(session: Session, shouldYield: () => boolean): Session {
  let next = session
  while (next.settling && !shouldYield())
    next = advanceOne(next, Math.min(next.settling.since + next.settling.idlePeriod, next.settling.limit))
  return next
}

function runAhead(session: Session, duration: Millis, idlePeriod: Millis, holdsLines = false): Session {
  const { world } = session.history
  const settling = {
    revision: world.server.store.revision,
    since: world.now,
    limit: world.now + duration,
    idlePeriod,
    holdsLines,
  }
  return { ...session, settling, viewedTime: undefined, viewedWorld: world }
}

export const runUntilIdle = (session: Session): Session => runAhead(session, MAX_IDLE_WAIT, IDLE_PERIOD)

/** Runs for the whole duration, even if the cluster is idle. Lines that were entered before it must not wait for it. */
export const fastForward = (session: Session, duration: Millis): Session =>
  runAhead(session, duration, duration, session.waiting.length === 0)

/** Processes the next fact, whenever it is due, and records its description. */
export function stepOnce(session: Session): Session {
  const { world } = session.history
  const fact = nextFact(world)
  const due = nextDue(world.agenda)
  if (!fact || due === undefined) return session
  const stepped = drainQueuedLines(withNextFact(session, Math.max(due, world.now)))
  return { ...stepped, stepped: formatFact(fact), settling: undefined }
}

/** A time slice may end between two facts of one instant, whereas a share link replays whole instants. */
function finishInstant(session: Session): Session {
  const { now } = session.history.world
  let next = session
  while ((nextDue(next.history.world.agenda) ?? Number.POSITIVE_INFINITY) <= now) next = advanceOne(next, now)
  return next
}

export const setSpeed = (session: Session, speed: number): Session => {
  const released = drainQueuedLines({ ...session, settling: undefined })
  return { ...(speed === 0 && session.speed > 0 ? finishInstant(released) : released), speed }
}

/** Views a past instant, or the present if `at` is undefined or not in the past. */
export function seek(session: Session, at: Millis | undefined): Session {
  const { history } = session
  if (at === undefined || at >= history.world.now)
    return { ...session, viewedTime: undefined, viewedWorld: history.world }
  return { ...session, viewedTime: at, viewedWorld: worldAt(history, at), settling: undefined }
}

export const switchHistory = (session: Session, history: History): Session => ({
  ...session,
  history,
  viewedTime: undefined,
  viewedWorld: history.world,
  settling: undefined,
  waiting: [],
  stepped: undefined,
  catchUp: undefined,
  transitions: [],
})

/** Continues from the instant being viewed. `redo` restores the abandoned future. */
export function branch(session: Session): Session {
  const { history, viewedTime: looking, undone } = session
  return looking === undefined || session.catchUp
    ? session
    : { ...switchHistory(session, branchAt(history, looking)), undone: [...undone, history] }
}

/** The history just before the action at this position. Earlier actions at the same instant are kept. */
export function beforeAction(history: History, position: number): History {
  const last = history.actions[position]!
  let earlier = branchAt(history, last.at - 1)
  for (const action of history.actions.slice(earlier.actions.length, position))
    earlier = doNow(advanceHistory(earlier, action.at, action.factCount - earlier.world.factCount), action.fact)
  return advanceHistory(earlier, last.at, last.factCount - earlier.world.factCount)
}

/** Also undoes the URL fetches that belong to the last action. The end of a search is not the user's action. */
function beforeLastUserAction(history: History): History {
  const earlier = beforeAction(history, history.actions.length - 1)
  const followsFetch = canUndo(earlier) && earlier.actions.at(-1)!.fact.type === 'url/fetched'
  const endsSearch = canUndo(earlier) && history.actions.at(-1)!.fact.type === 'search/ended'
  return followsFetch || endsSearch ? beforeLastUserAction(earlier) : earlier
}

/** The catch-up, if that was the last thing that the user did. */
export const lastJump = ({ jumps, history }: Session): Jump | undefined =>
  jumps?.find(({ last }) => last === history.actions.at(-1)?.fact)

function historyAfterUndo(session: Session): History {
  const beforeJump = lastJump(session)?.from()
  if (beforeJump) return beforeJump
  const history = beforeLastUserAction(session.history)
  const jump = lastJump({ ...session, history })
  return (jump?.precedesCommand ? jump.from() : undefined) ?? history
}

/** Undoes the last action, or a whole catch-up. */
export function undo(session: Session): Session {
  const { history, undone, catchUp } = session
  if (catchUp) return switchHistory(session, catchUp.from)
  return canUndo(history)
    ? {
        ...switchHistory(session, historyAfterUndo(session)),
        undone: [...undone, history],
      }
    : session
}

export function redo(session: Session): Session {
  const history = session.undone.at(-1)
  return history ? { ...switchHistory(session, history), undone: session.undone.slice(0, -1) } : session
}
