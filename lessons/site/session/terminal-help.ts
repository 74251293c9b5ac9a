/** Connects the terminal's `hint` and `why` commands to the page's exercise, project stage or drill. */
import { useEffect, useRef } from 'preact/hooks'
import { changeHelpSettings, onHelpUsed } from './help.ts'
import type { TerminalName } from './messages.ts'
import { printNote } from './terminals.ts'

interface TerminalHelp {
  /** Shows the next hint in the page's panel and returns it, or returns why there is none. */
  readonly nextHint: () => string | Promise<string>
  /** Returns a note to print after the answer, if any. */
  readonly afterWhy?: () => Promise<string | undefined>
}

export function useTerminalHelp(help: TerminalHelp): void {
  const latest = useRef(help)
  latest.current = help
  useEffect(() => {
    const respond = async (command: 'hint' | 'why', terminal: TerminalName) => {
      const note = await (command === 'hint' ? latest.current.nextHint() : latest.current.afterWhy?.())
      if (note !== undefined) printNote(terminal, note)
    }
    // Pasted commands are answered in order, each after the previous one has been recorded.
    let queue = Promise.resolve()
    const stop = onHelpUsed((command, terminal) => {
      queue = queue.then(() => respond(command, terminal)).catch(reportError)
    })
    changeHelpSettings({ hasHints: true })
    return () => {
      stop()
      changeHelpSettings({ hasHints: false })
    }
  }, [])
}
