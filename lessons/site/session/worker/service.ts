/**
 * Runs the workspace's cluster in the worker. It advances the simulation in slices of a few milliseconds, so that commands
 * from the page are handled promptly, and sends frames to the page.
 */
import { DESCRIPTIONS } from '#engine/api/descriptions.ts'
import { type History, hasWholePast, openShared, readShared } from '#engine/cluster/history.ts'
import { urlToFetch, withInternet } from '#engine/cluster/internet.ts'
import type { HelpSettings } from '#engine/cluster/terminal/help-state.ts'
import type { World } from '#engine/cluster/world.ts'
import { isValidFact } from '#engine/library/facts.ts'
import { lazyPart, registerPart } from '#engine/std/part.ts'
import { isDrill, isProject, isScene } from '#exercises/scene-names.ts'
import { stopped } from '../../platform/failures.ts'
import { fetchDescriptions } from '../../platform/late-texts.ts'
import { loadPart, withParts } from '../../platform/parts.ts'
import { pageEvents } from '../../platform/worker-server.ts'
import type { ClusterEvents, ClusterOrigin, WorkerCommand } from '../messages.ts'
import { fetchExercise, registerExercise } from './exercise-store.ts'
import { chineseOutput, dumps, frameOf, initialSentState, progressOf, type SentState } from './frames.ts'
import { pathOf, terminalOfFile } from './home.ts'
import { initialWorldFor, initialWorldOf } from './initial-world.ts'
import { answerFetchRequest, fetchIfAllowed, forgetDenials } from './internet.ts'
import type { NoteAdder } from './playground-notes.ts'
import * as sessionQueries from './queries.ts'
import {
  advance,
  advanceUntilIdle,
  applyAction,
  beginSession,
  branch,
  type Cluster,
  clockTarget,
  enter,
  fastForward,
  finishInput,
  historyToKeep,
  newSession,
  press,
  redo,
  runUntilIdle,
  type Session,
  seek,
  setSpeed,
  stepOnce,
} from './session.ts'
import type { SessionOpener } from './stored-states.ts'
import { saveTyped } from './typed-save.ts'
import { undoLastChange } from './undo-change.ts'

const SLICE_MILLIS = 8
const FRAME_MILLIS = 40
/** The minimum interval between scene updates while time is running, which limits the rendering cost. */
const SCENE_MILLIS = 120
/** The maximum real time to catch up on, after a suspended tab or a slow simulation. */
const MAX_CATCH_UP_MILLIS = 250
const KEEP_STATE_MILLIS = 1000
/** With the name of a session, it names the part that opens the session with its last state. */
const STORED_STATE = 'state '

let session: Session | undefined
/** The workspace's initial world. */
let initialWorld: World | undefined
let sent: SentState = initialSentState(0)
let isSuspended = false
/** The real times of the last catch-up, the last frame and the last scene update. */
let lastCatchUp = 0
let lastFrame = 0
let lastScene = 0
let shownProgress = ''
let addNotes: NoteAdder | undefined
let helpSettings: HelpSettings = {}
let failure: { readonly error: unknown } | undefined
let keepStateTimer: ReturnType<typeof setTimeout> | undefined

const page = pageEvents<ClusterEvents>()

function sendFrame(includeScene = true): void {
  if (!session) return
  const [frame, after] = frameOf(session, sent, includeScene)
  const shown = addNotes?.(frame, session) ?? frame
  sent = after
  lastFrame = performance.now()
  shownProgress = progressOf(session)
  if (frame.scene) lastScene = lastFrame
  session = { ...session, stepped: undefined }
  page.frame(shown)
}

function startSession(next: Session, beginning: World): void {
  session = { ...next, helpSettings }
  initialWorld = beginning
  sent = initialSentState(beginning.server.store.revision)
  lastCatchUp = performance.now()
  sendFrame()
}

/** Lets commands fetch URLs from now on, also after a rewind to a state that was replayed offline. */
function online(now: Session): Session {
  const { history } = now
  return history.world.isOnline ? now : { ...now, history: { ...history, world: withInternet(history.world) } }
}

function begin({ preset, seed, manifests, observation }: ClusterOrigin): void {
  const world = observation ? dumps().worldForTerminal(observation) : initialWorldOf(preset, seed, manifests)
  if (world) startSession(beginSession(preset, seed, withInternet(world)), world)
  else page.refused('no-such-cluster')
}

