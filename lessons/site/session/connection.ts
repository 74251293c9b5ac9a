/**
 * The page's connection to the web worker that simulates the cluster: it sends commands, receives frames (state updates), holds the UI
 * state and saves the user's actions.
 */

import type { ReplayRecording } from '#engine/cluster/history.ts'
import { isScene } from '#exercises/scene-names.ts'
import type { PictureName } from '../features/pictures/names.ts'
import type { PictureOptions } from '../features/pictures/picture.ts'
import type { CatchUpRequest } from '../features/steps/model.ts'
import type { Language } from '../platform/language.ts'
import { storedNames, watchOtherTabs } from '../platform/storage.ts'
import { createWorker } from '../platform/worker-client.ts'
import type { Scene } from '../ui/cluster/scene.ts'
import { STRINGS } from '../ui/strings.ts'
import type { LessonFile } from './lesson-files.ts'
import type {
  Frame,
  LoadError,
  OutputChunk,
  Query,
  QueryResults,
  ScoredSession,
  StageOrigin,
  TerminalName,
  WhyQuestion,
  WorkerCommand,
  WorkerMessage,
} from './messages.ts'
import { openSlot, type SessionSlot, sessionName } from './saved-session.ts'
import type { FetchAnswer } from './worker/internet.ts'

export interface Selection {
  readonly resource: string
  readonly key: string
}

/** The UI state that the page's islands share. */
export interface UiState {
  readonly frame: Frame | undefined
  readonly scene: Scene | undefined
  readonly selected: Selection | undefined
  /** The error message, if the engine crashed. */
  readonly crashed: string | undefined
  /** The number of user actions so far. */
  readonly actionCount: number
  /** Counts the changes of the actions. Unlike `actionCount`, it also grows while the user types in the editor. */
  readonly sessionChanges: number
  /** The files and folders that the user has dropped or chosen, until the notice about them is closed. */
  readonly droppedFiles: readonly (FileSystemEntry | File)[] | undefined
  /** The URL that a command wants to fetch, while the user has not answered. */
  readonly requestedUrl: string | undefined
  /** A message to show to the user. */
  readonly notice: string | undefined
  /** The lesson's files that a pasted or typed command needs. */
  readonly fileOffer: { readonly command: string; readonly files: readonly LessonFile[] } | undefined
  /** Why a share link or the saved session could not be loaded. */
  readonly loadError: LoadError | undefined
  /** The session was restored from storage. */
  readonly restored: boolean
  /** It was opened from its last state, so its earlier actions cannot be undone. */
  readonly isResumed: boolean
  /** The session began with an earlier version of the page's initial cluster, and the notice has not been dismissed. */
  readonly isOutdated: boolean
  /** A different session is saved for this page, so this one is saved only for the lifetime of the tab. */
  readonly hasConflict: boolean
  /** The session was opened from a share link. The URL does not tell, because sharing also puts a link there. */
  readonly isFromLink: boolean
  /** The preset of the running cluster. */
  readonly preset: string | undefined
  readonly opening: boolean
  /** `pane` is the only pane on a narrow screen. `upper` is the one above the terminal on a wide screen. */
  readonly pane: Pane
  readonly upper: Pane
  /** Whether only the tabs of the upper pane show. Until the reader or a command chooses, the page decides. */
  readonly isFolded?: boolean | undefined
  /** The file that the editor shows until the user selects another. */
  readonly mainFile?: string
  /** The question of the open "Why?" panel. */
  readonly whyQuestion: WhyQuestion | undefined
  /** Whether system objects are shown. */
  readonly system: boolean
  /** The picture in the Pictures tab. Without options, it uses those of the lesson's first inline picture. */
  readonly picture?: { readonly name: PictureName; readonly options?: PictureOptions }
  /** The address that the Browser tab was last asked to open. Asking again makes a new object. */
  readonly browsed: { readonly url: string } | undefined
}

export interface Stage {
  readonly name: string
  readonly origin: StageOrigin
}

type Listener = () => void
type CommandListener = (command: string, shouldRun: boolean) => void
type PrintListener = (pieces: readonly OutputChunk[], shouldClear: boolean) => void
type HelpListener = (command: 'hint' | 'why', terminal: TerminalName) => void

/** How the terminal's `why` and `hint` behave on this page. */
interface PageHelp {
  readonly language: Language
  readonly isWithheld: boolean
  /** The page answers `hint`. */
  readonly hasHints: boolean
  readonly showsShop?: boolean
}

