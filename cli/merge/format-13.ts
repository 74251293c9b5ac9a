/**
 * Migrates the result of a shard of `kubefold check` to format 13, in which `doubts` take the place of four fields of a finding:
 * `isUnconfirmed`, `isSuggestion`, `guesses` and `notDeployed`. The severity stays as it is.
 */
import type { Doubt } from '../../engine/check/model/findings/doubt.ts'
import { isMap, type JsonObject } from '../../engine/std/json-value.ts'
import { isFinding } from './format-5.ts'

const UNCONFIRMED: Doubt = { about: 'surroundings', reason: 'it depends on something that kubefold cannot see' }

const SUGGESTION: Doubt = { about: 'tried-values', reason: 'the chart may not be meant for these values' }

const guessDoubt = (subject: string): Doubt => ({
  about: 'content',
  reason: `it rests on a guess about ${subject}`,
  question: { text: `Has kubefold read ${subject} correctly?` },
  guessedSubject: subject,
})

const useDoubt = (reason: string): Doubt => ({ about: 'use', reason, question: { text: 'Is this file deployed?' } })

function migratedFinding({ isUnconfirmed, isSuggestion, guesses, notDeployed, ...finding }: JsonObject): unknown {
  // Only these two fields show that the finding was an error before it was lowered.
  const ofLoweredError = [
    ...(Array.isArray(guesses) ? guesses.map((subject) => guessDoubt(String(subject))) : []),
    ...(typeof notDeployed === 'string' ? [useDoubt(notDeployed)] : []),
  ]
  const doubts = [...(isUnconfirmed ? [UNCONFIRMED] : []), ...(isSuggestion ? [SUGGESTION] : []), ...ofLoweredError]
  if (doubts.length === 0) return finding
  return { ...finding, impact: ofLoweredError.length > 0 ? 'error' : finding.severity, doubts }
}

/** Searches the whole result, because applications, changes, searches and Checks nest their findings differently. */
export function withDoubtsForFlags(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withDoubtsForFlags)
  if (!isMap(value)) return value
  if (isFinding(value)) return migratedFinding(value)
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withDoubtsForFlags(inner)]))
}
