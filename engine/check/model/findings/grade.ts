/** Decides the severity of a finding from its impact and its doubts. No other file lowers an error. */
import type { Doubt } from './doubt.ts'
import type { Finding, Severity } from './finding.ts'

/** The severity that the finding has if it is true. */
export const impactOf = ({ impact, severity }: Finding): Severity => impact ?? severity

const blamesTriedValues = ({ about, hasEvidence }: Doubt): boolean => about === 'tried-values' && !hasEvidence

/** Only what is known can fail a check. */
export function severityOf(impact: Severity, doubts: readonly Doubt[]): Severity {
  if (doubts.some(blamesTriedValues)) return 'note'
  return impact === 'error' && doubts.length > 0 ? 'warning' : impact
}

const graded = (finding: Finding, impact: Severity, doubts: readonly Doubt[]): Finding => ({
  ...finding,
  severity: severityOf(impact, doubts),
  ...(doubts.length > 0 && { impact, doubts }),
})

/** Adds doubts to a finding, and grades it again. */
export const withDoubts = (finding: Finding, added: readonly Doubt[]): Finding =>
  added.length === 0 ? finding : graded(finding, impactOf(finding), [...(finding.doubts ?? []), ...added])

/** Takes answered doubts from a finding. An error in spite of its doubts is one by the Config's choice, and stays one. */
export function withOnlyDoubts(finding: Finding, remaining: readonly Doubt[]): Finding {
  const { impact: _impact, doubts: _doubts, ...known } = finding
  const regraded = graded(known, impactOf(finding), remaining)
  return finding.severity === 'error' ? { ...regraded, severity: 'error' } : regraded
}

/** For a finding that does more or less harm than its rule knows. Its doubts still count. */
export const withImpact = (finding: Finding, impact: Severity): Finding => graded(finding, impact, finding.doubts ?? [])

/**
 * The severity that the Config gives a rule overrides the doubts that a finding has so far. But a suggestion stays a note, and what occurs
 * only with a value that kubefold chose does not become an error.
 */
export function withConfiguredSeverity(finding: Finding, severity: Severity): Finding {
  if (isSuggestion(finding)) return finding
  const regraded = withImpact(finding, severity)
  return finding.doubts?.some(({ isCuredByOtherValue }) => isCuredByOtherValue) ? regraded : { ...regraded, severity }
}

/** A report asks neither about an intent, nor about what has no known answer and is shown in full anyway. */
const isAsked = ({ about, question, hasEvidence }: Doubt): boolean =>
  question !== undefined || about === 'use' || about === 'content' || (about === 'surroundings' && !hasEvidence)

/** Whether the finding becomes an error if the answers to its questions confirm what the checker has assumed. */
export const awaitsAnswer = ({ impact, severity, doubts = [] }: Finding): boolean =>
  impact === 'error' && severity === 'warning' && doubts.every(isAsked)

/** Whether the finding has a doubt, and no evidence against that doubt. Reports for people shorten such a warning. */
export const isUnconfirmed = ({ doubts = [] }: Finding): boolean =>
  doubts.some(({ about, hasEvidence }) => about !== 'tried-values' && !hasEvidence)

/** Whether the values that a search has tried may be to blame for the finding. */
export const isSuggestion = ({ doubts = [] }: Finding): boolean => doubts.some(blamesTriedValues)

/** The subjects of the guesses on which the finding rests. */
export const guessesOf = ({ doubts = [] }: Finding): readonly string[] =>
  doubts.flatMap(({ guessedSubject }) => guessedSubject ?? [])

/** Why the file of the finding may not be deployed, if the user is asked about that. */
export const whyNotDeployed = ({ doubts = [] }: Finding): string | undefined =>
  doubts.find(({ about, question }) => about === 'use' && question)?.reason