export const INITIAL_STATE: UiState = {
  frame: undefined,
  scene: undefined,
  selected: undefined,
  crashed: undefined,
  actionCount: 0,
  sessionChanges: 0,
  droppedFiles: undefined,
  requestedUrl: undefined,
  notice: undefined,
  fileOffer: undefined,
  loadError: undefined,
  restored: false,
  isResumed: false,
  isOutdated: false,
  hasConflict: false,
  isFromLink: false,
  preset: undefined,
  opening: true,
  pane: 'lesson',
  upper: 'map',
  whyQuestion: undefined,
  browsed: undefined,
  system: false,
}

let state: UiState = INITIAL_STATE
let worker: Worker | undefined
let stage: Stage | undefined
let nextId = 1
/** The user's last input was a redo. */
let isRedoing = false
/** The last frame that showed the present. */
let presentFrame: Frame | undefined
let savedSession: ReplayRecording | undefined
let slot: SessionSlot | undefined
let stopWatchingTabs: (() => void) | undefined
let pageHelp: PageHelp = { language: 'en', isWithheld: false, hasHints: false }
const helpListeners = new Set<HelpListener>()
const listeners = new Set<Listener>()
const printListeners = { main: new Set<PrintListener>(), second: new Set<PrintListener>() }
const stageListeners = new Set<Listener>()
const commandListeners = new Set<CommandListener>()
const pendingRequests = new Map<
  number,
  { readonly settle: (answer: never) => void; readonly fail: (errorMessage: string) => void }
>()

export const getState = (): UiState => state

/** What stays when another cluster opens. */
const chosenPanes = (): Partial<UiState> => ({ pane: state.pane, isFolded: state.isFolded })

function setState(change: Partial<UiState>): void {
  state = { ...state, ...change }
  for (const listener of listeners) listener()
}

