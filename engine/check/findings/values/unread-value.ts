/** The rule `unread-value`: the user gives a Helm chart a value that none of its templates reads. */
import { mayBeMeant } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { quote } from '../wording.ts'
import { didYouMeanKeys, type GivenValue, givenValueName } from './value-wording.ts'

/** What the user may have meant by a key that the chart does not read. */
export type KeySuggestion =
  /** The key has one wrong letter, or two swapped ones. */
  | { readonly type: 'misspelling'; readonly meant: string }
  /** The chart reads a synonym, or the same key at another depth. */
  | { readonly type: 'similar-paths'; readonly paths: readonly string[] }
  /** The key is written as in `--set`: `image.tag: v2`. */
  | { readonly type: 'dotted-key'; readonly key: string }
  /** Nothing is similar, but the chart reads only these few other keys of the map. */
  | { readonly type: 'few-other-keys'; readonly keys: readonly string[] }
  | { readonly type: 'none' }

export interface UnreadValueCause extends GivenValue {
  /** `unread-default`: the chart's own values.yaml has the key, so the chart is at fault. */
  readonly type: 'unread-key' | 'unread-default'
  readonly suggestion: KeySuggestion
  /** The value holds only blanks and `false`. */
  readonly isBlank?: boolean
}

function keySuggestionText({ suggestion, path }: UnreadValueCause): string {
  switch (suggestion.type) {
    case 'misspelling':
      return didYouMeanKeys([suggestion.meant])
    case 'similar-paths':
      return suggestion.paths.join() === path.at(-1)
        ? `Did you mean the top-level key ${quote(suggestion.paths[0]!)}?`
        : didYouMeanKeys(suggestion.paths)
    case 'dotted-key':
      return `Write "${suggestion.key}" as nested keys. A dot separates keys only in --set.`
    case 'few-other-keys':
      return `Remove it, or use one of ${suggestion.keys.map(quote).join(', ')}.`
    case 'none':
      return 'Remove it.'
  }
}

function describeUnreadValue(cause: UnreadValueCause): FindingText {
  const { chartName, suggestion } = cause
  const name = givenValueName(cause)
  if (cause.type === 'unread-key')
    return {
      message: `no template of the chart ${chartName} reads the value ${name}`,
      fix: keySuggestionText(cause),
    }
  const remedy = 'Read it in a template, or report this to the maintainers of the chart.'
  const proposesKeys = suggestion.type === 'misspelling' || suggestion.type === 'similar-paths'
  return {
    message: `the chart ${chartName} has a default for the value ${name}, but no template reads it`,
    fix: proposesKeys ? `${keySuggestionText(cause)} Otherwise: ${remedy.toLowerCase()}` : remedy,
  }
}

/**
 * What makes a report show the finding less prominently: `isAdvice` if it has no consequence, and
 * a doubt if the input does not show that it has one. `{}` leaves it an ordinary warning.
 */
function downgradeOf({ type, suggestion, isBlank, isFromSetFlag }: UnreadValueCause): Partial<FindingText> {
  const resemblesReadKey = suggestion.type !== 'none' && suggestion.type !== 'few-other-keys'
  // A --set flag was typed for this run, and a key that resembles one that the chart reads was probably meant to be
  // that key.
  if (isFromSetFlag || (resemblesReadKey && type === 'unread-key')) return {}
  // An empty or false value asks for nothing.
  if (isBlank) return { isAdvice: true }
  // A key of its own values.yaml is expected to work.
  return { doubt: type === 'unread-key' && mayBeMeant('the chart may do what the key asks for anyway') }
}

export const unreadValueRule: Rule<UnreadValueCause> = {
  name: 'unread-value',
  severity: 'warning',
  description: "You give a value to a chart, but none of the chart's templates reads that value.",
  why: 'The setting has no effect. The chart may have renamed or removed the key.',
  fix: "Look up the key in the chart's values.yaml, and rename or remove it.",
  describe: (cause) => ({ ...describeUnreadValue(cause), ...downgradeOf(cause) }),
}
