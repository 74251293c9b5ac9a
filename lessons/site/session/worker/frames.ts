/**
 * Builds frames, the state updates that the simulator's web worker sends to the page. A frame includes the terminal
 * output, the `Scene` and `shared` (the recording of the user's actions) only when they have changed.
 */

import { canUndo, type History, sharedFrom, startTimeOf } from '#engine/cluster/history.ts'
import { networkPart } from '#engine/cluster/lazy-routes.ts'
import { pendingSearchesOf } from '#engine/cluster/terminal/hosted-search.ts'
import type { PrintedText, Terminal } from '#engine/cluster/terminal/terminal.ts'
import { foregroundPrompt, hasLastLineFailed, promptOf } from '#engine/cluster/terminal/terminal.ts'
import { isObserved, type World } from '#engine/cluster/world.ts'
import { editorIn } from '#engine/shell/commands/editors.ts'
import { isIdle } from '#engine/shell/state.ts'
import { lazyPart } from '#engine/std/part.ts'
import { getSorted, lastKey, sortedEntries } from '#engine/std/sorted.ts'
import { sceneOf } from '../../ui/cluster/scene.ts'
import type { Frame, TerminalFrame, TerminalName, TerminalSearch } from '../messages.ts'
import { activityOf } from './activity.ts'
import { remoteEditorIn } from './home.ts'
import { lastInputOf } from './last-input.ts'
import { historyToKeep, lastJump, type Session, terminalIn } from './session.ts'

/** The last output of a terminal that the page has received, and its sequence number. */
interface SentOutput {
  readonly printed?: PrintedText | undefined
  readonly number: number
}

/** What the page has received so far. */
export interface SentState {
  readonly store: World['server']['store'] | undefined
  readonly faults: World['faults'] | undefined
  readonly controlPlane: World['controlPlane']
  readonly main: SentOutput
  readonly second: SentOutput
  readonly editingIn?: TerminalName | undefined
  readonly actions: History['actions'] | undefined
  /** The initial store revision. Earlier writes come from the preset, and are not shown as activity. */
  readonly from: number
}

export const initialSentState = (from: number): SentState => ({
  store: undefined,
  faults: undefined,
  controlPlane: undefined,
  main: { number: 0 },
  second: { number: 0 },
  actions: undefined,
  from,
})

/** The editor command that is running, and its file. */
function openEditor(world: World, terminal: TerminalName): Pick<Frame, 'editing' | 'editor'> {
  const editor = editorIn(terminalIn(world, terminal).shell) ?? remoteEditorIn(world, terminal)
  return editor ? { editing: editor.path, editor: editor.command } : { editing: undefined }
}

type OpenEditor = Pick<Frame, 'editing' | 'editor' | 'editingIn'>

/** If both terminals have an editor open, the one that is already shown stays, so that its unsaved text is kept. */
function shownEditor(world: World, shown: TerminalName = 'main'): OpenEditor {
  const editors = [shown, 'main', 'second'] as const
  const open = editors.map((editingIn) => ({ ...openEditor(world, editingIn), editingIn }))
  return open.find(({ editing }) => editing !== undefined) ?? { editing: undefined }
}

const oldestSearchIn = (world: World): TerminalSearch | undefined =>
  (['main', 'second'] as const)
    .flatMap((terminal) =>
      pendingSearchesOf(terminalIn(world, terminal).shell).map((search) => ({ ...search, terminal })),
    )
    .sort((one, other) => one.startFact - other.startFact)[0]

const isSameOutput = (one: PrintedText | undefined, other: PrintedText | undefined): boolean =>
  one?.at === other?.at && one?.text === other?.text && one?.stream === other?.stream

export const chineseOutput = lazyPart<typeof import('../chinese/terminal.ts') & typeof import('../chinese/output.ts')>(
  'chinese',
)

export const dumps = lazyPart<
  typeof import('#engine/cluster/observed/terminal/world.ts') & typeof import('../../ui/cluster/observed-scene.ts')
>('dump')

