/**
 * The result of shell completion: candidates and a ShellCompDirective.
 *
 * Upstream: github.com/spf13/cobra
 */

import type { Outcome } from './outcome.ts'

/** cobra's ShellCompDirective bit flags. */
export const NO_SPACE = 2
export const NO_FILES = 4
export const FILTER_EXTENSIONS = 8

export interface Completion {
  /** Each candidate can be followed by a tab and a description. */
  readonly candidates: readonly string[]
  readonly directive: number
}

export const NO_COMPLETION: Completion = { candidates: [], directive: NO_FILES }

const DIRECTIVE_NAMES: readonly (readonly [number, string])[] = [
  [1, 'ShellCompDirectiveError'],
  [NO_SPACE, 'ShellCompDirectiveNoSpace'],
  [NO_FILES, 'ShellCompDirectiveNoFileComp'],
  [FILTER_EXTENSIONS, 'ShellCompDirectiveFilterFileExt'],
  [16, 'ShellCompDirectiveFilterDirs'],
  [32, 'ShellCompDirectiveKeepOrder'],
]

const directiveText = (directive: number): string =>
  DIRECTIVE_NAMES.filter(([bit]) => (directive & bit) !== 0)
    .map(([, name]) => name)
    .join(', ') || 'ShellCompDirectiveDefault'

/** Formats the result for the shell: one candidate per line, then `:DIRECTIVE`. */
export function completionOutcome(
  { candidates, directive }: Completion,
  err: string,
  withDescriptions: boolean,
): Outcome {
  const shown = withDescriptions ? candidates : candidates.map((word) => word.split('\t')[0]!)
  const out = [...shown.map((word) => word.trim()), `:${directive}`].map((line) => `${line}\n`).join('')
  return { out, err: `${err}Completion ended with directive: ${directiveText(directive)}\n`, code: 0 }
}
