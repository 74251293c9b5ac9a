/** Terminal colors. */
import type { Level } from '../../model/findings/finding-level.ts'

const CODES = { bold: '1', dim: '2', error: '1;31', passed: '32', warning: '1;33', inconclusive: '1;35', note: '1;36' }

export type TextStyle = Level | 'bold' | 'dim' | 'passed'

export type Colorize = (tone: TextStyle, text: string) => string

export const painter =
  (color: boolean): Colorize =>
  (tone, text) =>
    color ? `\x1b[${CODES[tone]}m${text}\x1b[0m` : text

/** Removes what `painter` has added. The report's other text is printable, so it has no escape sequences. */
export const withoutColors = (text: string): string => text.replace(/\x1b\[[\d;]*m/g, '')
