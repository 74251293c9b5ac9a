/**
 * Runs a Check with facts about its programs assumed, such as that `web` takes 5s to start.
 *
 * `findProgramFailure` searches for a run that fails with those facts. `repeatFailure` and `remainingFailure` make a failed run again with
 * other facts, for example to see whether a start of 1s still loses requests.
 */

import type { FaultKind } from '../../../search/faults/catalogue.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { ORDINARY_PROGRAM, type ProgramFact } from '../../model/runs/ordinary-program.ts'
import { retargetedSteps } from '../advice/replay.ts'
import type { CheckFile, Expectation, Step } from '../file/check-file.ts'
import type { CheckRun, InitialState } from '../run/check-run.ts'
import { failsUnderFaults, failureKey } from '../run/failure.ts'
import { runOnce } from '../run/run.ts'
import { MAX_DEFAULT_RUNS, search } from '../search/search.ts'
import { withWaitingTime } from '../search/waiting-time.ts'
import { crowdedRunsOf, runsBesideOldPodsOf } from '../verdicts/evidence/placement-trials.ts'
import { startOrdersOf } from './start-orders.ts'
import { withProgramFacts } from './start-with.ts'

/** The programs of one deployed cluster. */
export interface Programs {
  readonly seed: number
  /** See `unknownFactsOf`. */
  readonly unknownFacts: readonly ProgramFact[]
  /** See `probeFactsOf`. */
  readonly probeFacts: () => readonly ProgramFact[]
  /** These programs are so slow that a step or the installation may rightly give up. Only a violated expectation is a failure then. */
  readonly mayStopSteps?: true
  /** Gets each run that a search with these programs makes. */
  readonly onFinishedRun?: (run: CheckRun) => void
  /** The state from which runs with these facts start. Undefined if the manifests then do not become ready. */
  readonly startWith: (facts: readonly ProgramFact[]) => InitialState | undefined
}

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
 * The sets of facts that stand for all ordinary programs. A program that goes on after SIGTERM can cover for the slow start of its
 * replacement, so the other facts are tried without that too. To drain lies between exiting at once and going on, so it is tried only
 * when one of those fails.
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

/** Makes the run without faults under one seed, and then the runs of the required faults. */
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

/** The expectation that the run has violated, unless it is that of a `wait` or a `refused`. */
export function violatedExpectationOf({ run }: ProgramFailure): Expectation | undefined {
  const violated = run?.violation?.monitor.expectation
  return violated && !belongsToStep(violated) ? violated : undefined
}

const DEADLINE_PRECISION = seconds(5)

/**
 * Searches for a violation with programs that may be too slow for the steps. If a migration of ten minutes exceeds its Job's deadline, the
 * run shows nothing, but one of two minutes may break the expectation. So this bisects between the times that pass and those that stop.
 *
 * The shortest deadline would limit the time of every Job, so if several Jobs are too slow together, each is also tried alone.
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

/** The first failure of the Check with programs that have these facts. */
export function findProgramFailure(
  programs: Programs,
  check: CheckFile,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const findFailure = programs.mayStopSteps ? violationWithinDeadlines : searchWith
  for (const set of [...factSetsOf(facts), ...startOrdersOf(check, programs.startWith([])!, facts)]) {
    // The CronJob controller stops a Job without any step or fault.
    const isForServers = set.some((fact) => isShutdown(fact) && !fact.program.runsToCompletion)
    const tried = isForServers ? withOnlyShutdowns(check) : check
    const failure = tried && findFailure(programs, tried, set)
    if (failure) return failure
  }
  return undefined
}

type FailedRun = Omit<ProgramFailure, 'facts'>

/** Makes the same run, with the same faults, for other programs. The result has no run if the manifests do not become ready. */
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

/** The same run for other programs, if it fails in the same way. Shrinking must not drift to another failure. */
export function repeatFailure(
  programs: Programs,
  failure: FailedRun,
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  const repeated = repeatRun(programs, failure, facts, [])
  return !repeated?.run || failureKey(repeated.run) === failureKey(failure.run!) ? repeated : undefined
}

export const belongsToStep = ({ path }: Expectation): boolean => path[1] === 'steps'

/** A `wait` or a `refused` is always judged, because the later steps depend on it. */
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
 * The same run for other programs, unless it shows that they meet the expectation that failed. A run that ends earlier, at a failed step,
 * does not show that.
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