export function subscribe(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Resolves when the cluster has loaded or failed to load. */
export const whenOpened = (): Promise<void> =>
  new Promise((resolve) => {
    const check = () => {
      if (state.opening) return
      stop()
      resolve()
    }
    const stop = subscribe(check)
    check()
  })

/** The output so far, for a terminal that mounts later. */
const printed: Record<TerminalName, readonly OutputChunk[]> = { main: [], second: [] }

function print(terminal: TerminalName, pieces: readonly OutputChunk[], shouldClear: boolean): void {
  printed[terminal] = shouldClear ? pieces : [...printed[terminal], ...pieces]
  for (const listener of printListeners[terminal]) listener(pieces, shouldClear)
}

export function onPrinted(terminal: TerminalName, listener: PrintListener): () => void {
  printListeners[terminal].add(listener)
  listener(printed[terminal], true)
  return () => printListeners[terminal].delete(listener)
}

/** Prints a line of the page's own. It is not part of the session, and cannot control the terminal. */
export const printNote = (terminal: TerminalName, text: string): void =>
  print(terminal, [{ stream: 'note', text: `${text.trim().replace(/\p{Cc}/gu, ' ')}\n` }], false)

function sendHelpSettings(): void {
  const { language, isWithheld, hasHints, showsShop } = pageHelp
  const help = isWithheld ? 'withheld' : hasHints ? 'hints' : undefined
  sendCommand({
    type: 'setHelp',
    settings: {
      ...(language !== 'en' && { language }),
      ...(help && { help }),
      ...(showsShop && { showsShop }),
      hostsSearches: true,
    },
  })
}

export function changeHelpSettings(change: Partial<PageHelp>): void {
  pageHelp = { ...pageHelp, ...change }
  sendHelpSettings()
}

/** Subscribes to the user's new uses of `why` and `hint`. */
export function onHelpUsed(listener: HelpListener): () => void {
  helpListeners.add(listener)
  return () => helpListeners.delete(listener)
}

/**
 * Uses that a restored session brings back are not new, nor are the hints of a redo. A `why` may first finish after a redo,
 * and is counted only once for each cause anyway. A use that ends while the past is viewed is reported on the return.
 */
function reportHelpUses(previous: Frame | undefined, after: Frame): void {
  const before = previous && presentFrame
  presentFrame = after.isViewingPast ? before : after
  if (!before || after.isViewingPast) return
  const commands = isRedoing ? (['why'] as const) : (['why', 'hint'] as const)
  const terminals = [
    ['main', before, after],
    ['second', before.second, after.second],
  ] as const
  for (const [terminal, { helpCounts: earlier }, { helpCounts: later }] of terminals)
    for (const command of commands)
      for (let use = earlier?.[command] ?? 0; use < (later?.[command] ?? 0); use++)
        for (const listener of helpListeners) listener(command, terminal)
}

/** Subscribes to commands that the page suggests for the prompt. */
export function onCommandSuggested(listener: CommandListener): () => void {
  commandListeners.add(listener)
  return () => commandListeners.delete(listener)
}

/** Puts a command at the prompt of the active terminal. */
export function suggestCommand(command: string, { shouldRun = false } = {}): void {
  for (const listener of commandListeners) listener(command, shouldRun)
  showPane('terminal')
}

/** A narrow screen shows one pane at a time. */
export type Pane =
  | 'lesson'
  | 'terminal'
  | 'map'
  | 'table'
  | 'files'
  | 'log'
  | 'invariants'
  | 'members'
  | 'pictures'
  | 'browser'

/** Subscribes to actions whose result appears on the stage, which a lesson may have closed. */
export const onStageWanted = (listener: Listener): void => void stageListeners.add(listener)

export function wantStage(): void {
  for (const listener of stageListeners) listener()
}

export function showPane(pane: Pane): void {
  setState(UPPER_PANES.has(pane) ? { pane, upper: pane, isFolded: false } : { pane })
  if (pane !== 'lesson') wantStage()
}

export const foldUpperPane = (isFolded: boolean | undefined): void => setState({ isFolded })

/** Selects the pane above the terminal. A narrow screen stays on its current pane. */
export const showUpperPane = (upper: Pane): void => setState({ upper })

const UPPER_PANES: ReadonlySet<Pane> = new Set([
  'map',
  'table',
  'files',
  'log',
  'invariants',
  'members',
  'pictures',
  'browser',
])

/** The cluster has started before the reader needs it. Its clock stands still, and it follows the saved session. */
let isOnStandby = false

const isTabHidden = (): boolean => typeof document !== 'undefined' && document.hidden

const sendSuspension = (): void => sendCommand({ type: 'suspend', isSuspended: isOnStandby || isTabHidden() })

export function setStandby(shouldStandBy: boolean): void {
  if (isOnStandby === shouldStandBy) return
  isOnStandby = shouldStandBy
  sendSuspension()
}

function checkConflict(): void {
  const hasConflict = slot?.hasConflict() ?? false
  if (hasConflict && isOnStandby && !isTabHidden()) loadSavedSession()
  else setState({ hasConflict })
}

/** In a conflict, the stored state belongs to the other version of the session. */
function keepLastState(): void {
  if (stage && !slot?.hasConflict())
    sendCommand({ type: 'keepState', storedAs: sessionName(stage.name), all: storedNames() })
}

/** The number of actions in the share link from which the session was opened. */
let linkedActions: number | undefined

function saveSession(session: ReplayRecording): void {
  slot?.save(session)
  if (state.preset === undefined) linkedActions = state.isFromLink ? session.actions.length : undefined
  // A link is always replayed. Its cluster replaces the stored state only once the learner works in it.
  if (session.actions.length !== linkedActions) keepLastState()
}

function onFrame(frame: Frame): void {
  if (frame.shared && stage) {
    savedSession = frame.shared
    // A fresh cluster may stand in for a saved session that could not be opened, which is kept until the user acts.
    if (state.preset !== undefined || frame.shared.actions.length > 0) saveSession(frame.shared)
    checkConflict()
    const { preset } = stage.origin
    if (state.preset === undefined) setState({ isOutdated: isScene(preset) && frame.shared.preset !== preset })
  }
  if (frame.printed) print('main', frame.printed.pieces, frame.printed.replacesOutput)
  if (frame.second.printed) print('second', frame.second.printed.pieces, frame.second.printed.replacesOutput)
  reportHelpUses(state.frame, frame)
  setState({
    frame,
    opening: false,
    ...(frame.scene && { scene: frame.scene }),
    ...(frame.shared && {
      actionCount: frame.shared.actions.length,
      preset: frame.shared.preset,
      sessionChanges: state.sessionChanges + 1,
    }),
  })
}

/** Resolves or rejects a pending request. */
function settleRequest(
  id: number,
  answer: (request: { settle: (answer: never) => void; fail: (errorMessage: string) => void }) => void,
): void {
  const request = pendingRequests.get(id)
  pendingRequests.delete(id)
  if (request) answer(request)
}

function onScored(scored: ScoredSession): void {
  const name = stage?.name ?? ''
  // If the module cannot be loaded, the running session is still saved and exported.
  import('./best-session.ts').then(({ keepIfBest }) => keepIfBest(name, scored), reportError)
}

function handleWorkerMessage(message: WorkerMessage): void {
  if (message.type === 'frame') onFrame(message.frame)
  else if (message.type === 'answer')
    settleRequest(message.id, ({ settle: resolve }) => resolve(message.result as never))
  else if (message.type === 'scored') onScored(message)
  else if (message.type === 'fetch-request') setState({ requestedUrl: message.url })
  else if (message.type === 'resumed') setState({ isResumed: true })
  else if (message.type === 'refused') setState({ loadError: message.reason, restored: false, opening: false })
  else if (message.id !== undefined) settleRequest(message.id, ({ fail: reject }) => reject(message.message))
  else setState({ crashed: message.message, opening: false })
}

function startWorker(): Worker {
  const started = createWorker()
  started.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => handleWorkerMessage(data))
  started.addEventListener('error', (event) =>
    setState({ crashed: event.message || 'The engine could not be loaded.', opening: false }),
  )
  return started
}

