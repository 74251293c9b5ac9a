/**
 * Sets advice apart in the reports that people read. **Advice** is a warning about general good practice, or about something that is
 * usually deliberate. It takes one line for each rule, so that it does not bury the findings that predict a failure.
 *
 * An **unconfirmed** warning, which depends on something that the checker cannot see, is shortened in the same way. A finding that may
 * become an error once the user answers a question is neither: see `awaiting.ts`.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { type Finding, headline, placeText } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import { isUnconfirmed, whyNotDeployed } from '../../model/findings/grade.ts'
import type { GraphNode } from '../../model/results/graph-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { ruleNamed } from '../../rules/registry.ts'
import { countsAsAdvice, mayBeShortened } from '../results/advice.ts'
import { questionsOf } from '../results/questions.ts'
import { selfContainedOffer } from '../results/self-contained-offer.ts'
import { rankedFindings } from './causes.ts'
import { exceededThreshold, type ReadableReport } from './wording.ts'

export interface AdviceOptions {
  /** The rules whose advice and unconfirmed warnings are shown like any other warning. */
  readonly fullAdvice?: 'all' | readonly string[] | undefined
  /** Every warning is shown in full. The verdict counts as it does without this. */
  readonly verbose?: boolean | undefined
}

/**
 * Whether a finding is an unconfirmed warning that may be set apart. One with a `gap`, which says that something was not checked, must stay
 * among the findings, because the report counts the gaps from them.
 */
const dependsOnUnseen = (finding: Finding): boolean => !finding.gap && isUnconfirmed(finding)

export interface ReadableNode extends GraphNode {
  /** Its most severe findings are advice, which the report does not call warnings. */
  readonly isAdvice?: true
}

/** Marks the objects in the graph of the HTML report whose only warnings are advice, so that they are not drawn as warnings. */
function withAdviceInGraph(application: ApplicationResult, isAdvice: (finding: Finding) => boolean): ApplicationResult {
  const { graph, findings } = application
  if (!graph) return application
  const warnings = groupBy(
    findings.filter((finding) => levelOf(finding) === 'warning'),
    ({ object = '' }) => object,
  )
  const mark = (node: GraphNode): ReadableNode =>
    node.level === 'warning' && warnings.get(node.object)?.every(isAdvice) ? { ...node, isAdvice: true } : node
  return { ...application, graph: { ...graph, nodes: graph.nodes.map(mark) } }
}

/** Moves advice and unconfirmed warnings out of the findings, unless they fail the run, and adds the questions. */
export function withAdviceApart(report: Report, exit: number, options: AdviceOptions): ReadableReport {
  const { fullAdvice = [], verbose } = options
  const additions = { questions: questionsOf(report), selfContainedOffer: selfContainedOffer(report, exit) }
  // A verbose report sets nothing apart, but its verdict must give the same counts as that of the short one.
  if (verbose) return { ...report, ...additions, countedAs: withAdviceApart(report, exit, { fullAdvice }) }
  // This is set if the run fails only because of `--fail-on` or `--strict`. Whatever may be the reason for that must be shown in full.
  const threshold = exceededThreshold(report, exit)
  const mayFailOnAdvice = threshold !== undefined && threshold.failOn !== 'warning'
  if (fullAdvice === 'all' || mayFailOnAdvice) return { ...report, ...additions }
  const isAdvice = (finding: Finding): boolean => countsAsAdvice(finding, fullAdvice)
  const isShortened = (finding: Finding): boolean => {
    if (threshold || isAdvice(finding) || !mayBeShortened(finding, fullAdvice)) return false
    const mayNotBeDeployed = whyNotDeployed(finding) !== undefined
    // With a base, every finding is one that the change adds, which is evidence of a mistake.
    return mayNotBeDeployed || (!report.base && dependsOnUnseen(finding))
  }
  const withoutAdvice = <Part extends Pick<Report, 'findings'>>(part: Part): Part => ({
    ...part,
    findings: part.findings.filter((finding) => !isAdvice(finding) && !isShortened(finding)),
  })
  return {
    ...withoutAdvice(report),
    applications: report.applications.map((one) => withoutAdvice(withAdviceInGraph(one, isAdvice))),
    checks: report.checks.map(withoutAdvice),
    ...additions,
    advice: rankedFindings(report).filter(isAdvice),
    unconfirmed: rankedFindings(report).filter(isShortened),
  }
}

export interface AdviceLine {
  readonly findings: readonly Finding[]
  /** `A container is privileged: 3 findings, first at web.yaml:5:3` */
  readonly text: string
  /** `kubefold explain privileged-container` */
  readonly command: string
}

/** The line for the advice of one rule, which begins with the description of that rule. */
function adviceLine(rule: string, findings: readonly Finding[]): AdviceLine {
  // If only these findings are advice, and not the whole rule, its description would claim a failure. The first finding is quoted instead.
  if (!ruleNamed(rule)!.isAdvice) return quotingLine(rule, findings)
  const description = ruleNamed(rule)!.description.replace(/\.$/, '')
  const at = findings.length > 1 ? 'first at' : 'at'
  const text = `${description}: ${counted(findings.length, 'finding')}, ${at} ${placeText(findings[0]!.place)}`
  return { findings, text, command: `kubefold explain ${rule}` }
}

export const adviceLines = ({ advice = [] }: ReadableReport): readonly AdviceLine[] =>
  [...groupBy(advice, ({ rule }) => rule)].map(([rule, findings]) => adviceLine(rule, findings))

export const UNCONFIRMED_TITLE = 'Warnings that depend on what kubefold cannot see'

/** A longer message is cut, because the error of a tool may contain whole objects. */
const MAX_HEADLINE = 300

/** The line quotes the first finding, so that a reader who knows the cluster can judge it. */
function quotingLine(rule: string, findings: readonly Finding[]): AdviceLine {
  const first = findings[0]!
  const others = findings.length > 1 ? `, and ${findings.length - 1} more` : ''
  const notDeployed = whyNotDeployed(first)
  const excuse = notDeployed ? ` (perhaps not in use: ${notDeployed})` : ''
  const whole = headline(first).split('\n')[0]!
  const statement = whole.length > MAX_HEADLINE ? `${whole.slice(0, MAX_HEADLINE)}…` : whole
  const text = `${placeText(first.place)}: ${levelOf(first)}: ${statement}${others}${excuse}`
  return { findings, text, command: `kubefold explain ${rule}` }
}

/** One line for each rule. Its findings in files that may not be deployed get a separate line, which says so. */
export const quotingLines = (findings: readonly Finding[]): readonly AdviceLine[] =>
  [...groupBy(findings, (finding) => `${finding.rule} ${whyNotDeployed(finding) !== undefined}`).values()].map((same) =>
    quotingLine(same[0]!.rule, same),
  )

export const unconfirmedLines = ({ unconfirmed = [] }: ReadableReport): readonly AdviceLine[] =>
  quotingLines(unconfirmed)
