/**
 * Converts the report of `kubefold check` to its JSON output. Programs rely on these fields: add to them, and never
 * rename or remove one.
 */

import type { Millis } from '../../../std/time.ts'
import type { Assumption } from '../../model/assumption.ts'
import type { ChangeResult } from '../../model/change-result.ts'
import type {
  CheckResult,
  Counterexample,
  FaultBounds,
  TimelineEntry,
  Unavailability,
} from '../../model/check-result.ts'
import { evidenceText, isDeployed } from '../../model/deployment-evidence.ts'
import { isFixUntried, type PACKAGED_LINE, type Place } from '../../model/finding.ts'
import { findingKey } from '../../model/finding-level.ts'
import { awaitsAnswer, guessesOf, isSuggestion, whyNotDeployed } from '../../model/grade.ts'
import { minorText, SIMULATED_MINOR } from '../../model/kubernetes-version.ts'
import type { ApplicationResult, Report } from '../../model/report.ts'
import type { ReplicaSeries, WorkloadOutcome } from '../../model/scenario-result.ts'
import { outputNamesOf } from '../../rules/output-names.ts'
import { countActions, countFindings, countsOf } from './counts.ts'
import { coverageOf } from './coverage.ts'
import { applicationOutcome, environmentsOf } from './environments.ts'
import { outcomeAt, runVerdictOf } from './exit-code.ts'
import { faultCoverageJson } from './fault-coverage-json.ts'
import { allAccepted, allFindings, type ReportedFinding, uniqueNames } from './findings.ts'
import { fixSearchJson } from './fixes-json.ts'
import { limitJson } from './limit-json.ts'
import { type OpenQuestion, questionsOf } from './questions.ts'
import { type AssumedSubjects, checkRestsOn, scenariosRestOn } from './rests-on.ts'
import { runSeriesJson, trafficResultJson } from './run-metrics-json.ts'

const DEFAULT_NODES = 3

/** Changes only the type: the symbol key of a place is dropped when the JSON is written. */
const placeJson = (place: Place): Omit<Place, typeof PACKAGED_LINE> => place

const inSeconds = (time: Millis | undefined): number | null => (time === undefined ? null : time / 1000)

/** The time that the slowest application needed; undefined if one of them never became ready. */
export function readyAfterOf({ applications }: Report): Millis | undefined {
  const times = applications.flatMap(({ readyAfter }) => readyAfter ?? [])
  return times.length === applications.length ? Math.max(0, ...times) : undefined
}

/** The size of the largest cluster. */
export const nodesOf = ({ applications, nodes = DEFAULT_NODES }: Report): number =>
  Math.max(0, ...applications.map((application) => application.nodes)) || nodes

/**
 * Leaves out the fields that are internal or only for the reports that people read. Programs that predate `fix` read
 * the remedy from `because`, so it is repeated there if there are no other details.
 */
