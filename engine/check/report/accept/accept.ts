/**
 * Marks findings as accepted, so that they no longer fail `kubefold check` or `kubefold risks`. It applies, in order: ignore annotations,
 * `ignore`, `lints` and `severity` in the Config, the baseline (a file of known findings), and the findings that the
 * old revision (`--base`) has too. The errors that remain then get the doubts about their deployment.
 */

import { groupBy } from '../../../std/group-by.ts'
import { isConditionalVerdict, withoutConditionalPass } from '../../findings/checks/check-conditional.ts'
import { unusedIgnoreRule } from '../../findings/config/unused-ignore.ts'
import { createFinding } from '../../findings/rule.ts'
import type { DeployedSources } from '../../load/deployed/deployed-sources.ts'
import type { Sources } from '../../load/discovery/discover.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Config, IgnoreEntry } from '../../model/applications/config.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { findingKey, levelOf } from '../../model/findings/finding-level.ts'
import { withConfiguredSeverity } from '../../model/findings/grade.ts'
import { isRiskRule } from '../../model/findings/risk-rule.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { AcceptedFinding, ApplicationResult, Report } from '../../model/results/report.ts'
import { severitySettingOf } from '../../rules/configured-severity.ts'
import { isTurnedOffByName } from '../../rules/lints/lints.ts'
import { canonicalRule } from '../../rules/registry.ts'
import { isKnownRule, ruleRequires } from '../../rules/rule-names.ts'
import { coverageGapOf } from '../results/coverage.ts'
import { allFindings } from '../results/findings.ts'
import type { AcceptOptions } from './accept-options.ts'
import { acceptedKeys, baselineEntriesOf, type LoadedBaseline, oldFormatNote, staleEntries } from './baseline.ts'
import { baselineText } from './baseline-file.ts'
import { settleBehindAccepted } from './behind-accepted.ts'
import { confirmationsOf } from './confirmations.ts'
import { withConfirmLines, withoutGuessesListedInConfirm } from './confirmed-guesses.ts'
import { withDeploymentDoubts } from './deployment-doubts.ts'
import { type RunScope, runScopeOf } from './extent.ts'
import {
  annotationFinder,
  annotationKey,
  annotationsOf,
  deployerFinder,
  entriesForAnyRisk,
  entryFinder,
  placesOfObject,
  unknownRule,
  unusedAnnotation,
  unusedEntry,
} from './ignores.ts'
import { type BaseFindings, findingsAlsoInBase, knownFindings } from './known-findings.ts'
import { unusedImageRules } from './unused-image-rules.ts'

export interface AcceptInput {
  readonly files: FileTree
  readonly options: AcceptOptions
  readonly applications: readonly Application[]
  readonly checkFiles: Sources['checkFiles']
  readonly templates?: DeployedSources['templates']
  readonly hasIgnoredSettings?: boolean | undefined
  readonly baseline: LoadedBaseline | undefined
  readonly base?: BaseFindings | undefined
}

type AcceptanceRule = (finding: Finding) => Finding | AcceptedFinding

interface FindingLists {
  readonly findings: readonly Finding[]
  readonly accepted?: readonly AcceptedFinding[]
}

const isAccepted = (finding: Finding): finding is AcceptedFinding => 'acceptedBy' in finding

/** Replaces the findings of a part of the report. Those that are marked as accepted join its `accepted` list. */
export function withFindings<One extends FindingLists>(part: One, all: readonly Finding[]): One {
  const accepted = [...(part.accepted ?? []), ...all.filter(isAccepted)]
  return { ...part, findings: all.filter((one) => !isAccepted(one)), ...(accepted.length > 0 && { accepted }) }
}

const applyDecision = <One extends FindingLists>(part: One, decide: AcceptanceRule): One =>
  withFindings(part, part.findings.map(decide))

/** `decideIn` gets an application, or nothing for Checks and other findings. */
function applyDecisionToReport(report: Report, decideIn: (application?: ApplicationResult) => AcceptanceRule): Report {
  const decide = decideIn()
  return {
    ...applyDecision(report, decide),
    applications: report.applications.map((one) => applyDecision(one, decideIn(one))),
    checks: report.checks.map((check) => applyDecision(check, decide)),
  }
}

/** Applies the Config's `severity`. An inconclusive finding or a failed build then takes that severity, but still counts as a gap in the coverage. */
function withSeverity(finding: Finding, config: Config): Finding | AcceptedFinding {
  const setting = severitySettingOf(finding, config)
  if (!setting || setting.severity === 'default') return finding
  if (setting.severity === 'off') return { ...finding, acceptedBy: 'severity' }
  if (setting.severity === 'error' && isConditionalVerdict(finding)) return withoutConditionalPass(finding)
  const { isInconclusive: _, ...rest } = finding
  const gap = coverageGapOf(finding)
  return withConfiguredSeverity({ ...rest, ...(gap && { gap }) }, setting.severity)
}

