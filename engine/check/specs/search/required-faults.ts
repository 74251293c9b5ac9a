/**
 * Lists the faults that the runs of a Check must inject before an expectation can hold: each kind on each target, but
 * only on one of several interchangeable targets. Those are the replicas of a workload, and nodes with the same labels
 * and workloads. A period is a time in which a Pod stayed in one stage (created, running or ready) on one node.
 * Interchangeable Pods have the same identity.
 */
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { type FaultKind, targetsOf, targetTypeOf } from '../../../search/faults/catalogue.ts'
import { remainingNodes } from '../../../search/faults/targets.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, interleave } from '../../../std/lists.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { durationOf } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { POD_STAGES, type PodPeriod } from './pod-history.ts'

export interface RequiredFault {
  readonly fault: FaultKind
  readonly target: string
  /** Time since the start of the run. */
  readonly at: Millis
  /** What the target stands for in a report: `Deployment default/web`, `node-1`. */
  readonly title: string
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
  for (let at = main; ; ) {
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

/** The kinds take turns. `run` is a run without generated faults, and `periods` are those of its Pods. */
export function requiredFaultsOf(run: CheckRun, periods: readonly PodPeriod[]): readonly RequiredFault[] {
  const moments = momentsOf(periods, mainTime(run), durationOf(run.check))
  const ofKind = (fault: FaultKind): readonly RequiredFault[] => {
    const distinct = distinctBy(candidatesOf(run, periods, moments, fault), ({ group }) => group)
    return newWorkloadsFirst(distinct).map(({ target, at, title }) => ({ fault, target, at, title }))
  }
  return interleave((run.check.faults?.kinds ?? []).map(ofKind))
}
