/** Moves between the workspace's panes: by the keyboard's shortcuts, and when a command opens an editor. */
import { useEffect } from 'preact/hooks'
import { sendCommand } from '../session/cluster-worker.ts'
import { foldUpperPane, showPane } from '../session/panes.ts'
import { getState, type Pane, whenOpened } from '../session/state.ts'
import { useUiState } from '../session/use-ui-state.ts'

/** Shows a pane and focuses its main control. */
const focusPane = (pane: Pane, selector: string) => (): void => {
  const focus = () => document.querySelector<HTMLElement>(selector)?.focus()
  showPane(pane)
  focus()
  // On a narrow screen, the pane is hidden until the next frame.
  requestAnimationFrame(focus)
  if (getState().opening) void whenOpened().then(() => requestAnimationFrame(focus))
}

const focusTerminal = focusPane('terminal', '.screen.active textarea')

/** A promise covers the cluster, which must not change unseen. */
const unlessCovered = (action: () => void) => (): void => void (getState().isPromiseShown || action())

const ALT_KEYS: Readonly<Record<string, () => void>> = {
  Digit1: focusPane('lesson', '.lesson-page :is(h1, h2)'),
  Digit2: focusPane('map', '.map-pane :is(button, [tabindex]):not([tabindex="-1"])'),
  Digit3: focusTerminal,
  Digit4: focusPane('files', '.file-list :is(button, summary)'),
  KeyP: unlessCovered(() => sendCommand({ type: 'setSpeed', speed: getState().frame?.speed === 0 ? 1 : 0 })),
  KeyS: unlessCovered(() => sendCommand({ type: 'step' })),
}

const STRICT_ALT_KEYS: readonly string[] = ['Digit1', 'Digit3', 'Digit4']
const DUMP_ALT_KEYS: readonly string[] = ['Digit1', 'Digit2', 'Digit3']

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))

export const isIn = (selector: string, target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(selector) !== null

/** Whether the element has a use of its own for letters. */
const takesLetters = (target: EventTarget | null): boolean =>
  (isTyping(target) && !isIn('[type=range], [type=radio], [type=checkbox]', target)) ||
  isIn('dialog, [popover], [role=menu]', target)

/**
 * Lets the reader of a lesson use the terminal while the focus is elsewhere. A letter moves the focus before the browser inserts it, so
 * it reaches the prompt. Ctrl-C ends a command that a button has started, unless there is text to copy.
 */
export function sendKeyToTerminal({ key, target, ctrlKey, metaKey, altKey, defaultPrevented }: KeyboardEvent): void {
  const { isPromiseShown, frame } = getState()
  if (defaultPrevented || metaKey || altKey || isPromiseShown || takesLetters(target)) return
  const isRunning = frame?.busy || frame?.catchUp === 'running'
  if (!ctrlKey && /^[a-z]$/.test(key)) focusTerminal()
  else if (ctrlKey && key === 'c' && isRunning && !frame.editing && getSelection()?.isCollapsed !== false)
    sendCommand({ type: 'press', press: 'interrupt', terminal: 'main' })
}

export function useShortcuts(help: () => void, strict: boolean): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const handler = event.altKey && !event.ctrlKey && !event.metaKey ? ALT_KEYS[event.code] : undefined
      if (handler) event.preventDefault()
      const offered = strict ? STRICT_ALT_KEYS : getState().dump && DUMP_ALT_KEYS
      if (!offered || offered.includes(event.code)) handler?.()
      if (event.key === '?' && !isTyping(event.target)) help()
    }
    addEventListener('keydown', onKey, { capture: true })
    return () => removeEventListener('keydown', onKey, { capture: true })
  }, [])
}

/** Shows the files pane while a terminal command has an editor open, and then returns to the terminal. */
export function useShowEditor(): void {
  const isEditing = useUiState((state) => state.frame?.editing !== undefined)
  useEffect(() => {
    if (!isEditing) return
    const { upper, isFolded } = getState()
    showPane('files')
    return () => {
      if (!getState().frame || getState().frame?.isViewingPast) return
      showPane(upper)
      foldUpperPane(isFolded)
      focusTerminal()
    }
  }, [isEditing])
}
