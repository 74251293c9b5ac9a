/** Lets the page save the file that is open in the editor, and keeps its edits from being lost unnoticed. */

import { lastSession } from './recording.ts'
import { getState } from './state.ts'

export interface OpenFile {
  readonly path: string
  readonly hasChanges: () => boolean
  /** Returns false if it fails. Undefined in `vi` or `kubectl edit`, where only the user decides to save. */
  readonly save: (() => boolean) | undefined
}

let openFile: OpenFile | undefined
/** The worker confirms a save with a new session. */
let sessionBeforeSave: ReturnType<typeof lastSession>

/** Returns the file's path if it still has unsaved edits. */
export function saveOpenFile(): string | undefined {
  if (!openFile?.hasChanges()) return undefined
  if (getState().opening || !openFile.save?.()) return openFile.path
  sessionBeforeSave = lastSession()
  return undefined
}

export const isSaving = (): boolean => sessionBeforeSave !== undefined && sessionBeforeSave === lastSession()

function confirmLeaving(event: Event): void {
  saveOpenFile()
  if (isSaving() || openFile?.hasChanges()) event.preventDefault()
}

/** Returns the function that saves and closes the file. */
export function trackOpenFile(file: OpenFile): () => void {
  openFile = file
  addEventListener('beforeunload', confirmLeaving)
  return () => {
    if (openFile !== file) return
    saveOpenFile()
    openFile = undefined
  }
}

const TYPING_PAUSE_MS = 500
/** While a command prints, it may read each version, so each save is an action of its own. */
const BUSY_PAUSE_MS = 5000

/** Saves after a pause in typing, and as soon as the user turns to something else. Returns the function that stops it. */
export function startAutosave(): () => void {
  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  let timer: ReturnType<typeof setTimeout> | undefined
  const saveAfterPause = () => {
    clearTimeout(timer)
    const { frame } = getState()
    timer = setTimeout(saveOpenFile, frame?.busy || frame?.second.busy ? BUSY_PAUSE_MS : TYPING_PAUSE_MS)
  }
  for (const type of ['keyup', 'input', 'paste', 'cut', 'drop']) addEventListener(type, saveAfterPause, options)
  for (const type of ['pointerdown', 'focusout', 'visibilitychange']) addEventListener(type, saveOpenFile, options)
  return () => {
    clearTimeout(timer)
    listening.abort()
  }
}