/** The ignores that have matched a finding. */
type UsedIgnores = Set<IgnoreEntry | string>

const applicationKey = ({ environment, name, path }: Pick<Application, 'environment' | 'name' | 'path'>): string =>
  JSON.stringify([environment, name, path])

function applicationFinder(
  report: Report,
  applications: readonly Application[],
): (result: ApplicationResult) => Application | undefined {
  const sources = groupBy(applications, applicationKey)
  const results = groupBy(report.applications, applicationKey)
  // Applications with the same key are in the same order in both lists.
  return (result) => {
    const key = applicationKey(result)
    return sources.get(key)?.[results.get(key)!.indexOf(result)]
  }
}

/** A result may come from the cache, so it gets the evidence of its application only now. */
function withEvidence(report: Report, applications: readonly Application[]): Report {
  const applicationOf = applicationFinder(report, applications)
  const results = report.applications.map((result) => {
    const evidence = applicationOf(result)?.evidence
    return evidence ? { ...result, evidence } : result
  })
  return { ...report, applications: results }
}

function withIgnores(report: Report, input: AcceptInput, used: UsedIgnores): Report {
  const { files, applications, checkFiles, options } = input
  const deployersOf = deployerFinder(applications)
  const entriesFor = entryFinder(files, options.config)
  const everything = (): readonly Manifest[] => [
    ...applications.flatMap(({ manifests }) => manifests),
    ...checkFiles.flatMap(({ path, text }) => readManifests(text, path).manifests),
  ]
  const applicationOf = applicationFinder(report, applications)
  return applyDecisionToReport(report, (result) => {
    const application = result && applicationOf(result)
    const deployers = application ? deployersOf(application) : []
    const manifests = application?.manifests ?? everything()
    const annotationsFor = annotationFinder(manifests, deployers)
    // The client of a broken workload has no finding of its own, but an entry for it is not outdated.
    for (const { object, place } of result?.objects.filter(({ verdict }) => verdict === 'not ready') ?? [])
      for (const entry of entriesFor({ rule: 'not-ready', object, place }, deployers)) used.add(entry)
    return (finding) => {
      const annotations = annotationsFor(finding)
      const entries = entriesFor(finding, deployers, () => placesOfObject(finding, manifests))
      for (const ignore of [...annotations.map(annotationKey), ...entries]) used.add(ignore)
      if (annotations[0]) return { ...finding, acceptedBy: 'annotation', reason: annotations[0].reason }
      if (entries[0]) return { ...finding, acceptedBy: 'ignore', reason: entries[0].reason }
      // `predictedBy` names the lints that warn of what a scenario found. Turning one off accepts the scenario's finding too.
      const turnedOff = finding.predictedBy?.find((lint) =>
        isTurnedOffByName(lint, [options.lints, options.config.lints]),
      )
      if (turnedOff) return { ...finding, acceptedBy: 'lints', reason: `the lint ${turnedOff} is turned off` }
      return withSeverity(finding, options.config)
    }
  })
}

function unusedIgnores(report: Report, input: AcceptInput, runScope: RunScope, used: UsedIgnores): readonly Finding[] {
  const { applications, options } = input
  const { ignore = [], severity = [], shadowedRules = [], directory } = options.config
  const checksWholeRepository =
    runScope.covers(['.']) || (options.config.file !== undefined && runScope.covers([runScope.pathOf(directory)]))
  const deployers = new Set(applications.flatMap(({ deployedBy }) => (deployedBy ? titleOf(deployedBy) : [])))
  const annotations = checksWholeRepository
    ? applications.flatMap(({ manifests }) => manifests.flatMap(annotationsOf))
    : []
  const forRisks = entriesForAnyRisk(input.files, options.config, applications)
  const found = new Set(allFindings(report).map(({ rule }) => rule))
  return [
    ...ignore.flatMap((entry, index) =>
      used.has(entry) || forRisks.has(entry) ? [] : unusedEntry(entry, index, runScope, checksWholeRepository),
    ),
    ...severity
      .filter(({ rule }) => !isKnownRule(rule) && !found.has(canonicalRule(rule)))
      .map(({ rule, place }) => unknownRule(`severity.${rule}`, rule, place)),
    ...shadowedRules.map(({ place, ...rule }) =>
      createFinding(unusedIgnoreRule, { place }, { type: 'shadowed-image-rule', ...rule }),
    ),
    ...unusedImageRules(input, checksWholeRepository && runScope.hasExamined(unusedIgnoreRule.name, undefined)),
    // An annotation in a fetched (`<remote>`) file is not reported, because the user cannot remove it.
    ...annotations
      .filter(
        (one) => !used.has(annotationKey(one)) && !runScope.pathOf(one.manifest.place.file).startsWith('<remote>'),
      )
      .flatMap((one) => unusedAnnotation(one, runScope, deployers.has(titleOf(one.manifest)))),
  ]
}

