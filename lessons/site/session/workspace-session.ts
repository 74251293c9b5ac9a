/** Opens, saves and restarts the session of the workspace, which is the page's cluster with its panes. */
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { isScene } from '#exercises/scene-names.ts'
import { isFailedDownload, messageOf } from '../platform/failures.ts'
import { storedNames, watchOtherTabs } from '../platform/storage.ts'
import { sendCommand, startClusterWorker, stopClusterWorker } from './cluster-worker.ts'
import { reportHelpUses, sendHelpSettings } from './help.ts'
import type {
  ClusterEvents,
  ClusterOrigin,
  Frame,
  ScoredSession,
  TerminalFrame,
  TerminalName,
  WorkerCommand,
} from './messages.ts'
import { lastSession } from './recording.ts'
import { openSlot, type SessionSlot, sessionName } from './saved-session.ts'
import { getState, resetState, setState } from './state.ts'
import { clearPrompt, print } from './terminals.ts'

export interface WorkspaceSession {
  readonly name: string
  readonly origin: ClusterOrigin
}

let workspace: WorkspaceSession | undefined
let slot: SessionSlot | undefined
let stopWatchingTabs: (() => void) | undefined

/** The cluster has started before the reader needs it. Its clock stands still, and it follows the saved session. */
let isOnStandby = false

const isTabHidden = (): boolean => typeof document !== 'undefined' && document.hidden

const isSuspended = (): boolean => isOnStandby || isTabHidden() || getState().isPromiseShown === true

export const sendSuspension = (): void => sendCommand({ type: 'suspend', isSuspended: isSuspended() })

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
  if (workspace && !slot?.hasConflict())
    sendCommand({ type: 'keepState', storedAs: sessionName(workspace.name), all: storedNames() })
}

/** The number of actions in the share link from which the session was opened. */
let linkedActions: number | undefined

function saveSession(session: ReplayRecording): void {
  slot?.save(session)
  if (getState().preset === undefined) linkedActions = getState().isFromLink ? session.actions.length : undefined
  // A link is always replayed. Its cluster replaces the stored state only once the learner works in it.
  if (session.actions.length !== linkedActions) keepLastState()
}

function printOutput(terminal: TerminalName, { printed, prompt }: TerminalFrame): void {
  if (printed) print(terminal, printed.pieces, printed.replacesOutput, prompt)
}

function onFrame(frame: Frame): void {
  if (frame.shared && workspace) {
    // A fresh cluster may stand in for a saved session that could not be opened, which is kept until the user acts.
    const hadActions = getState().actionCount > 0 && !getState().opening
    if (hadActions || frame.shared.actions.length > 0) saveSession(frame.shared)
    checkConflict()
    const { preset } = workspace.origin
    if (getState().preset === undefined) setState({ isOutdated: isScene(preset) && frame.shared.preset !== preset })
  }
  printOutput('main', frame)
  printOutput('second', frame.second)
  reportHelpUses(getState().frame, frame)
  setState({
    frame,
    opening: false,
    ...(frame.scene && { scene: frame.scene }),
    ...(frame.shared && {
      session: frame.shared,
      actionCount: frame.shared.actions.length,
      preset: frame.shared.preset,
      sessionChanges: getState().sessionChanges + 1,
    }),
  })
}

function onScored(scored: ScoredSession): void {
  const name = workspace?.name ?? ''
  // If the module cannot be loaded, the running session is still saved and exported.
  import('./best-session.ts').then(({ keepIfBest }) => keepIfBest(name, scored), console.warn)
}

const EVENTS: ClusterEvents = {
  frame: onFrame,
  scored: onScored,
  fetchRequested: (requestedUrl) => setState({ requestedUrl }),
  resumed: () => setState({ isResumed: true }),
  refused: (loadError) => setState({ loadError, restored: false, opening: false }),
  halted: (error) =>
    setState(isFailedDownload(error) ? { hasDownloadFailed: true } : { crashed: messageOf(error), opening: false }),
}

/** The command that has opened the running cluster. */
let firstCommand: WorkerCommand

export function restart(first: WorkerCommand): void {
  firstCommand = first
  startClusterWorker(EVENTS)
  print('main', [], true)
  print('second', [], true)
  sendHelpSettings()
  if (isSuspended()) sendSuspension()
  sendCommand(first)
}

