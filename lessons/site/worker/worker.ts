/**
 * The engine's web worker. It advances the simulation in slices of a few milliseconds, so that commands from the page
 * are handled promptly, and sends frames to the page.
 */
import { openShared, readShared, sharedFrom } from '../../../engine/cluster/history.ts'
import { hashWorld } from '../../../engine/cluster/save.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { asked, beginningOf } from './beginnings.ts'
import { frameOf, nothingSent, type Sent } from './frames.ts'
import { fileIn, filesIn, pathOf } from './home.ts'
import { addressIn, fetchPage } from './internet.ts'
import { fetchTexts, TEXTS } from './late-texts.ts'
import type { Answers, Beginning, News, Order, Question } from './messages.ts'
import { loadPart, withParts } from './parts.ts'
import {
  beginSession,
  branch,
  enter,
  happen,
  look,
  newSession,
  pass,
  passUntilQuiet,
  press,
  redo,
  type Session,
  setPace,
  settleDown,
  stepOnce,
  TERMINAL,
  undo,
} from './session.ts'

const SLICE_MILLIS = 8
const FRAME_MILLIS = 40
/** The minimum interval between scene updates while time is running, which limits the rendering cost. */
const PICTURE_MILLIS = 120
/** The maximum real time to catch up on, after a suspended tab or a slow simulation. */
const MOST_BEHIND_MILLIS = 250

let session: Session | undefined
/** The stage's initial world. */
let began: World | undefined
let sent: Sent = nothingSent(0)
let resting = false
/** The real times of the last catch-up, the last frame and the last scene update. */
let caughtUp = 0
let framed = 0
let pictured = 0

const tell = (news: News): void => postMessage(news)

function sendFrame(drawing = true): void {
  if (!session) return
  const [frame, after] = frameOf(session, sent, drawing)
  sent = after
  framed = performance.now()
  if (frame.scene) pictured = framed
  session = { ...session, stepped: undefined }
  tell({ news: 'frame', frame })
}

function adopt(next: Session, beginning: World): void {
  session = next
  began = beginning
  sent = nothingSent(beginning.server.store.revision)
  caughtUp = performance.now()
  sendFrame()
}

function begin({ preset, seed }: Beginning): void {
  const world = beginningOf(preset, seed)
  if (world) adopt(beginSession(preset, seed, world), world)
  else tell({ news: 'refused', why: 'no-such-cluster' })
}

/** Opens a shared or saved session. If that fails, starts from the fallback and reports why. */
function open(text: string, otherwise: Beginning): void {
  const shared = readShared(text)
  const world = typeof shared === 'string' ? undefined : beginningOf(shared.preset, shared.seed)
  if (typeof shared !== 'string' && world) {
    adopt(newSession(openShared(shared, world)), world)
    return
  }
  begin(otherwise)
  tell({ news: 'refused', why: typeof shared === 'string' ? shared : 'no-such-cluster' })
}

type Transition = { [K in Order['order']]?: (session: Session, order: Extract<Order, { order: K }>) => Session }

const TRANSITIONS: Transition = {
  enter: (now, { lines }) => enter(now, lines),
  press: (now, order) => press(now, order.press),
  save: (now, { path, text }) => happen(now, { type: 'file/saved', terminal: TERMINAL, path: pathOf(path), text }),
  happen: (now, { fact }) => happen(now, fact),
  pace: (now, { speed }) => setPace(now, speed),
  step: stepOnce,
  settle: settleDown,
  look: (now, { at }) => look(now, at),
  branch,
  undo,
  redo,
}

const ANSWERS: { [K in Question['asks']]: (now: Session, question: Extract<Question, { asks: K }>) => Answers[K] } = {
  completion: (now, { line }) => asked().complete(now.history.world, line),
  inspection: ({ seen }, { resource, key, as }) => asked().inspect(seen, resource, key, as),
  link: ({ history }) => sharedFrom(history),
  hash: ({ history }) => hashWorld(history.world),
  files: ({ seen }) => filesIn(seen),
  file: ({ seen }, { path }) => fileIn(seen, path),
  problems: (_now, { text }) => asked().problemsOf(text),
  laws: ({ seen }) => asked().lawsOf(seen),
  grade: ({ history }, { exercise }) => asked().gradeExercise(exercise, began!, history.world),
}

function answer(now: Session, id: number, question: Question): void {
  const find = ANSWERS[question.asks] as (now: Session, question: Question) => Answers[keyof Answers]
  tell({ news: 'answer', id, answer: find(now, question) })
}

function rest(pausing: boolean): void {
  resting = pausing
  caughtUp = performance.now()
}

function change(order: Order): void {
  const transition = TRANSITIONS[order.order] as ((now: Session, order: Order) => Session) | undefined
  if (!session || !transition) return
  session = transition(session, order)
  // Guarded separately, so that the action is not repeated if rendering needs a module that is not loaded.
  guarded(sendFrame)
}

function follow(order: Order): void {
  if (order.order === 'begin') begin(order.beginning)
  else if (order.order === 'open') open(order.text, order.beginning)
  else if (order.order === 'rest') rest(order.resting)
  else if (order.order !== 'ask') change(order)
  else if (session) answer(session, order.id, order.question)
}

/** The response is recorded in the history, so that a share link replays without network access. */
async function bringPage(address: string): Promise<void> {
  const page = await fetchPage(address)
  if (session) session = happen(session, { type: 'page/fetched', address, page })
}

/** A failure to fetch descriptions is tolerated. A failure to load code is not. */
async function load(part: string): Promise<void> {
  const address = addressIn(part)
  if (address !== undefined) await bringPage(address)
  else if (part !== TEXTS) await loadPart(part)
  else if (!(await fetchTexts())) tell({ news: 'refused', why: 'no-texts' })
}

/** Reports errors to the page, which keeps the user's actions and offers recovery. */
function guarded(work: () => void, id?: number): void {
  withParts(work, load, (problem) => {
    tell({
      news: 'crashed',
      says: problem instanceof Error ? problem.message : String(problem),
      ...(id !== undefined && { id }),
    })
    if (id === undefined) session = undefined
  })
}

addEventListener('message', ({ data }: MessageEvent<Order>) => {
  guarded(() => follow(data), data.order === 'ask' ? data.id : undefined)
})

/** Advances the world to match real time, for at most one slice. */
function catchUp(now: Session, real: number): Session {
  const end = performance.now() + SLICE_MILLIS
  const over = () => performance.now() >= end
  if (now.settling) return passUntilQuiet(now, over)
  if (now.speed === 0 || now.looking !== undefined) return now
  const behind = Math.min(real - caughtUp, MOST_BEHIND_MILLIS)
  const target = Math.floor(now.history.world.now + behind * now.speed)
  return pass(now, target, over)
}

function slice(): void {
  const real = performance.now()
  if (session && !resting) {
    const before = session
    session = catchUp(session, real)
    const passed = session.history.world.now - before.history.world.now
    const waits = passed === 0 && session.speed > 0 && !session.settling
    if (!waits || real - caughtUp > MOST_BEHIND_MILLIS) caughtUp = real
    if (session !== before && real - framed >= FRAME_MILLIS) sendFrame(real - pictured >= PICTURE_MILLIS)
  }
  setTimeout(() => guarded(slice), session?.settling ? 0 : 16)
}

guarded(slice)

// Preloads the modules that the first command needs, without delaying the first frame.
for (const part of ['person', 'asked']) loadPart(part).catch(() => undefined)
