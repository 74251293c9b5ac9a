/**
 * Lists the faults that the runs of a Check must inject before an expectation can hold: each kind on each target, but
 * only on one of several interchangeable targets. Those are the replicas of a workload, and nodes with the same labels
 * and workloads. A period is a time in which a Pod stayed in one stage (created, running or ready) on one node.
 * Interchangeable Pods have the same identity.
 *
 * The replicas of a StatefulSet or an Indexed Job are not interchangeable. Each required fault gets a run of its own
 * under the first seed, and lasts for `maxDuration`. If the search ends before it has tried them all, the verdict is
 * `undecided`.
 *
 * In a Check with steps, they are repeated after the steps and at the start of the run, except for faults of
 * controllers, control plane components and the cloud provider. They are also repeated while the Pod of an awaited
 * CronJob runs, which an exhaustive search does only within the `duration`. If `runs` is too small for the repetitions,
 * the verdict can still be `held`, with a note.
 */
import { keyOf } from '../../../api/object.ts'
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { coincidesWithRollout, targetsOf, targetTypeOf, totalDurationOf } from '../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { remainingNodes } from '../../../search/faults/targets.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, interleave, unique } from '../../../std/lists.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { durationOf } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { snapshotOf } from '../run/monitors.ts'
import { cronJobsSeenBy } from '../run/seen-jobs.ts'
import { POD_STAGES, type PodPeriod } from './pod-history.ts'

export interface RequiredFault {
  readonly fault: FaultKind
  readonly target: string
  /** Time since the start of the run. */
  readonly at: Millis
  /** What the target stands for in a report: `Deployment default/web`, `node-1`. */
  readonly title: string
  /** See `GeneratedStep`. */
  readonly mayBeLate?: true
}

interface Candidate extends Omit<RequiredFault, 'fault'> {
  /** Equal for interchangeable targets. */
  readonly group: string
  readonly workloads: readonly string[]
}

/** A time at which faults are injected, and the Pods that it is chosen for. */
interface Moment {
  readonly at: Millis
  readonly pods: readonly PodPeriod[]
}

/** The time for the status of a new Pod's workload, and its endpoints, to follow. */
const SETTLING_TIME: Millis = seconds(1)

/** At either end of a period, the order of events decides whether a fault finds the Pod. */
const includesTime = ({ from, until }: PodPeriod, at: Millis): boolean => from < at && at < until

/** The time of the first step, unless an expectation applies only after a step and could not notice a fault so early. */
function mainTime({ check, initial, monitors }: CheckRun): Millis {
  const starts = monitors
    .filter(({ expectation }) => !('for' in expectation))
    .filter(({ expectation }) => check.steps.some(({ name }) => name === expectation.appliesFrom))
    .map(({ openedAt = initial.world.now }) => openedAt - initial.world.now + 1)
  return Math.min(Math.max(check.steps[0]?.at ?? 0, ...starts), durationOf(check))
}

/**
 * Chooses few times for faults, beginning with `main`, so that at one of them a Pod of each identity is in the furthest
 * stage that it ever reaches.
 */
function momentsOf(periods: readonly PodPeriod[], main: Millis, latest: Millis): readonly Moment[] {
  const timeIn = ({ from, until }: PodPeriod): Millis =>
    Math.min(from + SETTLING_TIME, Math.floor((Math.max(from, 0) + until) / 2), latest)
  const usable = periods.filter((period) => period.isUnderTest && includesTime(period, timeIn(period)))
  let pending = [...groupBy(usable, ({ identity }) => identity).values()].map((own) => {
    const furthest = own.reduce((most, { stage }) => Math.max(most, stage), 0)
    return own.filter(({ stage }) => stage === furthest)
  })
  const moments: Moment[] = []
  for (let at = main; ;) {
    moments.push({ at, pods: pending.flatMap((own) => own.find((period) => includesTime(period, at)) ?? []) })
    pending = pending.filter((own) => !own.some((period) => includesTime(period, at)))
    if (pending.length === 0) return moments
    at = Math.max(...pending.map((own) => timeIn(own.find(({ until }) => until > main) ?? own.at(-1)!)))
  }
}

function podCandidates({ at, pods }: Moment, kind: FaultKind): readonly Candidate[] {
  return pods
    .filter(({ stage }) => kind === 'PodDeletion' || stage >= POD_STAGES.running)
    .map(({ pod, identity, workload }) => ({
      at,
      target: pod,
      title: identity,
      group: identity,
      workloads: [workload],
    }))
}

function sharedNodeLabels(world: World, node: string): readonly string[] {
  const labels = getObject(world.server.store, 'nodes', node)?.metadata.labels ?? {}
  return Object.entries(labels).flatMap(([key, value]) => (key === HOSTNAME_LABEL ? [] : `${key}=${value}`))
}

/** `targets` are nodes, or pairs such as `node-1 node-2`. */
function nodeCandidates(
  world: World,
  periods: readonly PodPeriod[],
  at: Millis,
  targets: readonly string[],
): readonly Candidate[] {
  const present = periods.filter((period) => includesTime(period, at))
  const podsByNode = groupBy(present, ({ node }) => node)
  const podsOn = (node: string) => podsByNode.get(node) ?? []
  const groupOf = (node: string): string => {
    const identities = podsOn(node).map(({ identity }) => identity)
    return [...sharedNodeLabels(world, node), ...identities].sort().join()
  }
  const groups = new Map(targetsOf(world, 'NodeCrash').map((node) => [node, groupOf(node)]))
  return targets.map((target) => {
    const nodes = target.split(' ')
    const nodeGroups = nodes.map((node) => groups.get(node))
    const workloads = nodes.flatMap(podsOn).flatMap(({ isUnderTest, workload }) => (isUnderTest ? workload : []))
    return { at, target, title: nodes.join(' and '), group: nodeGroups.sort().join('\n'), workloads }
  })
}

