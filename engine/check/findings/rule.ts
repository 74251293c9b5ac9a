/**
 * A rule is one kind of finding. Its definition has its documentation, and writes its text from a typed cause. The stage that detects the
 * problem supplies only the place and the cause, and later stages read the cause, never the text.
 *
 * The text is only compared, to tell whether two findings are the same, and searched for the user's own names and values. Text from Helm,
 * the API server or a parser becomes typed fields in a file whose header names the source of that text. `own-text.long.test.ts` checks this.
 */
import type { OptionalDoubt } from '../model/findings/doubt.ts'
import {
  type Cause,
  type Finding,
  type FindingLocation,
  PACKAGED_LINE,
  type Place,
  type Severity,
} from '../model/findings/finding.ts'
import { withDoubts } from '../model/findings/grade.ts'

/** What a run must do before the rule can report anything: simulate, compare with `--base`, use `--search-values` or `--fetch-images`, or run a Check. */
export type Requirement = 'simulation' | 'base' | 'search-values' | 'fetch-images' | 'check-file'

export interface RuleDocumentation {
  /** The name in reports, annotations, kubefold.yaml and baselines. */
  readonly name: string
  /** The impact of its findings, unless the text of a cause has another. */
  readonly severity: Severity
  /** Its warnings are advice: general good practice, or something that is usually deliberate. They predict no failure. */
  readonly isAdvice?: boolean
  /** What it finds, in one sentence. */
  readonly description: string
  /** Why that matters. */
  readonly why: string
  /** What to do about it in general. A finding has its own, more specific fix. */
  readonly fix: string
  readonly requires?: readonly Requirement[]
}

/** The part of a finding that follows from its cause. */
export interface FindingText
  extends Pick<
    Finding,
    | 'message'
    | 'because'
    | 'brief'
    | 'fix'
    | 'fixFiles'
    | 'isFixTried'
    | 'gap'
    | 'isInconclusive'
    | 'isAdvice'
    | 'foldPattern'
    | 'isWrongKey'
    | 'isAboutUrlPath'
    | 'rootCause'
    | 'baselineId'
  > {
  /** The impact: the severity if the finding is true. Uncertainty belongs in `doubt`, and `grade.ts` weighs the two. */
  readonly severity?: Severity
  readonly doubt?: OptionalDoubt
}

export interface Rule<RuleCause extends Cause> extends RuleDocumentation {
  readonly describe: (cause: RuleCause) => FindingText
}

function withPackagedLine(described: FindingText, place: Place | undefined): FindingText {
  const packaged = place?.[PACKAGED_LINE]
  if (!packaged) return described
  const { helmPath, line, text } = packaged
  const detail = `In the packaged template ${helmPath}:${line}${text ? `: ${text}` : ''}`
  return { ...described, because: [detail, ...(described.because ?? [])] }
}

export function createFinding<RuleCause extends Cause>(
  rule: Rule<RuleCause>,
  { place, object }: FindingLocation,
  cause: NoInfer<RuleCause>,
): Finding {
  const { doubt, ...text } = withPackagedLine(rule.describe(cause), place)
  const finding: Finding = {
    severity: rule.severity,
    rule: rule.name,
    place,
    ...(object !== undefined && { object }),
    ...text,
    cause,
  }
  return withDoubts(finding, doubt ? [doubt] : [])
}

/**
 * The cause of a finding of this rule. Undefined for another rule, and for a masked cause: one that is reduced to its `type`, because its
 * other fields may hold the value of a Secret.
 */
export function causeUnder<RuleCause extends Cause>(rule: Rule<RuleCause>, finding: Finding): RuleCause | undefined {
  const { cause } = finding
  return finding.rule === rule.name && cause && !cause.isMasked ? (cause as RuleCause) : undefined
}
