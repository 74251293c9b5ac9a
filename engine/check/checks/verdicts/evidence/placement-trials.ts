/**
 * Repeats the run of a Check with the Pods on other nodes that their specs allow, and reports the expectations that
 * then break. One such repetition is called a trial.
 *
 * For example, two replicas survive the crash of zone a because the scheduler happened to put one into zone b. The
 * trial installs the manifests again, and steers the scheduler so that both are in zone a. It judges every expectation
 * as any run does, so their form does not matter.
 */

import type { Pod, Volume } from '../../../../api/types.generated.ts'
import { ZONE_LABEL } from '../../../../api/well-known-names.ts'
import { act, run as runUntil } from '../../../../cluster/run.ts'
import { withSteering } from '../../../../cluster/steered-scheduler.ts'
import type { World } from '../../../../cluster/world.ts'
import { readinessAt, type Snapshot } from '../../../../conditions/functions/objects.ts'
import type { Steering } from '../../../../scheduler/slice.ts'
import { targetsOf } from '../../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../../search/faults/kinds.ts'
import { activePodsOf, workerNodes } from '../../../../search/faults/targets.ts'
import { poll } from '../../../../search/runner.ts'
import { getOrCompute, memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { unique } from '../../../../std/lists.ts'
import { type Millis, minutes, seconds } from '../../../../std/time.ts'
import type { LuckyPlacement } from '../../../findings/checks/lucky-placement.ts'
import { kindInTitle } from '../../../model/objects/identity.ts'
import { type CheckFile, type Expectation, START_POINTS, type Step } from '../../file/check-file.ts'
import type { CheckRun, GeneratedStep, InitialState } from '../../run/check-run.ts'
import { stateBeforeInstall } from '../../run/installation.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'
import { runOnce } from '../../run/run.ts'
import { testsApplication } from '../../run/unknown-effects.ts'
import { plannedSteps } from '../../search/plans.ts'
import { createsPods, nodesHitBy } from './disturbed-objects.ts'
import { movablePodsOf, placedOn, zoneOfNode } from './other-placements.ts'

/** These faults take all Pods of a node away at once. A drain does so unless a PodDisruptionBudget forbids it. */
const NODE_LOSSES: readonly FaultKind[] = ['NodeCrash', 'NodeIsolation', 'NetworkPartition', 'SpotReclaim', 'NodeDrain']

/** Pods that share a node may take longer to start. */
const EXTRA_INSTALL_TIME: Millis = minutes(2)

/**
 * Installs the manifests again, with the scheduler steered to certain nodes. Returns undefined if they do not become ready, as when those
 * nodes have no room left for another Pod.
 */
function installWith(initial: InitialState, steering: Steering): InitialState | undefined {
  const { world: empty, installation } = stateBeforeInstall(initial)
  let world = withSteering(empty, steering)
  for (const { at, fact } of installation!.actions) world = act(at > world.now ? runUntil(world, at) : world, fact)
  const awaited = initial.applied.filter((ref) => readinessAt(initial.world, ref).status === 'ready')
  const isReady = (state: World): boolean => awaited.every((ref) => readinessAt(state, ref).status === 'ready')
  const { now } = initial.world
  world = poll(runUntil(world, now), seconds(1), now + EXTRA_INSTALL_TIME, isReady)
  const { beforeInstall: _recorded, ...state } = initial
  return isReady(world) ? { ...state, world } : undefined
}

/** Caches the installations, which the values of a `forEach` and the searches after a violation share. */
const installationsOf = memoize((_initial: InitialState) => new Map<string, InitialState | undefined>())

const installedWith = (initial: InitialState, steering: Steering): InitialState | undefined =>
  getOrCompute(installationsOf(initial), JSON.stringify(steering), () => installWith(initial, steering))

/**
 * Runs the Check from `start`, and returns the expectations that break. A `wait` before the first disruption is a precondition of the test,
 * so the run ends without a violation if it is not met.
 */
function violatedFrom(check: CheckFile, start: InitialState, added: readonly GeneratedStep[]): readonly Expectation[] {
  const violated: Expectation[] = []
  // This run begins after the installation, so it skips the expectations that set a deadline for the installation.
  const ofInstallation = check.expect.filter((one) => one.appliesFrom === START_POINTS.installStart && 'within' in one)
  runOnce({ ...check, alreadyBroken: [...(check.alreadyBroken ?? []), ...ofInstallation] }, start, added, {
    onViolationAndGoOn({ monitor: { expectation } }, run) {
      const isSetUp = expectation.appliesFrom === START_POINTS.wait && run.performed.length + run.injected.length === 0
      if (isSetUp) run.isStopped = true
      else violated.push(expectation)
    },
  })
  return violated
}

/**
 * Says how many Pods the loss of certain nodes would take away. It maps each workload, such as `Deployment shop/web`,
 * to the number of its Pods on those nodes.
 */
type Exposure = ReadonlyMap<string, number>

function exposureOf(world: World, pods: readonly Pod[], nodes: readonly string[]): Exposure {
  const exposed = pods.filter(({ spec }) => nodes.includes(spec.nodeName ?? ''))
  return new Map([...groupBy(exposed, (pod) => workloadOfPod(world, pod))].map(([title, own]) => [title, own.length]))
}

/** Whether the loss that was tested takes at least as many Pods of each workload as the other one would. */
const covers = (tested: Exposure, other: Exposure): boolean =>
  [...other].every(([workload, count]) => count <= (tested.get(workload) ?? 0))

/** The exposure if the scheduler puts as many of the Pods on these nodes as their specs allow. */
const greatestExposureOf = (world: World, pods: readonly Pod[], nodes: readonly string[]): Exposure =>
  exposureOf(world, placedOn(world, pods, () => nodes, false) ?? pods, nodes)

/** Groups the worker nodes by zone, or puts each node into a group of its own. */
const domainsOf = (world: World, domain: 'zone' | 'node'): readonly (readonly string[])[] => [
  ...groupBy(workerNodes(world), (node) => (domain === 'zone' && zoneOfNode(world, node)) || node).values(),
]

/**
 * Decides whether to repeat the run with the Pods crowded onto `nodes`. The Check loses each of the `domains`, which are zones or single
 * nodes, in turn. The trial is left out if the loss of one of them already takes at least as many Pods of each workload away. That is so
 * if a domain had that many Pods in the original run, or if an earlier domain can hold that many in its own trial.
 */
function needsTrial(
  run: CheckRun,
  pods: readonly Pod[],
  nodes: readonly string[],
  domains: ReturnType<typeof domainsOf>,
): boolean {
  const { world } = run.initial
  const greatest = greatestExposureOf(world, pods, nodes)
  // The original placement shows what a loss has taken away only if no step has created further Pods.
  const isSettled = !run.performed.some(createsPods)
  if (isSettled && domains.some((other) => covers(exposureOf(world, pods, other), greatest))) return false
  const position = domains.findIndex((other) => other.includes(nodes[0]!))
  return !domains
    .slice(0, Math.max(position, 0))
    .some((other) => covers(greatestExposureOf(world, pods, other), greatest))
}

interface Trial {
  /** The nodes that the Pods are steered to, the most favoured first. */
  readonly nodes: readonly string[]
  /** For each run, the faults that are added to the steps. */
  readonly faultsOf: (start: InitialState) => readonly (readonly GeneratedStep[])[]
}

/**
 * Returns a trial that crowds the Pods onto the nodes that the steps hit, unless the runs have tested as bad a loss
 * already.
 */
function trialsOfSteps(run: CheckRun, pods: readonly Pod[], isOnlyValue: boolean): readonly Trial[] {
  const { check, initial } = run
  const workers = workerNodes(initial.world)
  const nodes = unique(run.performed.flatMap(nodesHitBy)).filter((node) => workers.includes(node))
  if (nodes.length === 0) return []
  const domains = check.forEachDomain && !isOnlyValue ? domainsOf(initial.world, check.forEachDomain) : [nodes]
  // Steps that hit several nodes may do so one after the other, and then it matters which of them a Pod is on.
  const isOneLoss =
    nodes.length === 1 || (check.forEachDomain === 'zone' && domains.some(({ length }) => length === nodes.length))
  return !isOneLoss || needsTrial(run, pods, nodes, domains) ? [{ nodes, faultsOf: () => [[]] }] : []
}

/** The most nodes for which `trialsOfSearch` makes a trial. Each costs a new installation. */
const MAX_SEARCHED_NODES = 3

/**
 * Returns the trials for a Check with `faults`. Each crowds the Pods onto one node. It then makes one run for each of
 * the Check's faults that takes a node away, with the longest duration that the Check allows.
 */
function trialsOfSearch(run: CheckRun, pods: readonly Pod[]): readonly Trial[] {
  const { check, initial } = run
  const kinds = check.faults?.kinds.filter((kind) => NODE_LOSSES.includes(kind)) ?? []
  if (kinds.length === 0) return []
  const faultsOn = (node: string, { world }: InitialState): ReturnType<Trial['faultsOf']> =>
    kinds.flatMap((fault) => {
      const target = targetsOf(world, fault).find((names) => names.split(' ').includes(node))
      if (target === undefined) return []
      const planned = { delay: check.steps[0]?.at ?? 0, fault, target, duration: check.faults!.maxDuration }
      return [plannedSteps(check, { seed: 0, faults: [planned], startups: {} })]
    })
  const domains = domainsOf(initial.world, 'node')
  return domains
    .filter((nodes) => needsTrial(run, pods, nodes, domains))
    .slice(0, MAX_SEARCHED_NODES)
    .map((nodes) => ({ nodes, faultsOf: (start) => faultsOn(nodes[0]!, start) }))
}

const namesZone = (step: Step): boolean =>
  'fault' in step ? step.target.includes(ZONE_LABEL) : 'run' in step && step.run.includes(ZONE_LABEL)

/**
 * Describes how the placement of a failed trial differs from the original one. It names a workload that now has more Pods in one zone or
 * on one node. If there is none, it names the nodes that the Pods were steered to.
 */
function luckOf(
  run: CheckRun,
  { workloads, nodes, followsPreferences: isByChance }: Steering,
  other: World,
): LuckyPlacement {
  const { check, initial } = run
  const domain = check.forEachDomain ?? (check.steps.some(namesZone) ? 'zone' : 'node')
  const mostTogether = (world: World, workload: string): number =>
    Math.max(...domainsOf(world, domain).map((one) => exposureOf(world, activePodsOf(world), one).get(workload) ?? 0))
  const workload = workloads.find((one) => mostTogether(other, one) > mostTogether(initial.world, one))
  const strength = { isByChance, isDecisive: isByChance }
  return workload
    ? { type: 'shared-domain', workload, domain, ...strength }
    : { type: 'other-nodes', workloads, nodes, ...strength }
}

/**
 * Runs a trial, and adds the expectations that break to `found`. It first ignores the scheduling preferences of the
 * Pods, such as a preferred anti-affinity. If something breaks, it runs again with them, to see whether they prevent
 * that placement.
 */
function performTrial(
  run: CheckRun,
  workloads: readonly string[],
  trial: Trial,
  found: Map<Expectation, LuckyPlacement>,
): void {
  const { check, initial } = run
  for (const followsPreferences of [false, true]) {
    const steering = { workloads, nodes: trial.nodes, followsPreferences }
    const start = installedWith(initial, steering)
    const violated = start ? trial.faultsOf(start).flatMap((faults) => violatedFrom(check, start, faults)) : []
    if (!start || violated.length === 0) return
    const luck = luckOf(run, steering, start.world)
    for (const expectation of violated) if (!found.get(expectation)?.isDecisive) found.set(expectation, luck)
  }
}

/** Returns those of the Pods that are gone at the end of the run, and that have such a volume. */
function replacedPodsAmong(
  run: CheckRun,
  pods: readonly Pod[],
  usesVolume: (volume: Volume) => unknown,
): readonly Pod[] {
  const remaining = new Set(activePodsOf(run.world).map(({ metadata }) => metadata.uid))
  return pods.filter(({ metadata, spec }) => !remaining.has(metadata.uid) && spec.volumes?.some(usesVolume))
}

/** The same state, in which the new Pods of the workloads are steered to the nodes. */
function withNewPodsOn(initial: InitialState, workloads: readonly string[], nodes: readonly string[]): InitialState {
  const { beforeInstall: _recorded, ...state } = initial
  return { ...state, world: withSteering(initial.world, { workloads, nodes, followsPreferences: true }) }
}

/**
 * Repeats the run with the replacements of Pods that have a hostPath volume on other nodes. The scheduler prefers a
 * node that has the image, so a new Pod often finds the files of the old one only by luck.
 */
function tryReplacementsElsewhere(run: CheckRun, pods: readonly Pod[], found: Map<Expectation, LuckyPlacement>): void {
  const { check, initial } = run
  const replaced = replacedPodsAmong(run, pods, (volume) => volume.hostPath)
  if (replaced.length === 0) return
  const workloads = unique(replaced.map((pod) => workloadOfPod(initial.world, pod)))
  const nodes = workerNodes(initial.world).filter((node) => replaced.every(({ spec }) => spec.nodeName !== node))
  for (const expectation of violatedFrom(check, withNewPodsOn(initial, workloads, nodes), []))
    found.set(expectation, { type: 'other-nodes', workloads, nodes, isByChance: true, isDecisive: true })
}

/**
 * Finds a workload that could have had more replicas on a lost node, without running a trial. It serves the clusters
 * that the library builds, which have no recorded installation to repeat.
 */
export function untriedCrowdingOf(run: CheckRun, expectation: Expectation): LuckyPlacement | undefined {
  const { world, beforeInstall } = run.initial
  const [node] = run.performed.filter(({ step }) => 'fault' in step && step.fault !== 'NodeDrain').flatMap(nodesHitBy)
  if (beforeInstall || node === undefined || !testsApplication(expectation) || expectation.is === 'eventually')
    return undefined
  const pods = movablePodsOf(expectation, run.initial, run.world)
  const actual = exposureOf(world, pods, [node])
  const possible = exposureOf(world, placedOn(world, pods, () => [node], true) ?? pods, [node])
  const [workload] = [...possible].find(([title, count]) => count > Math.max(1, actual.get(title) ?? 0)) ?? []
  return workload ? { type: 'shared-domain', workload, domain: 'node', isByChance: true, isDecisive: false } : undefined
}

interface MovablePods {
  /** The Pods that could have been on other nodes at the start of the run. */
  readonly pods: readonly Pod[]
  /** Their workloads, and those that a step creates. */
  readonly workloads: readonly string[]
}

function movablePodsIn(run: CheckRun): MovablePods {
  const { check, initial } = run
  if (run.performed.length === 0 && !check.faults) return { pods: [], workloads: [] }
  const podsIn = (state: Snapshot): readonly Pod[] =>
    unique(check.expect.flatMap((expectation) => movablePodsOf(expectation, state, run.world)))
  const pods = podsIn(initial)
  const workloads = unique([
    ...pods.map((pod) => workloadOfPod(initial.world, pod)),
    ...podsIn(snapshotOf(run)).map((pod) => workloadOfPod(run.world, pod)),
  ])
  return { pods, workloads }
}

const trialsOf = (run: CheckRun, pods: readonly Pod[], isOnlyValue: boolean): readonly Trial[] =>
  run.initial.beforeInstall ? [...trialsOfSteps(run, pods, isOnlyValue), ...trialsOfSearch(run, pods)] : []

/**
 * Runs the trials, and returns each expectation that breaks, with a description of the placement that breaks it.
 * @param isOnlyValue The other values of a `forEach` are not tried, as when a fix is tested. So the loss of another
 *   node or zone cannot take the place of a trial.
 */
export function tryOtherPlacements(run: CheckRun, isOnlyValue: boolean): ReadonlyMap<Expectation, LuckyPlacement> {
  const found = new Map<Expectation, LuckyPlacement>()
  const { pods, workloads } = movablePodsIn(run)
  if (workloads.length === 0) return found
  for (const trial of trialsOf(run, pods, isOnlyValue)) performTrial(run, workloads, trial, found)
  tryReplacementsElsewhere(run, pods, found)
  return found
}

/**
 * The start and the faults of a trial that the caller runs itself, with other facts about its programs
 * (`programs/trials.ts`).
 */
export interface CrowdedRun {
  readonly start: InitialState
  readonly faults: readonly GeneratedStep[]
}

/**
 * The runs in which the Pods that served the requests of `run` are as close together as the scheduler may put them.
 * @param plain The state whose installation is repeated. The programs of `run` may have facts that it lacks.
 */
export function* crowdedRunsOf(run: CheckRun, plain: InitialState): Generator<CrowdedRun> {
  const { pods, workloads } = movablePodsIn(run)
  if (workloads.length === 0) return
  for (const { nodes, faultsOf } of trialsOf(run, pods, false)) {
    const start = installedWith(plain, { workloads, nodes, followsPreferences: true })
    if (start) for (const faults of faultsOf(start)) yield { start, faults }
  }
}

/**
 * The runs in which a new Pod of a Deployment lands on the node of an old one that has a claim. A ReadWriteOnce volume holds back a Pod on
 * another node until the old one has stopped, but two Pods on the same node can both use it. The other controllers wait for the old Pod.
 * @param plain As for `crowdedRunsOf`.
 */
export function runsBesideOldPodsOf(run: CheckRun, plain: InitialState): readonly CrowdedRun[] {
  const replaced = replacedPodsAmong(run, movablePodsIn(run).pods, (volume) => volume.persistentVolumeClaim)
  return [...groupBy(replaced, (pod) => workloadOfPod(run.initial.world, pod))]
    .filter(([workload]) => kindInTitle(workload) === 'Deployment')
    .map(([workload, [old]]) => ({ start: withNewPodsOn(plain, [workload], [old!.spec.nodeName!]), faults: [] }))
}
