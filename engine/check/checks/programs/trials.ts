/**
 * Runs a Check with facts about its programs assumed, such as that `web` takes 5s to start.
 *
 * `findProgramFailure` searches for a run that fails with those facts. `repeatFailure` and `remainingFailure` make a failed run again with
 * other facts, for example to see whether a start of 1s still loses requests.
 */

import type { FaultKind } from '../../../search/faults/kinds.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { ORDINARY_PROGRAM, type ProgramFact } from '../../model/runs/ordinary-program.ts'
import { retargetedSteps } from '../advice/replay.ts'
import { belongsToStep, type CheckFile, type Expectation, type Step } from '../file/check-file.ts'
import type { CheckRun, InitialState } from '../run/check-run.ts'
import { failsUnderFaults, failureKey } from '../run/failure.ts'
import { runOnce } from '../run/run.ts'
import { MAX_DEFAULT_RUNS, search } from '../search/search.ts'
import { withWaitingTime } from '../search/waiting-time.ts'
import { crowdedRunsOf, runsBesideOldPodsOf } from '../verdicts/evidence/placement-trials.ts'
import { startOrdersOf } from './start-orders.ts'
import { withProgramFacts } from './start-with.ts'

/** What is needed to run Checks in one deployed cluster with other facts about its programs. */
export interface Programs {
  readonly seed: number
  /** All the ways in which the programs may differ from their stand-ins (`unknown-facts.ts`). */
  readonly unknownFacts: readonly ProgramFact[]
  /** The facts for servers whose probes call other workloads, as a health check that asks the database does. */
  readonly probeFacts: () => readonly ProgramFact[]
  /** These programs are so slow that a step or the installation may rightly give up. Only a violated expectation is a failure then. */
  readonly mayStopSteps?: true
  /** Gets each run that a search with these programs makes. */
  readonly onFinishedRun?: (run: CheckRun) => void
  /** The state from which runs with these facts start. Undefined if the manifests then do not become ready. */
  readonly startWith: (facts: readonly ProgramFact[]) => InitialState | undefined
}

/** A Check that failed, and the facts that were assumed when it did. */
export interface ProgramFailure {
  readonly check: CheckFile
  readonly facts: readonly ProgramFact[]
  /** Undefined if the manifests did not become ready. */
  readonly run: CheckRun | undefined
  /** If the run needs another placement of the Pods than the seed's, the state with that placement, before the facts are applied. */
  readonly placed?: InitialState | undefined
}

/** These faults end a container without SIGTERM, or leave it running. */
const FAULTS_WITHOUT_SIGTERM: readonly FaultKind[] = ['NodeCrash', 'ContainerCrash', 'DnsOutage', 'RegistryOutage']

const sendsNoSigterm = (step: Step): boolean => 'fault' in step && FAULTS_WITHOUT_SIGTERM.includes(step.fault)

/** Whether a Pod may be stopped gracefully: by a step such as a rollout, or by one of the user's controllers. */
export const maySendSigterm = (check: CheckFile, added: readonly Step[] = []): boolean =>
  [...check.steps, ...added].some((step) => !sendsNoSigterm(step)) || check.controllers !== undefined

/** The Check without the generated faults in which the shutdown of a program plays no part. Undefined if nothing is left to try. */
function withOnlyShutdowns(check: CheckFile): CheckFile | undefined {
  if (maySendSigterm(check)) return check
  const kinds = check.faults?.kinds.filter((kind) => !FAULTS_WITHOUT_SIGTERM.includes(kind)) ?? []
  return kinds.length > 0 ? { ...check, faults: { ...check.faults!, kinds } } : undefined
}

const isShutdown = ({ type }: ProgramFact): boolean => type === 'shutdown'

/**
 * Splits the facts into the sets to try: first all but those about SIGTERM, and then all. The first set is needed
 * because a program that goes on after SIGTERM can hide the slow start of its replacement.
 *
 * A program that finishes its requests and then exits (`drain`) lies between these two, so it is tried only when one of
 * them fails.
 */
