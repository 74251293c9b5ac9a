/**
 * Decides whether an expectation that no run violated has really held. For example, "no request fails" is not violated
 * by a release that changes nothing, but it has not been tested either.
 *
 * The runs count as evidence for an expectation only if they could have come out otherwise. That takes three things:
 *
 * - The cluster had reacted to the steps and faults. The monitors see to that during a run (`run/freshness.ts`).
 * - The result does not rest on a guess of kubefold's, or on luck.
 * - The names in the condition match something, and the situation that it describes has occurred.
 *
 * `evidenceFor` asks the other files of this folder in turn. The first that finds one of these lacking, which is called
 * a gap, makes the verdict inconclusive. If none does, the expectation has held, with remarks on what that does not
 * mean. Checks, the library and the tests of proposed fixes all end here.
 */

import type { NameReference } from '../../../../conditions/name-reference.ts'
import { describeMismatch } from '../../../../conditions/problems/name-mismatch.ts'
import type { CheckProblemText } from '../../../../conditions/problems/problem-text.ts'
import { untriedWaysOf, untriedWaysOfAccess } from '../../../../conditions/scope.ts'
import { getObject } from '../../../../etcd/store.ts'
import { unique } from '../../../../std/lists.ts'
import type { EvidenceGap } from '../../../findings/checks/check-inconclusive.ts'
import {
  apiViewCaveat,
  assumedSuccessCaveat,
  connectionOnlyCaveat,
  installationCaveat,
  sparedSingletonCaveat,
  TIMED_OUT_CAVEAT,
} from '../../../findings/checks/check-wording.ts'
import { describeLuckyPlacement } from '../../../findings/checks/lucky-placement.ts'
import { describeUnmodelled, type UnmodelledDependency } from '../../../findings/checks/unmodelled.ts'
import { describeUnmodelledSettings } from '../../../findings/checks/unmodelled-setting.ts'
import { describeUntestedJobs } from '../../../findings/checks/untested-jobs.ts'
import { stepScopeCaveat } from '../../../findings/checks/untested-steps.ts'
import { type CheckFile, conditionsOf, type Expectation, trafficQueriesOf } from '../../file/check-file.ts'
import type { RouteWatch } from '../../routes/watch-routes.ts'
import type { InitialState } from '../../run/check-run.ts'
import { monitorIn } from '../../run/monitors.ts'
import type { SearchResult } from '../../search/result.ts'
import { latencyCaveat } from '../../traffic/caveats.ts'
import { assumedExitOf } from './assumed-exit.ts'
import { assumedMemoryOf } from './assumed-memory.ts'
import { assumedSuccessOf } from './assumed-success.ts'
import { changesMadeBy } from './disturbed-objects.ts'
import { endedBeforeFaults } from './finished-jobs.ts'
import { luckyPlacementOf } from './lucky-placement.ts'
import { type Omission, omissionsOf } from './omissions.ts'
import { luckySingletonOf, sparedSingletonsOf } from './spared-singletons.ts'
import { violationTimeInInstallation } from './unjudged-installation.ts'
import { unseenValueOf } from './unseen-values.ts'
import { leavesUnreached, untestedJobsOf } from './untested-jobs.ts'
import { untestedStatusOf } from './untested-status.ts'
import { awaitsMissingFault, stepScopeOf, untestedStepsOf } from './untested-steps.ts'

export interface FinishedSearch {
  readonly check: CheckFile
  readonly initial: InitialState
  readonly result: SearchResult
  readonly routes?: Pick<RouteWatch, 'settingsOf'>
  /** A violation gets no counterexample and no finding. */
  readonly isVerdictsOnly: boolean
}

export type Evidence =
  | { readonly gap: EvidenceGap }
  /** Each says what the verdict `held` does not mean. */
  | { readonly remarks: readonly string[] }

/** The names and selectors in the conditions of an expectation that matched nothing in any run. */
export const unmatchedReferences = ({ result }: FinishedSearch, expectation: Expectation): readonly NameReference[] =>
  conditionsOf(expectation)
    .flatMap((condition) => condition.references)
    .filter((reference) => result.unmatched.has(reference))

