/**
 * The page's connection to the engine worker. It starts the worker, sends it commands, and holds the UI state that
 * components subscribe to. The user's actions are saved in sessionStorage, so they survive a reload or an engine crash.
 */
import type { Shared } from '../../../engine/cluster/history.ts'
import type { Answers, Beginning, Frame, News, Order, Piece, Question, Refusal } from '../worker/messages.ts'
import type { Scene } from '../worker/scene.ts'
import { keep, keptText } from './storage.ts'

export interface Selection {
  readonly resource: string
  readonly key: string
}

/** The UI state that the page's islands share. */
export interface Shown {
  readonly frame: Frame | undefined
  readonly scene: Scene | undefined
  readonly selected: Selection | undefined
  /** The error message, if the engine crashed. */
  readonly crashed: string | undefined
  /** The number of user actions so far. */
  readonly deeds: number
  /** A message to show to the user. */
  readonly notice: string | undefined
  /** Why a share link or the saved session could not be loaded. */
  readonly refused: Refusal | undefined
  /** The session was restored from storage. */
  readonly restored: boolean
  readonly opening: boolean
  /** `pane` is the only pane on a narrow screen. `upper` is the one above the terminal on a wide screen. */
  readonly pane: Pane
  readonly upper: Pane
  /** Whether system objects are shown. */
  readonly system: boolean
}

export interface Stage {
  readonly name: string
  readonly beginning: Beginning
}

type Listener = () => void
type PrintListener = (pieces: readonly Piece[], anew: boolean) => void

export const NOTHING_SHOWN: Shown = {
  frame: undefined,
  scene: undefined,
  selected: undefined,
  crashed: undefined,
  deeds: 0,
  notice: undefined,
  refused: undefined,
  restored: false,
  opening: true,
  pane: 'lesson',
  upper: 'map',
  system: false,
}

let shown: Shown = NOTHING_SHOWN
let worker: Worker | undefined
let stage: Stage | undefined
let nextId = 1
let done: Shared | undefined
const listeners = new Set<Listener>()
const printListeners = new Set<PrintListener>()
const commandListeners = new Set<(command: string) => void>()
const questions = new Map<number, { readonly settle: (answer: never) => void; readonly fail: (says: string) => void }>()

export const current = (): Shown => shown

function show(change: Partial<Shown>): void {
  shown = { ...shown, ...change }
  for (const listener of listeners) listener()
}