/** The new output. Returns all of it if the output already sent was undone. */
function printedSince(terminal: Terminal, sent: SentOutput, { helpSettings }: Session): Frame['printed'] {
  const { printed } = terminal
  const last = lastKey(printed) ?? 0
  const isContinuation = sent.number === 0 || isSameOutput(getSorted(printed, sent.number), sent.printed)
  if (isContinuation && last === sent.number) return undefined
  const from = isContinuation ? sent.number + 1 : undefined
  return {
    replacesOutput: !isContinuation,
    pieces: helpSettings?.language
      ? chineseOutput().chineseChunks(terminal, from)
      : sortedEntries(printed, from).map(([, { stream, text }]) => ({ stream, text })),
  }
}

function terminalFrame(terminal: Terminal, sent: SentOutput, session: Session): readonly [TerminalFrame, SentOutput] {
  const busy = !isIdle(terminal.shell)
  const printed = printedSince(terminal, sent, session)
  const number = lastKey(terminal.printed) ?? 0
  const frame = {
    prompt: busy ? '' : promptOf(terminal),
    busy,
    ...(foregroundPrompt(terminal) !== undefined && { hasOwnPrompt: true as const }),
    ...(hasLastLineFailed(terminal) && { hasFailed: true as const }),
    ...(terminal.helpRequests && { helpCounts: terminal.helpRequests.counts }),
    ...(printed && { printed }),
  }
  return [frame, { number, printed: getSorted(terminal.printed, number) }]
}

function baseFrame(
  { history, viewedWorld, viewedTime, speed, settling, undone }: Session,
  sent: SentState,
): Omit<Frame, keyof TerminalFrame | 'second'> {
  return {
    now: viewedWorld.observedAt ?? viewedWorld.now,
    start: startTimeOf(history),
    end: history.world.now,
    isViewingPast: viewedTime !== undefined,
    speed,
    settling: settling !== undefined,
    ...(viewedWorld.traffic && { traffic: networkPart().sourceStatuses(viewedWorld.traffic, viewedWorld.now) }),
    factCount: viewedWorld.factCount,
    ...(viewedTime === undefined ? shownEditor(viewedWorld, sent.editingIn) : { editing: undefined }),
    search: oldestSearchIn(history.world),
    undoable: canUndo(history),
    hasInput: lastInputOf(history) !== undefined,
    redoable: undone.length > 0,
  }
}

/** The page's clock shows tenths of a second. */
const CLOCK_RESOLUTION = 100

/** While this value stays the same, passing time changes nothing that the page shows. */
export const progressOf = ({ history, viewedWorld }: Session): string =>
  `${viewedWorld.factCount} ${Math.floor((viewedWorld.now - startTimeOf(history)) / CLOCK_RESOLUTION)}`

/** If `includeScene` is false, a scene update waits for a later frame. */
export function frameOf(session: Session, sent: SentState, includeScene = true): readonly [Frame, SentState] {
  const { viewedWorld, stepped } = session
  const history = historyToKeep(session)
  const { store } = viewedWorld.server
  const [mainFrame, main] = terminalFrame(terminalIn(viewedWorld, 'main'), sent.main, session)
  const [secondFrame, second] = terminalFrame(terminalIn(viewedWorld, 'second'), sent.second, session)
  const { faults, controlPlane } = viewedWorld
  const isSceneCurrent = store === sent.store && faults === sent.faults && controlPlane === sent.controlPlane
  // The page gets no recording of a dump, so it has nothing to save or to put into a link.
  const isDump = isObserved(viewedWorld)
  const sendsScene = includeScene && !isSceneCurrent
  const frame: Frame = {
    ...baseFrame(session, sent),
    ...mainFrame,
    ...(session.catchUp ? { catchUp: 'running' } : lastJump(session) && { catchUp: 'ended' }),
    second: { ...secondFrame, isUsed: second.number > 0 },
    ...(sendsScene && {
      scene: isDump
        ? dumps().observedScene(viewedWorld)
        : sceneOf(viewedWorld, activityOf(viewedWorld, sent.from, session.helpSettings?.language)),
    }),
    ...(stepped !== undefined && { stepped }),
    ...(history.actions !== sent.actions && !isDump && { shared: sharedFrom(history) }),
  }
  const sceneInputs = sendsScene ? { store, faults, controlPlane } : {}
  return [frame, { ...sent, ...sceneInputs, main, second, editingIn: frame.editingIn, actions: history.actions }]
}
