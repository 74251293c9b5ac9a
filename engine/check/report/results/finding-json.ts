/** Converts findings and questions to JSON. Programs rely on these fields. */

import { type Finding, isFixUntried } from '../../model/findings/finding.ts'
import { findingKey } from '../../model/findings/finding-level.ts'
import { awaitsAnswer, guessesOf, isSuggestion, whyNotDeployed } from '../../model/findings/grade.ts'
import type { Report } from '../../model/results/report.ts'
import { outputNamesOf } from '../../rules/output-names.ts'
import { allFindings, type ReportedFinding } from './findings.ts'
import { type PlaceJson, placeJson } from './json-fields.ts'
import { type OpenQuestion, questionsOf } from './questions.ts'

/** The fields of a finding that JSON has in another form, or that are internal or only for the reports that people read. */
type ReplacedField =
  | 'place'
  | 'severity'
  | 'rule'
  | 'isLint'
  | 'isInconclusive'
  | 'baselineId'
  | 'formerIdentity'
  | 'cause'
  | 'foldPattern'
  | 'isWrongKey'
  | 'isAboutUrlPath'
  | 'isFixTried'
  | 'isAdvice'
  | 'impact'
  | 'doubts'

/** The fields that JSON adds to those of a `Finding`. The optional ones are present where they apply. */
export interface AddedFields extends PlaceJson {
  severity: Finding['severity']
  /** The current name of its rule or lint. */
  ruleName: string
  /** The lint that made the finding. If that lint was renamed, this has its former name, and `rule` its current one. */
  lint?: string
  /** For most findings that no lint made, what kind of problem it is, such as `scenario/drain`. */
  rule?: string
  /** Whether `fix` was simulated. Present for a broken Check, a failed scenario, and an outage or a stuck rollout of a change. */
  fixTried?: boolean
  /** The guesses about the repository because of which an error was lowered to a warning. */
  guesses?: ReturnType<typeof guessesOf>
  /** Why the file may not be deployed, for example because no deploy command names it. */
  notDeployed?: string
  /** The checker could not decide. */
  inconclusive?: boolean
  /** The mistake may be in the values that `--search-values` invented. The severity is then `note`. */
  suggestion?: boolean
}

/**
 * Converts a finding to JSON. If it has a `fix` and no details under `because`, the fix is repeated there, because programs that are older
 * than the field `fix` read it from `because`.
 */
export function findingJson<One extends ReportedFinding>(reported: One): Omit<One, ReplacedField> & AddedFields {
  const {
    place,
    severity,
    rule,
    isLint: _isLint,
    isInconclusive,
    baselineId: _,
    formerIdentity: _formerIdentity,
    cause: _cause,
    foldPattern: _foldPattern,
    isWrongKey: _isWrongKey,
    isAboutUrlPath: _isAboutUrlPath,
    isFixTried,
    isAdvice: _isAdvice,
    impact: _impact,
    doubts: _doubts,
    ...finding
  } = reported
  const guesses = guessesOf(reported)
  const notDeployed = whyNotDeployed(reported)
  const because = finding.because?.length || !finding.fix ? finding.because : [finding.fix]
  return {
    ...placeJson(place),
    severity,
    ...outputNamesOf(reported),
    ...finding,
    ruleName: rule,
    ...(because && { because }),
    ...(finding.fix && (isFixTried || isFixUntried(reported)) && { fixTried: isFixTried === true }),
    ...(guesses.length > 0 && { guesses }),
    ...(notDeployed !== undefined && { notDeployed }),
    ...(isInconclusive && { inconclusive: true }),
    ...(isSuggestion(reported) && { suggestion: true }),
  }
}

export interface QuestionJson {
  text: string
  /** Why kubefold asks. A reason has a place if it points to a file. */
  reasons: ({ reason: string } & Partial<PlaceJson>)[]
  /** The lines for kubefold.yaml that answer it. */
  config?: string
  /** The command that answers it. */
  command?: string
  /** What to do, in words. */
  remedy?: string
  /**
   * How to make the findings errors, if the answer in `config` would not. Its `config` is the line for kubefold.yaml, and its `condition`
   * says when to write that.
   */
  toFail?: NonNullable<OpenQuestion['toFail']>
  /** The indexes, in the report's `findings`, of all findings that depend on the answer. */
  findings: number[]
  /** The indexes of those findings that may become errors. */
  awaiting: number[]
  /** The charts or objects that cannot be checked until the question is answered. */
  notChecked?: readonly string[]
}

/** @param indexes The position of each finding in the list `findings`, by its key. */
function questionJson(question: OpenQuestion, indexes: ReadonlyMap<string, number>): QuestionJson {
  const { text, reasons, config, command, remedy, toFail, findings, leftOut } = question
  return {
    text,
    reasons: reasons.map(({ reason, place }) => ({ reason, ...(place && placeJson(place)) })),
    ...(config !== undefined && { config }),
    ...(command !== undefined && { command }),
    ...(remedy !== undefined && { remedy }),
    ...(toFail && { toFail }),
    findings: findings.map((finding) => indexes.get(findingKey(finding))!),
    awaiting: findings.filter(awaitsAnswer).map((finding) => indexes.get(findingKey(finding))!),
    ...(leftOut && { notChecked: leftOut.names }),
  }
}

export function questionsJson(report: Report): QuestionJson[] {
  const indexes = new Map(allFindings(report).map((finding, index) => [findingKey(finding), index]))
  return questionsOf(report).map((question) => questionJson(question, indexes))
}