/** Opens a shared or saved session. If that fails, starts from the fallback and reports why. */
function open(text: string, fallback: ClusterOrigin, storedAs: string | undefined): void {
  const stored =
    storedAs === undefined ? undefined : lazyPart<{ readonly open?: SessionOpener }>(STORED_STATE + storedAs)()
  const shared = readShared(text)
  const world = typeof shared === 'string' ? undefined : initialWorldFor(shared, fallback.manifests)
  // The replay is offline: it gets only the responses that the record contains.
  const history =
    typeof shared === 'string'
      ? shared
      : world && (stored?.open?.(shared, world) ?? openShared(shared, world, isValidFact))
  if (typeof history === 'object' && world) {
    startSession(online(newSession(history)), world)
    if (!hasWholePast(history)) page.resumed()
    return
  }
  begin(fallback)
  page.refused(typeof history === 'string' ? history : 'no-such-cluster')
}

type Transition = {
  [K in WorkerCommand['type']]?: (session: Session, command: Extract<WorkerCommand, { type: K }>) => Session
}

const TRANSITIONS: Transition = {
  enter: (now, { lines, terminal }) => enter(now, lines, terminal),
  press: (now, command) => press(now, command.press, command.terminal),
  save: (now, { path, text, isTyped }) =>
    (isTyped ? saveTyped : applyAction)(now, {
      type: 'file/saved',
      terminal: terminalOfFile(now.history.world, path),
      path: pathOf(path),
      text,
    }),
  inject: (now, { fact }) => applyAction(now, fact),
  setSpeed: (now, { speed }) => setSpeed(now, speed),
  step: stepOnce,
  finishInput,
  settle: runUntilIdle,
  wait: (now, { millis }) => fastForward(now, millis),
  seek: (now, { at }) => seek(now, at),
  branch,
  undo: undoLastChange,
  redo,
}

function setSuspended(pausing: boolean): void {
  isSuspended = pausing
  lastCatchUp = performance.now()
}

function setHelp(settings: HelpSettings): void {
  helpSettings = settings
  if (session) session = { ...session, helpSettings }
}

/** The page has the change only once the frame is sent, which is when the promise resolves. */
function changeSession(transition: (now: Session) => Session): Promise<void> | undefined {
  if (!session) return undefined
  session = online(transition(session))
  // Guarded separately, so that the action is not repeated if rendering needs a module that is not loaded.
  return guarded(sendFrame)
}

function applyTransition(command: WorkerCommand): Promise<void> | undefined {
  const transition = TRANSITIONS[command.type] as (now: Session, command: WorkerCommand) => Session
  return changeSession((now) => transition(now, command))
}

/** No command waits for the notes, and the cluster works without them. A link to an exercise or a drill gets none. */
function loadNotes({ preset, world }: History): void {
  if (isScene(preset) || isDrill(preset) || isProject(preset)) return
  import('./playground-notes.ts').then(({ noteAdder }) => {
    addNotes = noteAdder(world)
  }, console.warn)
}

/** Saving a world takes a while, so it waits for a pause between the user's actions. If it fails, the session goes on. */
function keepStateSoon(storedAs: string, all: readonly string[]): void {
  clearTimeout(keepStateTimer)
  const keep = async (): Promise<void> => {
    const { keepLastState } = await import('./stored-states.ts')
    await withParts(() => session && keepLastState(storedAs, historyToKeep(session), all), load)
  }
  keepStateTimer = setTimeout(() => keep().catch(console.warn), KEEP_STATE_MILLIS)
}

/** Without its last state, as when the browser blocks storage, a session is replayed. */
async function loadStoredState(part: string): Promise<void> {
  const opener = await import('./stored-states.ts')
    .then(({ openerFor }) => openerFor(part.slice(STORED_STATE.length)))
    .catch(console.warn)
  registerPart(part, { open: opener })
}

