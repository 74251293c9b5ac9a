/**
 * Converts the report of `kubefold check` to its JSON output. Programs rely on these fields: add to them, and never
 * rename or remove one.
 */

import type { Millis } from '../../../std/time.ts'
import { evidenceText, isDeployed } from '../../model/findings/deployment-evidence.ts'
import { isFixUntried, type PACKAGED_LINE, type Place } from '../../model/findings/finding.ts'
import { findingKey } from '../../model/findings/finding-level.ts'
import { awaitsAnswer, guessesOf, isSuggestion, whyNotDeployed } from '../../model/findings/grade.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { ChangeResult } from '../../model/results/change-result.ts'
import type {
  CheckResult,
  Counterexample,
  FaultBounds,
  TimelineEntry,
  Unavailability,
} from '../../model/results/check-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import type { ReplicaSeries, WorkloadOutcome } from '../../model/runs/scenario-result.ts'
import { minorText, SIMULATED_MINOR } from '../../model/versions/kubernetes-version.ts'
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

/** @param indexes The position of each finding in the list `findings`, by its key. */
function questionJson(question: OpenQuestion, indexes: ReadonlyMap<string, number>) {
  const { text, reasons, config, command, remedy, toFail, findings, leftOut } = question
  return {
    text,
    /** Why kubefold asks. A reason has a place if it points to a file. */
    reasons: reasons.map(({ reason, place }) => ({ reason, ...(place && placeJson(place)) })),
    ...(config !== undefined && { config }),
    ...(command !== undefined && { command }),
    ...(remedy !== undefined && { remedy }),
    ...(toFail && { toFail }),
    /** The indexes, in the report's `findings`, of all findings that depend on the answer. */
    findings: findings.map((finding) => indexes.get(findingKey(finding))!),
    /** The indexes of those findings that may become errors. */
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
  /** `added`, `changed`, `removed` or `unchanged`. */
  status,
  /** What applies the change: kubectl, Helm, Flux or Argo CD. */
  tool,
  isIncomplete: isIncomplete === true,
  /** How long the cluster took to settle. */
  steadyAfterSeconds: inSeconds(duration),
  /**
   * `objects` has the action on each object, and the fields that differ. `restarts` lists the workloads whose Pods are
   * replaced, `connections` those that become possible or impossible, and `permissions` the RBAC permissions that are
   * granted or removed. `requests` has the total resource requests before and after.
   */
  plan: plan
    ? { ...plan, objects: plan.objects.map(({ place, ...change }) => ({ ...change, ...placeJson(place) })) }
    : null,
  /** The numbers of objects to `create`, `update`, `replace`, `delete` and `leave`. */
  counts: countActions(plan),
  /** For each workload, its available and desired replicas over time, and the periods in which requests failed. */
  availability: availability.map(seriesJson),
})

function applicationJson(application: ApplicationResult) {
  const { name, type, path, environment, deployedBy, evidence, nodes, readyAfter, objects, findings, change } =
    application
  return {
    name,
    /** `manifests` for plain files, `kustomize` for a kustomization, or `helm` for a chart. */
    type,
    path,
    environment: environment ?? null,
    /** The Flux or Argo CD object that deploys it, such as `HelmRelease shop/web`. */
    deployedBy: deployedBy ?? null,
    ...(evidence && { evidence: { deployed: isDeployed(evidence), reason: evidenceText(evidence) } }),
    /**
     * `passed`, `failed`, `inconclusive` or `not checked`, or `unchanged` if a change does not affect it. An
     * application whose findings await an answer has `passed`.
     */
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
  /** The most generated faults that one run may have. */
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
    /** Advice, and findings that await an answer, count as warnings. */
    counts: countsOf(report),
    /** The number of files that were read. */
    files: report.files,
    /** The number of nodes in the largest simulated cluster. */
    nodes: nodesOf(report),
    seed: report.seed,
    /** The path of the kubefold.yaml that applied. */
    config: report.configFile ?? null,
    /** Whether `--static` was given. */
    static: report.isStatic,
    ...(report.kubernetesVersion && {
      kubernetesVersion: { api: report.kubernetesVersion.gitVersion, behavior: minorText(SIMULATED_MINOR) },
    }),
    ...(report.base && { base: report.base }),
    ...(report.liveSources && report.checks.length > 0 && { notUsedByChecks: report.liveSources }),
    ...(report.liveHealth && { liveHealth: report.liveHealth }),
    ...(report.audited && { audited: report.audited }),
    ...(report.notRendered && { notRendered: report.notRendered }),
    /** How long the slowest application took to become ready. It is null if one never did, or with `--static`. */
    readyAfterSeconds: inSeconds(readyAfterOf(report)),
    /**
     * `objects` leaves out the rejected objects. `problem` says why too little was checked for a pass. The `unit` of a
     * gap is `source`, `file`, `object`, `workload`, `scenario`, `Check`, `chart`, or `cluster fact` for something that
     * could not be read from the real cluster.
     */
    coverage: { ...coverageOf(report), problem: runVerdictOf(report).problem ?? null },
    environments: environmentsJson({ ...report, applications }),
    /** `evidence` says whether an application is taken to be deployed, and why: `kubectl apply at Makefile:2:2`. */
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
    /** Each names the application or the Check that needed it. A shared assumption is listed for each. */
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
    /** A file that may be deployed has a `remedy`. `isLeftOut` is set if `coverage.leftOut` lists the file too. */
    skipped: report.skipped.map(({ isUnrelated: _, ...skipped }) => skipped),
    ...(report.baseline !== undefined && { baseline: report.baseline }),
  }
}

