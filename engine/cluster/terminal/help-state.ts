/** What a terminal stores for `why`, `hint` and `help`. A terminal that has the defaults and no requests stores nothing. */

/** The host of a terminal sends these with each line, so that a replay prints the same answers. */
export interface HelpSettings {
  /** English by default. */
  readonly language?: 'zh-cn' | undefined
  /** `hints`: an exercise or a drill is open, and the host shows its hints. `withheld`: an exam is in progress. */
  readonly help?: 'hints' | 'withheld' | undefined
  /** The columns that the user sees, for which answers are wrapped. */
  readonly width?: number | undefined
  /** The host runs `kubefold check` itself (hosted-search.ts). */
  readonly hostsSearches?: true | undefined
  /** The host shows what a customer of the course's shop sees, so `why` begins there. */
  readonly showsShop?: true | undefined
}

const DEFAULT_WIDTH = 80
const MIN_WIDTH = 20
const MAX_WIDTH = 100

export const helpWidthOf = ({ width = DEFAULT_WIDTH }: HelpSettings): number =>
  Math.min(Math.max(width, MIN_WIDTH), MAX_WIDTH)

/** Other lines record nothing about the layout, so that a session does not depend on the window. */
export function settingsForLine({ width, showsShop, ...settings }: HelpSettings, line: string): HelpSettings {
  if (!/\b(?:why|hint|help)\b/.test(line)) return settings
  return { ...settings, ...(width && { width: Math.round(width) }), ...(showsShop && { showsShop }) }
}

export interface HelpCounts {
  readonly why: number
  readonly hint: number
}

/** A command line that has ended. */
export interface EndedLine {
  /** The sequence number of its echo in the terminal's output. */
  readonly echo: number
  readonly exitCode: number
  /** The host name of the ssh or exec session in which it was typed. */
  readonly host?: string
}

export interface AskedQuestion {
  /** The arguments of `why`, without `--fix`. */
  readonly args: readonly string[]
  /** The line before it. */
  readonly line?: EndedLine | undefined
}

export interface HelpRequests {
  readonly counts: HelpCounts
  /** The sequence number of the echo of the last line that asked for help. */
  readonly echo: number
  /** The last line before it that did not ask for help. */
  readonly after?: EndedLine | undefined
  /** The last one, which `why --fix` repeats. */
  readonly question?: AskedQuestion
}

/** The exit code after Ctrl-C. */
export const INTERRUPTED = 130