export const factSetsOf = (facts: readonly ProgramFact[]): readonly (readonly ProgramFact[])[] =>
  facts.some(isShutdown) ? [facts.filter((fact) => !isShutdown(fact)), facts] : [facts]

/**
 * Repeats a passed run with the Pods as close together as their specs allow. For example, if `web` calls `db`, a drain may fail only when
 * `db` is on the drained node. The search with stand-ins makes no calls, so it has not tried that placement. Likewise, only a program that
 * goes on after SIGTERM still runs when its replacement starts on the same node.
 */
function failureIfCrowded(
  programs: Programs,
  passed: CheckRun,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const hasShutdown = facts.some(isShutdown)
  if (!hasShutdown && !facts.some(({ type }) => type === 'call')) return undefined
  const { check } = passed
  const runsOf = hasShutdown ? runsBesideOldPodsOf : crowdedRunsOf
  for (const { start, faults } of runsOf(passed, programs.startWith([])!)) {
    const run = runOnce(check, withProgramFacts(start, facts), faults)
    if (failsUnderFaults(run)) return { check, facts, run, placed: start }
  }
  return undefined
}

/**
 * Searches for a failure with exactly these facts. It makes the run without faults under one seed, and then the runs
 * with the faults that every search of this Check must try. If all pass, it also tries the Pods on other nodes.
 */
function searchWith(programs: Programs, check: CheckFile, facts: readonly ProgramFact[]): ProgramFailure | undefined {
  const initial = programs.startWith(facts)
  if (!initial) return { check, facts, run: undefined }
  const sampled: CheckFile = { ...check, faults: check.faults && { ...check.faults, search: 'random' } }
  const { failure, firstRun } = search({
    check: withWaitingTime(sampled, initial),
    initialState: () => initial,
    runs: Math.max(check.runs ?? 0, MAX_DEFAULT_RUNS),
    seed: programs.seed,
    hasOneSeed: true,
    endsAtFirstFailure: true,
    endsAfterRequiredFaults: true,
    onFinishedRun: programs.onFinishedRun,
  })
  if (!failure) return failureIfCrowded(programs, firstRun!, facts)
  // A step that names a Pod may miss it only because the slower run has given it another name.
  return failsUnderFaults(failure.run) ? { check: failure.run.check, facts, run: failure.run } : undefined
}

/**
 * Returns the expectation that the run has violated. Undefined if there is none, or if it belongs to a step with `wait`
 * or `refused`.
 */
export function violatedExpectationOf({ run }: ProgramFailure): Expectation | undefined {
  const violated = run?.violation?.monitor.expectation
  return violated && !belongsToStep(violated) ? violated : undefined
}

/** `violationWithinDeadlines` stops bisecting when the two times are this close. */
const DEADLINE_PRECISION = seconds(5)

/**
 * Searches for a violation with Jobs that may be too slow for the steps. Suppose that a migration of ten minutes
 * exceeds its Job's deadline. The steps then stop, and the run shows nothing, although a migration of two minutes might
 * break the expectation. So this bisects between a time at which the run passes and one at which its steps stop.
 *
 * All Jobs get the same time, so the shortest deadline limits them all. If the steps stopped and no violation was
 * found, each Job is therefore also tried alone.
 */
function violationWithinDeadlines(
  programs: Programs,
  check: CheckFile,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const takingAtMost = (time: Millis): readonly ProgramFact[] =>
    facts.map((fact) => (fact.type === 'startup' && fact.time > time ? { ...fact, time } : fact))
  const longest = Math.max(...facts.map((fact) => (fact.type === 'startup' ? fact.time : 0)))
  let passing = ORDINARY_PROGRAM.startup
  let stopping = longest
  let time = longest
  do {
    const failure = searchWith(programs, check, takingAtMost(time))
    if (failure && violatedExpectationOf(failure)) return failure
    if (failure) stopping = time
    else passing = time
    time = seconds(Math.round((passing + stopping) / seconds(2)))
  } while (stopping - passing > DEADLINE_PRECISION)
  if (passing === longest || facts.length === 1) return undefined
  for (const fact of facts) {
    const failure = violationWithinDeadlines(programs, check, [fact])
    if (failure) return failure
  }
  return undefined
}