/**
 * The fields that every report has are described where they are defined, and their entries below. These fields are
 * present where they apply:
 * - `kubernetesVersion`: `api` is the version that the user asked for, and `behavior` the one that was simulated.
 * - `base`: what a change was compared with. Its `type` is `git`, `folder`, `dump` (the output of `kubectl get`) or
 *   `cluster`. Only applications are compared with a dump or a cluster, and Checks are not.
 * - `notUsedByChecks`: the real cluster or the dump that was read. A Check starts from a new simulated cluster, so its
 *   verdicts say nothing about the objects there.
 * - `liveHealth`: the real cluster already has objects of the manifests that can fail. With `--context`, it has the
 *   number of their `problems`, and the resources that were `unread`. With a snapshot, it is `ignored`.
 * - `audited`: with `--audit`, the cluster or the dump on which the Checks were judged. Their `runs` is then 0.
 * - `notRendered`: the number of applications that were not rendered, because the change does not affect them. Their
 *   old findings are not in `accepted`, and what they leave out is not in `skipped`. `--render-all` lists both.
 *
 * An entry of `checks` has these fields where they apply:
 * - `accepted` means that the user has accepted its findings.
 * - `expectations[].onlyIf` lists what the programs must do for a verdict `held`, although no image rule states it.
 * - `expectations[].restsOn` lists the assumptions on which a verdict `held` depends, by `topic`.
 * - `toleratedFailures` lists the steps with `mayFail` whose command failed.
 * - `faultBounds` has the limits of the generated faults, if there were any and an expectation held.
 * - `counterexample.isInInstallation` means that the first installation violated the expectation.
 * - `counterexample.laterTimeline` has the events after the violation, if the Check has traffic.
 * - `counterexample.spread` has the lines of "How it spread". Each `type` says what happened, such as `hung`,
 *   `cpu-saturated`, `no-endpoints`, `probe-failed` or `scaled-up`.
 * - `counterexample.outageSeconds` and `outageEnded` say how long the expectation was violated, and whether that
 *   had ended when the run did.
 * - `counterexample.conditionView` says what the violated condition looks at: `api` for API objects only,
 *   `requests` for whether connections succeed, or `other`.
 * - `counterexample.unavailability` says for how long a Service or a workload was unavailable. `measured` is
 *   `requests` if requests to a Service failed, or `pods` if a workload without a Service had no ready Pod.
 * - `limit.failure` says how the Check fails at the first value beyond the boundary.
 * - `faultCoverage.cases` has the progress of an exhaustive search for each number of faults (see `CaseCount`). A
 *   case may be `skipped` if the same fault, injected just before, passed well within every deadline (see
 *   `checks/search/exhaustive/close-starts.ts`).
 * - `faultCoverage.shortfalls` lists the settings of the Check that had no effect.
 *
 * An entry of `findings` has the fields of `Finding`, and these where they apply:
 * - `lint` names the lint that made the finding. If that lint was renamed, `lint` has its former name and `rule`
 *   its current one. For most other findings, `rule` says what kind of problem it is, such as `scenario/drain`.
 * - `rootCause.type` is `unknown` for a broken run without a known cause.
 * - `fixTried` is present for a broken Check, a failed scenario, and an outage or a stuck rollout of a change.
 * - `guesses` lists the guesses about the repository because of which an error was lowered to a warning.
 * - `notDeployed` says why the file may not be deployed, for example because no deploy command names it.
 * - `trigger` has the `commands` of helm and kubefold that reproduce the finding. Each of its `settings` has the
 *   `keys` of a Helm value, its `value`, its `origin` and its `provenance`.
 * - `suggestion` means that the mistake may be in the values that `--search-values` invented. The severity is then
 *   `note`.
 *
 * The most useful of the `questions` comes first. Each has these fields where they apply:
 * - `config` has lines for kubefold.yaml, `command` has a command to run, and `remedy` says in words what to do.
 * - `toFail` says how to make the findings errors, if the answer in `config` would not. `toFail.config` is the line
 *   for kubefold.yaml, and `toFail.condition` says when to write it.
 * - `notChecked` names the charts or objects that cannot be checked until the question is answered.
 *
 * In `accepted`, `acceptedBy` is `annotation`, `ignore` (an entry of the Config), `lints` (a lint in `predictedBy` is
 * off), `severity` (the rule is set to `off`), `baseline`, or `base` (the old revision has the finding too).
 */
export type ReportJson = ReturnType<typeof reportJson>
