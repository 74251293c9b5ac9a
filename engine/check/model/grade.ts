/** Decides the severity of a finding from its impact and its doubts. No other file lowers an error. */
import type { Doubt } from './doubt.ts'
import type { Finding, Severity } from './finding.ts'

/** The severity that the finding has if it is true. */
export const impactOf = ({ impact, severity }: Finding): Severity => impact ?? severity

/** Only what is known can fail a check. */
const severityOf = (impact: Severity, doubts: readonly Doubt[]): Severity =>
  impact === 'error' && doubts.length > 0 ? 'warning' : impact

/** Adds doubts to a finding, and grades it again. */
export function withDoubts(finding: Finding, added: readonly Doubt[]): Finding {
  if (added.length === 0) return finding
  const impact = impactOf(finding)
  const doubts = [...(finding.doubts ?? []), ...added]
  return { ...finding, impact, doubts, severity: severityOf(impact, doubts) }
}

/** Whether the finding becomes an error if the answers to its questions confirm what the checker has assumed. */
export const awaitsAnswer = (finding: Finding): boolean =>
  impactOf(finding) === 'error' && finding.severity === 'warning'

/** Whether the finding has a doubt, and no evidence against that doubt. Reports for people shorten such a warning. */
export const isUnconfirmed = ({ isUnconfirmed, doubts = [] }: Finding): boolean =>
  isUnconfirmed === true || doubts.some(({ hasEvidence }) => !hasEvidence)

/** Whether the values that a search has tried may be to blame for the finding. */
export const isSuggestion = ({ isSuggestion }: Finding): boolean => isSuggestion === true

/** The subjects of the guesses on which the finding rests. */
export const guessesOf = ({ doubts = [] }: Finding): readonly string[] =>
  doubts.flatMap(({ guessedSubject }) => guessedSubject ?? [])

/** Why the file of the finding may not be deployed, if the user is asked about that. */
export const whyNotDeployed = ({ doubts = [] }: Finding): string | undefined =>
  doubts.find(({ about, question }) => about === 'use' && question)?.reason