const notModelledGap = (dependency: CheckProblemText | undefined): EvidenceGap | undefined =>
  dependency && { type: 'not-modelled', dependency }

/**
 * Finds an expectation that had nothing to judge, such as one whose selector matches no Pod, or whose Job never ran.
 */
function missingSubjectOf(search: FinishedSearch, expectation: Expectation): EvidenceGap | undefined {
  const jobs = untestedJobsOf(search, expectation)
  if (jobs && leavesUnreached(jobs, expectation, search.initial)) return jobs
  const [unmatched] = unmatchedReferences(search, expectation)
  const { firstRun } = search.result
  const unseen = firstRun && unseenValueOf(firstRun, expectation)
  const mismatch = unmatched?.mismatchIn(search.initial) ?? (unseen?.isWholeCondition ? unseen.mismatch : undefined)
  return mismatch && { type: 'unmatched-name', mismatch }
}

/** Finds an expectation that was never put to the test, such as a `when` whose trigger was never true. */
function missingSituationOf(
  { result: { runs, reached, firstRun } }: FinishedSearch,
  expectation: Expectation,
): EvidenceGap | undefined {
  const { is: form } = expectation
  if (reached.has(expectation)) return undefined
  if (firstRun && monitorIn(firstRun, expectation)?.hasRelapsed) return { type: 'only-left-over' }
  if (form === 'when' || form === 'sometimes') return { type: 'never-true', form, runs }
  const sources = unique(trafficQueriesOf(expectation).map(({ source }) => source))
  return sources.length > 0 ? { type: 'never-measured', sources } : { type: 'never-evaluated', runs }
}

/** Finds an expectation that was settled before the faults that it is meant to outlast. */
function stalenessOf(search: FinishedSearch, expectation: Expectation): EvidenceGap | undefined {
  if (search.result.injected.size === 0 && awaitsMissingFault(search, expectation)) return { type: 'no-last-fault' }
  return endedBeforeFaults(search.check, search.initial, search.result, expectation)
}

const finalStateOf = ({ initial, result }: FinishedSearch): InitialState => ({
  ...initial,
  world: result.finalWorld ?? initial.world,
})

function untestedStepsGapOf(
  { result: { firstRun } }: FinishedSearch,
  expectation: Expectation,
): EvidenceGap | undefined {
  const steps = firstRun && untestedStepsOf(firstRun, expectation)
  return steps && { type: 'untested-steps', steps }
}

/**
 * Finds an expectation that was true for another reason than the one that it claims. The runs may not have reached the
 * state in which it fails, the node autoscaler may have happened to spare a Pod, or a stand-in may have used no memory,
 * or exited where the real program would not.
 */
function otherReasonOf(
  { result }: FinishedSearch,
  expectation: Expectation,
  omissions: readonly Omission[],
): UnmodelledDependency | undefined {
  const { firstRun } = result
  const untested = omissions.find(({ isUntested }) => isUntested)
  if (untested) return { type: 'uncovered-state', omission: untested.text }
  const workload = firstRun && !result.injected.has('NodeDrain') && luckySingletonOf(firstRun, expectation)
  if (workload) return { type: 'spared-pod', workload }
  return firstRun && (assumedMemoryOf(firstRun, expectation) ?? assumedExitOf(firstRun, expectation))
}

/**
 * Lists the related cases that the expectation leaves open, such as another way to get a permission that it forbids.
 */
function uncoveredCasesOf(
  search: FinishedSearch,
  expectation: Expectation,
  omissions: readonly Omission[],
): readonly string[] {
  const { initial, result } = search
  const final = finalStateOf(search)
  const { deniedAccess = [], createOnlyPolicy } = (result.firstRun && monitorIn(result.firstRun, expectation)) ?? {}
  const missingNamespaces = deniedAccess.flatMap(({ namespace }) =>
    namespace && !getObject(final.world.server.store, 'namespaces', namespace) ? namespace : [],
  )
  const unmatched = conditionsOf(expectation)
    .flatMap(({ optionalReferences = [] }) => optionalReferences)
    .filter(({ matches }) => !matches(initial) && !matches(final))
  return unique([
    ...conditionsOf(expectation).flatMap((condition) => untriedWaysOf(condition, final)),
    ...deniedAccess.flatMap((access) => untriedWaysOfAccess(access, final)),
    ...omissions.map(({ text }) => `it does not cover ${text}, for which it would fail`),
    ...(createOnlyPolicy
      ? [`the policy ${createOnlyPolicy} ignores updates, and none was tried: "generate" tries them`]
      : []),
    ...missingNamespaces.map((namespace) => describeMismatch({ type: 'unknown-namespace', namespace }).message),
    ...unmatched.map(({ mismatchIn }) => `at the start and the end, ${describeMismatch(mismatchIn(final)).message}`),
  ])
}