function findingJson<One extends ReportedFinding>(reported: One) {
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

/** @param indexes The position of each finding in the list `findings`, by its key. */
function questionJson(question: OpenQuestion, indexes: ReadonlyMap<string, number>) {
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

function questionsJson(report: Report) {
  const indexes = new Map(allFindings(report).map((finding, index) => [findingKey(finding), index]))
  return questionsOf(report).map((question) => questionJson(question, indexes))
}

const seriesJson = ({ workload, points, outages }: ReplicaSeries) => ({
  workload,
  points: points.map(({ at, ...counts }) => ({ atSeconds: at / 1000, ...counts })),
  outages: outages.map(({ from, until }) => ({ fromSeconds: from / 1000, untilSeconds: until / 1000 })),
})

const changeJson = ({ status, tool, plan, isIncomplete, duration, availability = [] }: ChangeResult) => ({
  status,
  tool,
  isIncomplete: isIncomplete === true,
  steadyAfterSeconds: inSeconds(duration),
  plan: plan
    ? { ...plan, objects: plan.objects.map(({ place, ...change }) => ({ ...change, ...placeJson(place) })) }
    : null,
  counts: countActions(plan),
  availability: availability.map(seriesJson),
})

function applicationJson(application: ApplicationResult) {
  const { name, type, path, environment, deployedBy, evidence, nodes, readyAfter, objects, findings, change } =
    application
  return {
    name,
    type,
    path,
    environment: environment ?? null,
    deployedBy: deployedBy ?? null,
    ...(evidence && { evidence: { deployed: isDeployed(evidence), reason: evidenceText(evidence) } }),
    outcome: applicationOutcome(application),
    nodes,
    readyAfterSeconds: inSeconds(readyAfter),
    objects: objects.length,
    ...countFindings(findings),
    ...(change && { change: changeJson(change) }),
  }
}

const workloadJson = ({ workload, staysAvailable, finishes, outage, mayFail, cause }: WorkloadOutcome) => ({
  workload,
  staysAvailable: staysAvailable ?? null,
  finishes: finishes ?? null,
  outageSeconds: outage / 1000,
  ...(mayFail && { mayFail }),
  ...(cause && { cause }),
})

const unavailabilityJson = ({ subject, measured, duration, hasEnded }: Unavailability) => ({
  subject,
  measured,
  seconds: duration / 1000,
  ended: hasEnded,
})

const timelineEntryJson = ({ at, actor, message }: TimelineEntry) => ({ atSeconds: at / 1000, actor, message })

const counterexampleJson = ({
  seed,
  at,
  steps,
  timeline,
  laterTimeline,
  spread,
  outage,
  unavailability,
  isInInstallation,
}: Counterexample) => ({
  seed,
  ...(isInInstallation && { isInInstallation }),
  atSeconds: at / 1000,
  steps,
  timeline: timeline.map(timelineEntryJson),
  ...(laterTimeline && { laterTimeline: laterTimeline.map(timelineEntryJson) }),
  ...(spread && { spread: spread.map(({ at, ...entry }) => ({ atSeconds: at / 1000, ...entry })) }),
  ...(outage && { outageSeconds: outage.duration / 1000, outageEnded: outage.hasEnded }),
  ...(outage?.view && { conditionView: outage.view }),
  ...(unavailability && { unavailability: unavailabilityJson(unavailability) }),
})

const restsOnJson = (restsOn: readonly AssumedSubjects[]) => restsOn.length > 0 && { restsOn }

const faultBoundsJson = ({ kinds, max, maxDuration }: FaultBounds) => ({
  kinds,
  max,
  maxDurationSeconds: inSeconds(maxDuration),
})

function checkJson(check: CheckResult) {
  const { name, place, runs, expectations, faultBounds, counterexample, traffic, series, isWaived } = check
  return {
    name,
    ...placeJson(place),
    runs,
    expectations: expectations.map((one) => ({
      ...one,
      ...(one.verdict === 'held' && restsOnJson(checkRestsOn(check))),
    })),
    ...(check.toleratedFailures && { toleratedFailures: check.toleratedFailures }),
    ...(faultBounds && { faultBounds: faultBoundsJson(faultBounds) }),
    ...(check.faultCoverage && { faultCoverage: faultCoverageJson(check.faultCoverage) }),
    ...(isWaived && { accepted: true }),
    ...(counterexample && { counterexample: counterexampleJson(counterexample) }),
    ...(check.limit && { limit: limitJson(check.limit, counterexampleJson) }),
    ...(traffic && { traffic: traffic.map(trafficResultJson) }),
    ...(series && { series: runSeriesJson(series) }),
  }
}

const assumptionsJson = (
  assumptions: readonly Assumption[],
  owner: { readonly application?: string; readonly check?: string },
) =>
  assumptions.map(({ place, standInFields: _, type: _type, ...assumption }) => ({
    ...assumption,
    ...placeJson(place),
    ...owner,
  }))

function environmentsJson(report: Report) {
  return environmentsOf(report).flatMap(({ name, applications }) => {
    if (name === undefined) return []
    const outcomes = applications.map(applicationOutcome)
    const worst = (['failed', 'inconclusive', 'passed', 'unchanged'] as const).find((outcome) =>
      outcomes.includes(outcome),
    )
    const searches = report.searches?.filter(({ environment }) => environment === name) ?? []
    const coverage = coverageOf({ ...report, applications, checks: [], findings: [], accepted: [], searches })
    return [{ name, outcome: worst ?? 'not checked', applications: applications.map((one) => one.name), coverage }]
  })
}

export function reportJson(report: Report, exit: number) {
  const names = uniqueNames(report.applications)
  const applications = report.applications.map((one, index) => ({ ...one, name: names[index]! }))
  return {
    exit,
    outcome: outcomeAt(report, exit),
    counts: countsOf(report),
    files: report.files,
    nodes: nodesOf(report),
    seed: report.seed,
    config: report.configFile ?? null,
    static: report.isStatic,
    ...(report.kubernetesVersion && {
      kubernetesVersion: { api: report.kubernetesVersion.gitVersion, behavior: minorText(SIMULATED_MINOR) },
    }),
    ...(report.base && { base: report.base }),
    ...(report.liveSources && report.checks.length > 0 && { notUsedByChecks: report.liveSources }),
    ...(report.liveHealth && { liveHealth: report.liveHealth }),
    ...(report.audited && { audited: report.audited }),
    ...(report.notRendered && { notRendered: report.notRendered }),
    readyAfterSeconds: inSeconds(readyAfterOf(report)),
    coverage: { ...coverageOf(report), problem: runVerdictOf(report).problem ?? null },
    environments: environmentsJson({ ...report, applications }),
    applications: applications.map(applicationJson),
    objects: applications.flatMap(({ name, objects }) =>
      objects.map(({ object, place, verdict }) => ({ object, ...placeJson(place), verdict, application: name })),
    ),
    checks: report.checks.map(checkJson),
    ...(report.searches && { searches: report.searches }),
    ...(report.fixSearch && { fixSearch: fixSearchJson(report.fixSearch) }),
    findings: allFindings(report).map(findingJson),
    questions: questionsJson(report),
    accepted: allAccepted(report).map(findingJson),
    assumptions: [
      ...applications.flatMap(({ name, assumptions }) => assumptionsJson(assumptions, { application: name })),
      ...report.checks.flatMap(({ name, assumptions }) => assumptionsJson(assumptions, { check: name })),
    ],
    scenarios: applications.flatMap(({ name, scenarios, assumptions }) =>
      scenarios.map(({ scenario, skipped, workloads, coverage }) => ({
        scenario,
        application: name,
        ...(skipped && { skipped }),
        workloads: workloads.map(workloadJson),
        ...(coverage && { coverage }),
        ...restsOnJson(scenariosRestOn([{ scenario, workloads }], assumptions)),
      })),
    ),
    skipped: report.skipped.map(({ isUnrelated: _, ...skipped }) => skipped),
    ...(report.baseline !== undefined && { baseline: report.baseline }),
  }
}

export type ReportJson = ReturnType<typeof reportJson>
