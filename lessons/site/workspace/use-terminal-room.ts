/**
 * Decides how much room the terminal has beside a lesson. While the reader reads, the essay shows the output of its commands, so the
 * terminal is only a prompt. It opens when it gets the focus or a letter is typed, and closes when the reader turns back to the text.
 */
import { useEffect, useState } from 'preact/hooks'
import { useCluster } from '../session/clusters.ts'
import type { PageKind } from '../session/page-kind.ts'
import { getState } from '../session/state.ts'
import { onCommandSuggested, onSecondTerminalWanted } from '../session/terminals.ts'
import { focusTerminal, isTyping } from './focus.ts'

/** Both are CSS classes of the stage. Other pages give the terminal a fixed share. */
export type TerminalRoom = 'prompt-only' | 'terminal-open' | undefined

const isIn = (selector: string, target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(selector) !== null

/** The focus moves before the browser inserts the letter, so the letter reaches the prompt. */
function typeAnywhere({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
  const isLetter = /^[a-z]$/.test(key) && !ctrlKey && !metaKey && !altKey
  if (isLetter && !isTyping(target) && !isIn('dialog, [popover]', target) && !getState().isPromiseShown) focusTerminal()
}

export function useTerminalRoom(kind: PageKind, isPhone: boolean): TerminalRoom {
  const [isOpen, setOpen] = useState(false)
  const isExercise = useCluster() === 'exercise'
  const applies = kind === 'lesson' && !isPhone
  useEffect(() => {
    if (!applies) return undefined
    const listening = new AbortController()
    const { signal } = listening
    const followReader = ({ target }: Event): void => {
      const { frame } = getState()
      // A command that runs, such as a watch, is there to be looked at.
      if (isIn('.prose', target) && !frame?.busy && !frame?.second.busy) setOpen(false)
      else if (isIn('.screens, .touch-line', target)) setOpen(true)
    }
    addEventListener('focusin', followReader, { signal })
    addEventListener('click', followReader, { signal })
    addEventListener('keydown', typeAnywhere, { signal })
    const subscriptions = [onCommandSuggested(() => setOpen(true)), onSecondTerminalWanted(() => setOpen(true))]
    return () => {
      listening.abort()
      for (const stop of subscriptions) stop()
    }
  }, [applies])
  if (!applies) return undefined
  return isOpen || isExercise ? 'terminal-open' : 'prompt-only'
}