export function subscribe(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** The output so far, for a terminal that mounts later. */
let printed: readonly Piece[] = []

function print(pieces: readonly Piece[], anew: boolean): void {
  printed = anew ? pieces : [...printed, ...pieces]
  for (const listener of printListeners) listener(pieces, anew)
}

export function onPrinted(listener: PrintListener): () => void {
  printListeners.add(listener)
  listener(printed, true)
  return () => printListeners.delete(listener)
}

/** Subscribes to commands that the page suggests for the prompt. */
export function onProposed(listener: (command: string) => void): () => void {
  commandListeners.add(listener)
  return () => commandListeners.delete(listener)
}

export function propose(command: string): void {
  for (const listener of commandListeners) listener(command)
  showPane('terminal')
}

/** A narrow screen shows one pane at a time. */
export type Pane = 'lesson' | 'terminal' | 'map' | 'table' | 'files' | 'log' | 'laws' | 'members'

export const showPane = (pane: Pane): void => show({ pane, upper: UPPER.has(pane) ? pane : shown.upper })

const UPPER: ReadonlySet<Pane> = new Set(['map', 'table', 'files', 'log', 'laws', 'members'])

export const sessionName = (name: string): string => `session.${name}`

function onFrame(frame: Frame): void {
  if (frame.shared && stage) {
    done = frame.shared
    keep('sessionStorage', sessionName(stage.name), frame.shared.deeds.length > 0 ? frame.shared : undefined)
  }
  if (frame.printed) print(frame.printed.pieces, frame.printed.anew)
  show({
    frame,
    opening: false,
    ...(frame.scene && { scene: frame.scene }),
    ...(frame.shared && { deeds: frame.shared.deeds.length }),
  })
}

/** Resolves or rejects a pending request. */
function onAnswer(
  id: number,
  answer: (question: { settle: (answer: never) => void; fail: (says: string) => void }) => void,
): void {
  const question = questions.get(id)
  questions.delete(id)
  if (question) answer(question)
}

function onNews(news: News): void {
  if (news.news === 'frame') onFrame(news.frame)
  else if (news.news === 'answer') onAnswer(news.id, ({ settle }) => settle(news.answer as never))
  else if (news.news === 'refused') show({ refused: news.why, restored: false, opening: false })
  else if (news.id !== undefined) onAnswer(news.id, ({ fail }) => fail(news.says))
  else show({ crashed: news.says, opening: false })
}

function startWorker(): Worker {
  const started = new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module' })
  started.addEventListener('message', ({ data }: MessageEvent<News>) => onNews(data))
  started.addEventListener('error', (event) =>
    show({ crashed: event.message || 'The engine could not be loaded.', opening: false }),
  )
  return started
}

export function order(what: Order): void {
  worker?.postMessage(what)
}

export function ask<K extends Question['asks']>(question: Extract<Question, { asks: K }>): Promise<Answers[K]> {
  const id = nextId++
  return new Promise((settle, fail) => {
    questions.set(id, { settle: settle as (answer: never) => void, fail: (says) => fail(new Error(says)) })
    order({ order: 'ask', id, question })
  })
}

function restart(first: Order): void {
  worker?.terminate()
  questions.clear()
  worker = startWorker()
  print([], true)
  order(first)
}

/** Opens a stage from a share link, the saved session, or its preset, in that order. */
export function openStage(opened: Stage, linked: string | undefined): void {
  stage = opened
  const before = keptText('sessionStorage', sessionName(opened.name))
  const text = linked ?? before
  const { beginning } = opened
  show({ ...NOTHING_SHOWN, pane: shown.pane, restored: linked === undefined && before !== undefined })
  restart(text === undefined ? { order: 'begin', beginning } : { order: 'open', text, beginning })
}

/** Saves the session and terminates the worker. */
export function closeStage(): void {
  keepTime()
  worker?.terminate()
  worker = stage = done = undefined
  show({ ...NOTHING_SHOWN, pane: shown.pane })
}

/** Discards the session and restarts the cluster. */
export function startOver(beginning = stage?.beginning): void {
  if (!stage || !beginning) return
  stage = { ...stage, beginning }
  keep('sessionStorage', sessionName(stage.name), undefined)
  show({ ...NOTHING_SHOWN, pane: shown.pane })
  restart({ order: 'begin', beginning })
}

/** After a crash, replays all actions except the last. */
export function reopenWithoutLast(): void {
  const deeds = done?.deeds.slice(0, -1) ?? []
  if (!stage || !done || deeds.length === 0) {
    startOver()
    return
  }
  const text = JSON.stringify({ ...done, deeds, until: deeds.at(-1)!.at })
  show({ ...NOTHING_SHOWN, pane: shown.pane })
  restart({ order: 'open', text, beginning: stage.beginning })
}

export const showSystem = (system: boolean): void => show({ system })

export const select = (selected: Selection | undefined): void => show({ selected })

export const dismissNotice = (): void => show({ notice: undefined, refused: undefined, restored: false })

export const notify = (notice: string): void => show({ notice })

/** The command history, oldest first. */
export const typedBefore = (): readonly string[] =>
  (done?.deeds ?? []).flatMap(({ fact }) =>
    fact.type === 'line/entered' && fact.line.trim() !== '' ? [fact.line] : [],
  )

/** Saves the simulated time when the tab is hidden, because browsers give no reliable event on close. */
function keepTime(): void {
  if (!stage || !done || done.deeds.length === 0 || !shown.frame) return
  keep('sessionStorage', sessionName(stage.name), { ...done, until: shown.frame.ends })
}

if (typeof document !== 'undefined')
  document.addEventListener('visibilitychange', () => {
    order({ order: 'rest', resting: document.hidden })
    if (document.hidden) keepTime()
  })
