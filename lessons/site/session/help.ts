/** Tells the terminal how `why` and `hint` behave on this page, and the page when the user has used them. */
import { emitter } from '../platform/emitter.ts'
import type { Language } from '../platform/language.ts'
import { onCommandSent, sendCommand } from './cluster-worker.ts'
import type { Frame, TerminalName } from './messages.ts'

interface PageHelp {
  readonly language: Language
  readonly isWithheld: boolean
  /** The page answers `hint`. */
  readonly hasHints: boolean
  readonly showsShop?: boolean
  /** The columns of the terminal, for which the answers are wrapped. */
  readonly width?: number
}

let pageHelp: PageHelp = { language: 'en', isWithheld: false, hasHints: false }
/** The user's last input was a redo. */
let isRedoing = false
/** The last frame that showed the present. */
let presentFrame: Frame | undefined

onCommandSent(({ type }) => {
  if (type === 'redo' || type === 'enter') isRedoing = type === 'redo'
})

export function sendHelpSettings(): void {
  const { language, isWithheld, hasHints, showsShop, width } = pageHelp
  const help = isWithheld ? 'withheld' : hasHints ? 'hints' : undefined
  sendCommand({
    type: 'setHelp',
    settings: {
      ...(language !== 'en' && { language }),
      ...(help && { help }),
      ...(showsShop && { showsShop }),
      ...(width && { width }),
      hostsSearches: true,
    },
  })
}

export function changeHelpSettings(change: Partial<PageHelp>): void {
  pageHelp = { ...pageHelp, ...change }
  sendHelpSettings()
}

const uses = emitter<[command: 'hint' | 'why', terminal: TerminalName]>()

/** Subscribes to the user's new uses of `why` and `hint`. */
export const onHelpUsed = uses.on

/**
 * Uses that a restored session brings back are not new, nor are the hints of a redo. A `why` may first finish after a redo,
 * and is counted only once for each cause anyway. A use that ends while the past is viewed is reported on the return.
 */
export function reportHelpUses(previous: Frame | undefined, after: Frame): void {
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
      for (let use = earlier?.[command] ?? 0; use < (later?.[command] ?? 0); use++) uses.emit(command, terminal)
}