function withBaseline(report: Report, { options, baseline }: AcceptInput, runScope: RunScope): Report {
  if (!baseline && !options.writesBaseline) return report
  // Each command writes only the entries of its own rules.
  const isOwn = ({ rule }: Finding): boolean => isRiskRule(rule) === Boolean(options.findsRisks)
  const findings = allFindings(report)
  const entries = baselineEntriesOf(options.writesBaseline ? findings.filter(isOwn) : findings, runScope)
  const keys = options.writesBaseline ? new Set(entries.keys()) : acceptedKeys(baseline!, entries)
  const decide: AcceptanceRule = (finding) =>
    keys.has(findingKey(finding)) ? { ...finding, acceptedBy: 'baseline' } : finding
  const text = options.writesBaseline && baselineText({ paths: runScope.paths, findings: [...entries.values()] })
  return { ...applyDecisionToReport(report, () => decide), ...(text && { baseline: text }) }
}

const isErrorOrInconclusive = (finding: Finding): boolean => ['error', 'inconclusive'].includes(levelOf(finding))

/** Marks a Check as waived, so that it cannot fail the run, if all its failures were accepted or lowered to warnings. */
function withWaiver(check: CheckResult, before: CheckResult): CheckResult {
  const wasReported = before.findings.some((one) => isErrorOrInconclusive(one) && ruleRequires(one.rule, 'check-file'))
  return wasReported && !check.findings.some(isErrorOrInconclusive) ? { ...check, isWaived: true } : check
}

/** The base's own Config decides the severities of its findings. */
function withBaseSeverities({ config, applications, others }: BaseFindings): BaseFindings {
  const graded = (findings: readonly Finding[]): readonly Finding[] => findings.map((one) => withSeverity(one, config))
  return { config, applications: applications.map(graded), others: graded(others) }
}

const acceptingKnown =
  (known: ReadonlySet<Finding>): AcceptanceRule =>
  (finding) =>
    known.has(finding) ? { ...finding, acceptedBy: 'base' } : finding

/** The findings about ignores and baseline entries that matched nothing. Those of ignores that the base has too are accepted. */
function unusedSettings(
  report: Report,
  afterIgnores: Report,
  input: AcceptInput,
  runScope: RunScope,
  used: UsedIgnores,
): FindingLists {
  const { options, baseline, base } = input
  const stale = baseline && !options.writesBaseline ? staleEntries(baseline, allFindings(afterIgnores), runScope) : []
  const oldFormat = baseline && input.hasIgnoredSettings ? [oldFormatNote(baseline)] : []
  const unused = [...unusedIgnores(report, input, runScope, used), ...stale, ...oldFormat]
  const inputOfBase = base && { ...input, options: { ...options, config: base.config } }
  const unusedInBase = inputOfBase ? unusedIgnores(report, inputOfBase, runScope, used) : []
  const known = new Set(findingsAlsoInBase(unused, unusedInBase))
  const { findings, accepted } = applyDecision<FindingLists>({ findings: unused }, acceptingKnown(known))
  const graded = findings.map((finding) => withSeverity(finding, options.config))
  return { findings: graded.filter((finding) => !isAccepted(finding)), ...(accepted && { accepted }) }
}

export function acceptFindings(report: Report, input: AcceptInput): Report {
  const runScope = runScopeOf(input.files, report, input.options)
  const used: UsedIgnores = new Set()
  const afterIgnores = withIgnores(report, input, used)
  const afterBaseline = withBaseline(afterIgnores, input, runScope)
  // A finding that both the baseline and the base have must not excuse a second instance.
  const known = input.base && knownFindings(afterIgnores, withBaseSeverities(input.base))
  const afterBase = known ? applyDecisionToReport(afterBaseline, () => acceptingKnown(known)) : afterBaseline
  const confirmed = confirmationsOf(input.files, input.options)
  const evidenced = withEvidence(withoutGuessesListedInConfirm(afterBase, confirmed), input.applications)
  const doubted = withDeploymentDoubts(evidenced, {
    files: input.files,
    confirmed,
    templates: input.templates,
    knowsOtherObjects: Boolean(input.options.config.existing?.length || input.options.config.assumedPaths?.length),
    applicationOf: applicationFinder(evidenced, input.applications),
    isEnforced: (finding) => severitySettingOf(finding, input.options.config)?.severity === 'error',
  })
  const result = withConfirmLines(doubted, confirmed)
  const unused = unusedSettings(report, afterIgnores, input, runScope, used)
  return settleBehindAccepted({
    ...result,
    findings: [...result.findings, ...unused.findings],
    ...(unused.accepted && { accepted: [...(result.accepted ?? []), ...unused.accepted] }),
    checks: result.checks.map((check, index) => withWaiver(check, report.checks[index]!)),
  })
}