/** Goes on after a failed download. That takes a new worker, because a browser may never repeat an import that has failed. */
export function retryDownload(): void {
  const { hasDownloadFailed, session, frame, isFromLink } = getState()
  if (!workspace || !hasDownloadFailed) return
  const unapplied = stopClusterWorker().filter((command) => !('origin' in command))
  setState({ hasDownloadFailed: false, opening: true })
  if (session && frame) {
    // During a catch-up, the frame has the time of another history.
    const text = JSON.stringify(frame.catchUp === 'running' ? session : { ...session, until: frame.end })
    restart({
      type: 'open',
      text,
      origin: workspace.origin,
      ...(!isFromLink && { storedAs: sessionName(workspace.name) }),
    })
  } else restart(firstCommand)
  if (frame) sendCommand({ type: 'setSpeed', speed: frame.speed })
  for (const command of unapplied) sendCommand(command)
}

export const runningWorkspaceSession = (): WorkspaceSession | undefined => workspace

export const runningOrigin = (): ClusterOrigin | undefined => workspace?.origin

/** Opens a workspace from a share link, the saved session, or its preset, in that order. */
export function openWorkspaceSession(opened: WorkspaceSession, linked: string | undefined): void {
  workspace = opened
  slot = openSlot(opened.name, linked)
  stopWatchingTabs?.()
  stopWatchingTabs = watchOtherTabs(sessionName(opened.name), checkConflict)
  const { text } = slot
  const { origin } = opened
  const isFromLink = linked !== undefined
  resetState({ isFromLink, restored: !isFromLink && text !== undefined })
  restart(
    text === undefined
      ? { type: 'start', origin }
      : { type: 'open', text, origin, ...(!isFromLink && { storedAs: sessionName(opened.name) }) },
  )
}

/** Saves the session and terminates the worker. */
export function closeWorkspaceSession(): void {
  saveTime()
  stopClusterWorker()
  stopWatchingTabs?.()
  workspace = slot = stopWatchingTabs = undefined
  resetState()
}

/** Removes the share link from the URL, so that a reload does not open it again. */
function removeLinkFromUrl(): void {
  if (location.hash.startsWith('#s=')) history.replaceState(undefined, '', location.pathname + location.search)
}

/** Closes the workspace before the page opens another one, and clears its share link and the unsent command. */
export function leaveWorkspaceSession(): void {
  closeWorkspaceSession()
  removeLinkFromUrl()
  clearPrompt()
}

/** Resolves a conflict by opening the saved session. */
export function loadSavedSession(): void {
  slot?.discardOwn()
  removeLinkFromUrl()
  if (workspace) openWorkspaceSession(workspace, undefined)
}

/** Resolves a conflict by replacing the saved session. */
export function keepThisSession(): void {
  slot?.overwrite(lastSession())
  keepLastState()
  removeLinkFromUrl()
  setState({ isFromLink: false })
  checkConflict()
}

/** Discards the session and restarts the cluster. */
export function startOver(origin = workspace?.origin): void {
  if (!workspace || !origin) return
  workspace = { ...workspace, origin }
  slot?.save(undefined)
  removeLinkFromUrl()
  resetState()
  restart({ type: 'start', origin })
}

/** After a crash, replays all actions except the last. */
export function reopenWithoutLast(): void {
  const session = lastSession()
  const actions = session?.actions.slice(0, -1) ?? []
  if (!workspace || !session || actions.length === 0) {
    startOver()
    return
  }
  const text = JSON.stringify({ ...session, actions, until: actions.at(-1)!.at })
  resetState({ session, isFromLink: getState().isFromLink })
  restart({ type: 'open', text, origin: workspace.origin, storedAs: sessionName(workspace.name) })
}

/** Saves the simulated time when the tab is hidden, because browsers give no reliable event on close. */
function saveTime(): void {
  const { session, frame } = getState()
  if (!session || session.actions.length === 0 || !frame || frame.catchUp === 'running') return
  saveSession({ ...session, until: frame.end })
}

if (typeof document !== 'undefined') {
  addEventListener('online', retryDownload)
  document.addEventListener('visibilitychange', () => {
    sendSuspension()
    if (document.hidden) saveTime()
    else checkConflict()
  })
}