export function answerFetchRequest(answer: FetchAnswer): void {
  setState({ requestedUrl: undefined })
  sendCommand({ type: 'fetch-answer', answer })
}

const lineListeners = new Set<(lines: readonly string[]) => void>()

/** Subscribes to the user's lines, just before they go to the worker. */
export function beforeLinesEntered(listener: (lines: readonly string[]) => void): () => void {
  lineListeners.add(listener)
  return () => lineListeners.delete(listener)
}

export function catchUpTo(request: CatchUpRequest): void {
  if (!stage) return
  // The unsaved text of `vi` or `kubectl edit` is not in the session, so Undo could not bring it back.
  if (state.frame?.editing !== undefined) {
    notify(STRINGS[pageHelp.language].closeEditorFirst)
    return
  }
  dismissNotice()
  setFileOffer(undefined)
  sendCommand({ type: 'catchUp', preset: stage.origin.preset, seed: stage.origin.seed, ...request })
}

export function sendCommand(command: WorkerCommand): void {
  if (command.type === 'enter') for (const listener of lineListeners) listener(command.lines)
  if (command.type === 'press' && state.requestedUrl !== undefined) answerFetchRequest('deny')
  if (command.type === 'redo' || command.type === 'enter') isRedoing = command.type === 'redo'
  worker?.postMessage(command)
}

export function queryWorker<K extends Query['type']>(request: Extract<Query, { type: K }>): Promise<QueryResults[K]> {
  const id = nextId++
  return new Promise((resolve, reject) => {
    pendingRequests.set(id, {
      settle: resolve as (answer: never) => void,
      fail: (errorMessage) => reject(new Error(errorMessage)),
    })
    sendCommand({ type: 'query', id, query: request })
  })
}

function restart(first: WorkerCommand): void {
  worker?.terminate()
  pendingRequests.clear()
  worker = startWorker()
  print('main', [], true)
  print('second', [], true)
  sendHelpSettings()
  if (isOnStandby || isTabHidden()) sendSuspension()
  sendCommand(first)
}

/** Opens a stage from a share link, the saved session, or its preset, in that order. */
export function openStage(opened: Stage, linked: string | undefined): void {
  stage = opened
  slot = openSlot(opened.name, linked)
  stopWatchingTabs?.()
  stopWatchingTabs = watchOtherTabs(sessionName(opened.name), checkConflict)
  const { text } = slot
  const { origin } = opened
  const isFromLink = linked !== undefined
  setState({ ...INITIAL_STATE, ...chosenPanes(), isFromLink, restored: !isFromLink && text !== undefined })
  restart(
    text === undefined
      ? { type: 'start', origin }
      : { type: 'open', text, origin, ...(!isFromLink && { storedAs: sessionName(opened.name) }) },
  )
}

/** Saves the session and terminates the worker. */
export function closeStage(): void {
  saveTime()
  worker?.terminate()
  stopWatchingTabs?.()
  worker = stage = savedSession = slot = undefined
  setState({ ...INITIAL_STATE, ...chosenPanes() })
}

/** Removes the share link from the URL, so that a reload does not open it again. */
function removeLinkFromUrl(): void {
  if (location.hash.startsWith('#s=')) history.replaceState(undefined, '', location.pathname + location.search)
}

