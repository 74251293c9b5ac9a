/**
 * Decides how much room the terminal has beside a lesson. While the reader reads, the essay shows the output of its commands, so the
 * terminal is only a prompt. It opens when it gets the focus or a letter is typed, and closes when the reader turns back to the text.
 */
import { useEffect, useState } from 'preact/hooks'
import { useCluster } from '../session/clusters.ts'
import type { PageKind } from '../session/page-kind.ts'
import { getState } from '../session/state.ts'
import { onCommandSuggested, onSecondTerminalWanted } from '../session/terminals.ts'
import { isIn, sendKeyToTerminal } from './focus.ts'

/** Both are CSS classes of the workspace. Other pages give the terminal a fixed share. */
export type TerminalRoom = 'prompt-only' | 'terminal-open' | undefined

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
    addEventListener('keydown', sendKeyToTerminal, { signal })
    const subscriptions = [
      onCommandSuggested((command) => command !== '' && setOpen(true)),
      onSecondTerminalWanted(() => setOpen(true)),
    ]
    return () => {
      listening.abort()
      for (const stop of subscriptions) stop()
    }
  }, [applies])
  if (!applies) return undefined
  return isOpen || isExercise ? 'terminal-open' : 'prompt-only'
}