/**
 * Returns the first failure of the Check with these facts, or with a subset of them that may fail where all together do
 * not (`factSetsOf` and `startOrdersOf`). Undefined if every run passes.
 */
export function findProgramFailure(
  programs: Programs,
  check: CheckFile,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const findFailure = programs.mayStopSteps ? violationWithinDeadlines : searchWith
  for (const set of [...factSetsOf(facts), ...startOrdersOf(check, programs.startWith([])!, facts)]) {
    // How a server shuts down matters only if a step or a fault sends it SIGTERM. That does not apply to a Job, which
    // the CronJob controller stops without any step or fault.
    const isForServers = set.some((fact) => isShutdown(fact) && !fact.program.runsToCompletion)
    const tried = isForServers ? withOnlyShutdowns(check) : check
    const failure = tried && findFailure(programs, tried, set)
    if (failure) return failure
  }
  return undefined
}

type FailedRun = Omit<ProgramFailure, 'facts'>

/**
 * Makes the same run, with the same faults, for other facts. The result has no run if the manifests do not become
 * ready. It is undefined if they do, but did not in the original failure, which then has no run to repeat.
 * @param changedWorkloads The workloads that a fix has changed. A fault on the node of one of their Pods follows that
 *   Pod to its new node.
 */
function repeatRun(
  programs: Programs,
  { check, run: failed, placed }: FailedRun,
  facts: readonly ProgramFact[],
  changedWorkloads: readonly string[],
): ProgramFailure | undefined {
  const initial = placed ? withProgramFacts(placed, facts) : programs.startWith(facts)
  if (!initial) return { check, facts, run: undefined }
  if (!failed) return undefined
  const run = runOnce(check, initial, retargetedSteps(failed, { check, initial }, failed.injected, changedWorkloads))
  return { check, facts, run, placed }
}

/**
 * Repeats the failed run with other facts. Returns the result if it fails at the same step or expectation, or if the
 * manifests do not become ready. Any other failure is ignored, because shrinking must not drift to it.
 */
export function repeatFailure(
  programs: Programs,
  failure: FailedRun,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const repeated = repeatRun(programs, failure, facts, [])
  return !repeated?.run || failureKey(repeated.run) === failureKey(failure.run!) ? repeated : undefined
}

/**
 * Returns the Check with all other expectations marked as already broken, so that a run ignores them. A `wait` or a
 * `refused` is always judged, because the later steps depend on it.
 */
export const judgingOnly = (check: CheckFile, judged: readonly Expectation[]): CheckFile => ({
  ...check,
  alreadyBroken: check.expect.filter((one) => !judged.includes(one) && !belongsToStep(one)),
})

/** The same run for other programs, in which only the expectation that failed is judged. */
export function repeatForFailedExpectation(
  programs: Programs,
  failure: FailedRun,
  facts: readonly ProgramFact[],
  changedWorkloads: readonly string[] = [],
): ProgramFailure | undefined {
  const key = failure.run && failureKey(failure.run)
  const judged = failure.check.expect.filter(({ path }) => path.join('.') === key)
  return repeatRun(programs, { ...failure, check: judgingOnly(failure.check, judged) }, facts, changedWorkloads)
}

/**
 * Repeats the failed run with other facts, and judges only the expectation that failed. Undefined if the run now
 * passes. A run that ends earlier, at a failed step, has not shown that the expectation is met, so it is returned as a
 * failure too.
 */
export function remainingFailure(
  programs: Programs,
  failure: FailedRun,
  facts: readonly ProgramFact[],
  changedWorkloads: readonly string[] = [],
): ProgramFailure | undefined {
  const repeated = repeatForFailedExpectation(programs, failure, facts, changedWorkloads)
  return !repeated?.run || failsUnderFaults(repeated.run) ? repeated : undefined
}