function handleCommand(command: WorkerCommand): Promise<void> | undefined {
  // Loaded first, because a replay would otherwise run twice.
  if (helpSettings.language && command.type === 'open') chineseOutput()
  if ('origin' in command && command.origin.exercise) registerExercise(command.origin.preset, command.origin.exercise)
  if (command.type === 'start') begin(command.origin)
  else if (command.type === 'open') open(command.text, command.origin, command.storedAs)
  else if (command.type === 'keepState') keepStateSoon(command.storedAs, command.all)
  else if (command.type === 'suspend') setSuspended(command.isSuspended)
  else if (command.type === 'setHelp') setHelp(command.settings)
  else return applyTransition(command)
  if ('origin' in command && command.origin.hasNotes && session) loadNotes(session.history)
  return undefined
}

/** The response is recorded in the history, so that a share link replays without network access. */
async function recordFetchedPage(url: string): Promise<void> {
  const response = await fetchIfAllowed(url, page.fetchRequested)
  if (session) session = applyAction(session, { type: 'url/fetched', url, response })
}

/** A failure to fetch descriptions is tolerated. A failure to load code is not. */
async function load(part: string): Promise<void> {
  const url = urlToFetch(part)
  if (url !== undefined) await recordFetchedPage(url)
  else if (part.startsWith(STORED_STATE)) await loadStoredState(part)
  else if (isScene(part)) await fetchExercise(part)
  else if (part !== DESCRIPTIONS) await loadPart(part)
  else if (!(await fetchDescriptions())) page.refused('no-texts')
}

/** The page keeps the user's actions, and offers recovery. */
function halt(error: unknown): void {
  failure ??= { error }
  session = undefined
  page.halted(failure.error)
}

function unlessHalted<Result>(work: () => Result): Result {
  if (failure) throw failure.error
  return work()
}

/** Runs work that changes the session, so that its failure halts the cluster. */
const guarded = async (work: () => unknown): Promise<void> =>
  void (await withParts(() => unlessHalted(work), load, halt))

/** For work that no call waits for. `halt` reports its failure. */
const guardInBackground = (work: () => void): void => void guarded(work).catch(() => undefined)

/** Advances the world to match real time, for at most one slice. */
function followClock(now: Session, realNow: number): Session {
  const end = performance.now() + SLICE_MILLIS
  const shouldYield = () => performance.now() >= end
  if (now.catchUp) return now.catchUp.advance(now, shouldYield)
  if (now.settling) return advanceUntilIdle(now, shouldYield)
  if (now.speed === 0 || now.viewedTime !== undefined) return now
  const lag = Math.min(realNow - lastCatchUp, MAX_CATCH_UP_MILLIS)
  return advance(now, clockTarget(now, lag), shouldYield)
}

function runSlice(): void {
  const realNow = performance.now()
  if (session && !isSuspended) {
    const before = session
    session = followClock(session, realNow)
    const passed = session.history.world.now - before.history.world.now
    const waits = passed === 0 && session.speed > 0 && !session.settling
    if (!waits || realNow - lastCatchUp > MAX_CATCH_UP_MILLIS) lastCatchUp = realNow
    // A paused cluster sends no further frames, so the end of a fast run must not be skipped.
    if ((before.settling && !session.settling) || (before.catchUp && !session.catchUp)) sendFrame()
    else if (session !== before && realNow - lastFrame >= FRAME_MILLIS && progressOf(session) !== shownProgress)
      sendFrame(realNow - lastScene >= SCENE_MILLIS)
  }
  setTimeout(() => guardInBackground(runSlice), session?.settling || session?.catchUp ? 0 : 16)
}

export async function command(received: WorkerCommand): Promise<void> {
  if (received.type === 'enter') forgetDenials()
  // Other commands wait while the user is being asked, so the answer must not queue behind them.
  if (received.type === 'fetch-answer') answerFetchRequest(received.answer)
  else await guarded(() => handleCommand(received))
}

type Queries = Readonly<Record<string, (cluster: Cluster, ...args: readonly unknown[]) => unknown>>

/** Calls a function of a module of queries, which is a part. */
export const query = (part: string, name: string, args: readonly unknown[]): Promise<unknown> =>
  withParts(() => {
    if (!session) throw failure?.error ?? stopped()
    return lazyPart<Queries>(part)()[name]!({ ...session, initial: initialWorld!, change: changeSession }, ...args)
  }, load)

export function startClock(): void {
  registerPart('session', sessionQueries)
  guardInBackground(runSlice)
}