/** Closes the stage before the page opens another one, and clears its share link and the unsent command. */
export function leaveStage(): void {
  closeStage()
  removeLinkFromUrl()
  for (const listener of commandListeners) listener('', false)
}

/** Resolves a conflict by opening the saved session. */
export function loadSavedSession(): void {
  slot?.discardOwn()
  removeLinkFromUrl()
  savedSession = undefined
  if (stage) openStage(stage, undefined)
}

/** Resolves a conflict by replacing the saved session. */
export function keepThisSession(): void {
  slot?.overwrite(savedSession)
  keepLastState()
  removeLinkFromUrl()
  setState({ isFromLink: false })
  checkConflict()
}

/** Discards the session and restarts the cluster. */
export function startOver(origin = stage?.origin): void {
  if (!stage || !origin) return
  stage = { ...stage, origin }
  savedSession = undefined
  slot?.save(undefined)
  removeLinkFromUrl()
  setState({ ...INITIAL_STATE, ...chosenPanes() })
  restart({ type: 'start', origin })
}

/** After a crash, replays all actions except the last. */
export function reopenWithoutLast(): void {
  const actions = savedSession?.actions.slice(0, -1) ?? []
  if (!stage || !savedSession || actions.length === 0) {
    startOver()
    return
  }
  const text = JSON.stringify({ ...savedSession, actions, until: actions.at(-1)!.at })
  setState({ ...INITIAL_STATE, ...chosenPanes(), isFromLink: state.isFromLink })
  restart({ type: 'open', text, origin: stage.origin, storedAs: sessionName(stage.name) })
}

/** Shows a picture on the stage. With `keepPane`, a narrow screen stays on its current pane. */
export function showPicture(picture: NonNullable<UiState['picture']>, keepPane = false): void {
  setState({ picture, upper: 'pictures' })
  if (!keepPane) showPane('pictures')
}

export const showUrl = (url: string): void => setState({ browsed: { url } })

export const setDroppedFiles = (droppedFiles: UiState['droppedFiles']): void => setState({ droppedFiles })

export const setMainFile = (mainFile: string): void => setState({ mainFile })

export const showSystem = (system: boolean): void => setState({ system })

export const select = (selected: Selection | undefined): void => setState({ selected })

/** Opens the "Why?" panel, or closes it. The question is copied, so that asking it again is a change. */
export function askWhy(question: WhyQuestion | undefined): void {
  setState({ whyQuestion: question && { ...question } })
  if (question) wantStage()
}

export const dismissNotice = (): void =>
  setState({ notice: undefined, loadError: undefined, restored: false, isResumed: false, isOutdated: false })

export const notify = (notice: string): void => setState({ notice })

export const setFileOffer = (fileOffer: UiState['fileOffer']): void => setState({ fileOffer })

/** The command history, oldest first. */
export const commandHistory = (): readonly string[] =>
  (savedSession?.actions ?? []).flatMap(({ fact }) =>
    fact.type === 'line/entered' && fact.line.trim() !== '' ? [fact.line] : [],
  )

const nameInHome = (path: string): string => path.replace(/^\/home\/[^/]+\//, '')

/** The names of the files that were saved, oldest first. */
export const savedNames = (): readonly string[] =>
  (savedSession?.actions ?? []).flatMap(({ fact }) => (fact.type === 'file/saved' ? [nameInHome(fact.path)] : []))

/** The texts that were saved under a name in the home directory, oldest first. */
export const savedVersions = (name: string): readonly string[] =>
  (savedSession?.actions ?? []).flatMap(({ fact }) => {
    const files = fact.type === 'file/saved' ? [fact] : fact.type === 'files/imported' ? fact.files : []
    return files.flatMap(({ path, text = '' }) => (nameInHome(path) === name ? [text] : []))
  })

/** Saves the simulated time when the tab is hidden, because browsers give no reliable event on close. */
function saveTime(): void {
  if (!savedSession || savedSession.actions.length === 0 || !state.frame || state.frame.catchUp === 'running') return
  saveSession({ ...savedSession, until: state.frame.end })
}

if (typeof document !== 'undefined')
  document.addEventListener('visibilitychange', () => {
    sendSuspension()
    if (document.hidden) saveTime()
    else checkConflict()
  })

/** The session as of its last action. It is available even if the worker has crashed. */
export const lastSession = (): ReplayRecording | undefined => savedSession
