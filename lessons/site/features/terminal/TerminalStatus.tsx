/** The line above the terminal. It says why no prompt is in view, or offers "Why?" after a command has failed. */
import type { JSX } from 'preact'
import { useContext, useEffect, useState } from 'preact/hooks'
import type { TerminalName } from '../../session/messages.ts'
import { useIsDump, useUiState } from '../../session/use-ui-state.ts'
import { WhyButton } from '../../session/WhyButton.tsx'
import { OffersWhy } from '../../session/why.ts'
import type { Strings } from '../../ui/strings.ts'

/** Most commands end sooner, and need no advice. */
const ADVICE_DELAY_MILLIS = 2000

/** How to end the command that has held the terminal for a while. An editor shows its own keys. */
function useWayOut(terminal: TerminalName, strings: Strings): string | undefined {
  const holder = useUiState(({ frame }) => {
    const shown = terminal === 'main' ? frame : frame?.second
    if (!shown?.busy || frame?.editingIn === terminal || frame?.catchUp === 'running') return undefined
    return shown.hasOwnPrompt ? 'shell' : 'program'
  })
  const [lasting, setLasting] = useState<typeof holder>()
  useEffect(() => {
    const timer = setTimeout(() => setLasting(holder), holder ? ADVICE_DELAY_MILLIS : 0)
    return () => clearTimeout(timer)
  }, [holder])
  if (!holder || lasting !== holder) return undefined
  return holder === 'shell' ? strings.leaveShell : strings.endCommand
}

interface Props {
  readonly strings: Strings
  /** The active terminal comes first. */
  readonly names: readonly TerminalName[]
  /** The active terminal is scrolled away from its prompt. */
  readonly hasMoreBelow: boolean
}

export function TerminalStatus({ strings, names, hasMoreBelow }: Props): JSX.Element {
  const failed = {
    main: useUiState(({ frame }) => frame?.hasFailed),
    second: useUiState(({ frame }) => frame?.second.hasFailed),
  }
  const offersWhy = useContext(OffersWhy)
  const isDump = useIsDump()
  const wayOut = useWayOut(names[0]!, strings)
  const terminal = offersWhy && !isDump ? names.find((name) => failed[name]) : undefined
  const place = names.length > 1 ? `${strings.terminal} ${terminal === 'main' ? 1 : 2} · ` : ''
  const advice = wayOut ?? (hasMoreBelow ? strings.moreBelow : undefined)
  return (
    <div class="terminal-status" aria-live="polite">
      {terminal && <span>{place + strings.lastCommandFailed}</span>}
      {terminal && <WhyButton question={{ type: 'terminal', terminal }} text={strings.why} />}
      {advice && <span>{advice}</span>}
    </div>
  )
}