/** Returns the remarks of a verdict `held`, each of which says what that verdict does not mean. */
function remarksOn(
  search: FinishedSearch,
  expectation: Expectation,
  omissions: readonly Omission[],
): readonly string[] {
  const { check, initial, result } = search
  const { firstRun, finalWorld = initial.world } = result
  const misleading = result.misleadingReadiness.get(expectation)
  const status = untestedStatusOf(expectation, unique([initial.world, finalWorld]))
  const jobs = untestedJobsOf(search, expectation)
  const steps = firstRun && stepScopeOf(firstRun, expectation)
  const jobImage = firstRun && assumedSuccessOf(firstRun, expectation)
  const violatedAt = search.isVerdictsOnly ? undefined : violationTimeInInstallation(check, initial, expectation)
  const spared = result.injected.has('NodeDrain') ? [] : sparedSingletonsOf(expectation, initial, finalWorld)
  const unseen = firstRun && unseenValueOf(firstRun, expectation)
  const remarks = [
    unseen && `but ${describeMismatch(unseen.mismatch).message}`,
    result.timedOut.has(expectation) && TIMED_OUT_CAVEAT,
    misleading && apiViewCaveat(misleading),
    status && connectionOnlyCaveat(status),
    jobs && `but ${describeUntestedJobs(jobs).message}`,
    jobImage && assumedSuccessCaveat(jobImage),
    steps && stepScopeCaveat(steps),
    violatedAt !== undefined && installationCaveat(violatedAt),
    latencyCaveat(check, expectation, result.traffic),
    spared.length > 0 && sparedSingletonCaveat(spared),
    ...uncoveredCasesOf(search, expectation, omissions).map((way) => `but ${way}`),
  ]
  return remarks.filter((remark) => typeof remark === 'string')
}

/**
 * Whether the Check says which load it is about: with its traffic, or with a step that does something, such as a
 * release whose starts take CPU.
 */
const statesLoad = ({ check, result: { firstRun } }: FinishedSearch): boolean =>
  check.traffic !== undefined ||
  (firstRun?.performed ?? []).some((performed) => !('run' in performed.step) || changesMadeBy(performed).length > 0)

/** Returns the first gap in the evidence for the expectation, or else the remarks for its verdict `held`. */
export function evidenceFor(search: FinishedSearch, expectation: Expectation): Evidence {
  const { result, routes } = search
  const unusable = notModelledGap(result.unmodelled.get(expectation)) ?? missingSubjectOf(search, expectation)
  if (unusable) return { gap: unusable }
  // Luck may also be why a situation did not occur, as when no Pod was in the zone that crashed.
  const luck = result.firstRun && luckyPlacementOf(result.firstRun, expectation)
  const gap =
    notModelledGap(luck?.isDecisive ? describeLuckyPlacement(luck) : undefined) ??
    missingSituationOf(search, expectation) ??
    stalenessOf(search, expectation) ??
    notModelledGap(describeUnmodelledSettings(routes?.settingsOf(expectation) ?? [])) ??
    untestedStepsGapOf(search, expectation)
  if (gap) return { gap }
  const omissions = omissionsOf(expectation, finalStateOf(search), statesLoad(search))
  const otherReason = otherReasonOf(search, expectation, omissions)
  if (otherReason) return { gap: { type: 'not-modelled', dependency: describeUnmodelled(otherReason) } }
  const remarks = remarksOn(search, expectation, omissions)
  return { remarks: luck ? [...remarks, `but ${describeLuckyPlacement(luck).message}`] : remarks }
}