function candidatesOf(
  { check, initial: { world } }: CheckRun,
  periods: readonly PodPeriod[],
  moments: readonly Moment[],
  kind: FaultKind,
): readonly Candidate[] {
  const targets = targetsOf(world, kind)
  switch (targetTypeOf(kind)) {
    case 'Pod':
      return moments.flatMap((moment) => podCandidates(moment, kind))
    case 'Pod or node':
      return [
        ...moments.flatMap((moment) => podCandidates(moment, kind)),
        ...nodeCandidates(world, periods, moments[0]!.at, remainingNodes(world)),
      ]
    case 'cluster DNS':
    case 'registry':
      return targets.map((target) => ({ at: moments[0]!.at, target, title: target, group: target, workloads: [] }))
    case 'node':
    case 'worker node':
    case 'pair of nodes':
    case 'cloud instance':
      return moments.flatMap(({ at, pods }, index) => {
        const hostsPods = (target: string) => pods.some(({ node }) => target.split(' ').includes(node))
        return nodeCandidates(world, periods, at, index === 0 ? targets : targets.filter(hostsPods))
      })
    default: {
      // Controllers act on a step as soon as it starts.
      const at = Math.min(check.steps[0]?.at ?? 0, durationOf(check))
      return targets.map((target) => ({ at, target, title: target, group: target, workloads: [] }))
    }
  }
}

/** Puts a target of each workload before a second of any. */
function newWorkloadsFirst(candidates: readonly Candidate[]): readonly Candidate[] {
  const seen = new Set<string>()
  const first = new Set<Candidate>()
  for (const candidate of candidates) {
    if (candidate.workloads.some((workload) => !seen.has(workload))) first.add(candidate)
    for (const workload of candidate.workloads) seen.add(workload)
  }
  return [...first, ...candidates.filter((candidate) => !first.has(candidate))]
}

/** The kinds take turns. */
function faultsAt(
  run: CheckRun,
  periods: readonly PodPeriod[],
  moments: readonly Moment[],
  kinds: readonly FaultKind[],
): readonly RequiredFault[] {
  const ofKind = (fault: FaultKind): readonly RequiredFault[] => {
    const distinct = distinctBy(candidatesOf(run, periods, moments, fault), ({ group }) => group)
    return newWorkloadsFirst(distinct).map(({ target, at, title }) => ({ fault, target, at, title }))
  }
  return interleave(kinds.map(ofKind))
}

/** `run` is a run without generated faults, and `periods` are those of its Pods. */
export const requiredFaultsOf = (run: CheckRun, periods: readonly PodPeriod[]): readonly RequiredFault[] =>
  faultsAt(run, periods, momentsOf(periods, mainTime(run), durationOf(run.check)), run.check.faults?.kinds ?? [])

const isOfCronJob = ({ workload }: PodPeriod): boolean => workload.startsWith('CronJob ')

/** When the steps have ended, and the Pods have stopped changing. */
function timeAfterSteps(
  { check, initial, waitingTime, lastCommandEnd = 0 }: CheckRun,
  periods: readonly PodPeriod[],
): Millis {
  const stepEnds = check.steps.map((step) => waitingTime + step.at + ('fault' in step ? totalDurationOf(step) : 0))
  const stepsEnd = Math.max(lastCommandEnd - initial.world.now, ...stepEnds)
  const changes = periods.flatMap((period) =>
    period.isUnderTest && !isOfCronJob(period) ? [period.from, period.until] : [],
  )
  return changes.filter(Number.isFinite).reduce((latest, time) => Math.max(latest, time), stepsEnd) + SETTLING_TIME
}

/** The first moments after the planned end at which the Pods of the awaited CronJobs run. */
function timesOfCronJobs(run: CheckRun, periods: readonly PodPeriod[]): readonly Millis[] {
  const end = durationOf(run.check)
  const awaited = run.check.expect
    .flatMap((one) => cronJobsSeenBy(one, snapshotOf(run)))
    .map((one) => `CronJob ${keyOf(one)}`)
  const isLate = (title: string) => periods.every(({ workload, from }) => workload !== title || from > end)
  const late = awaited.filter(isLate)
  const ofLate = periods.filter(({ workload }) => late.includes(workload))
  return momentsOf(ofLate, end, Infinity)
    .slice(1)
    .map(({ at }) => at)
}

/**
 * The required faults at their other moments: while a CronJob runs, after the steps, and before them. A step can hide a fault, as a
 * rollout does that stops the Pod which a drain would have replaced. The control plane has nothing to do before and after the steps.
 */
export function repeatedFaultsOf(run: CheckRun, periods: readonly PodPeriod[]): readonly RequiredFault[] {
  const { check } = run
  const isOpenEnded = check.duration === undefined
  const kinds = (check.faults?.kinds ?? []).filter((kind) => !coincidesWithRollout(kind))
  const aroundSteps =
    check.steps.length === 0
      ? []
      : [Math.min(timeAfterSteps(run, periods), isOpenEnded ? Infinity : durationOf(check)), 0]
  const times = unique([...(isOpenEnded ? timesOfCronJobs(run, periods) : []), ...aroundSteps])
  return times
    .filter((at) => at !== mainTime(run))
    .flatMap((at) => {
      const pods = periods.filter((period) => period.isUnderTest && includesTime(period, at))
      return faultsAt(run, periods, [{ at, pods }], kinds).map(
        (fault): RequiredFault => ({ ...fault, at, mayBeLate: true }),
      )
    })
}
