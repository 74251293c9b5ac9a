/**
 * Finds an expectation that held only thanks to where the scheduler happened to put the Pods.
 *
 * For example, "the replicas of `web` run on different nodes" may be true although no anti-affinity requires it. Such a
 * condition reads where Pods run, so it is evaluated here again, with the Pods on other nodes that their specs allow.
 * If steps or faults hit nodes, that is not enough, and `placement-trials.ts` repeats the whole run.
 */

import type { Pod } from '../../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../../api/well-known-names.ts'
import type { World } from '../../../../cluster/world.ts'
import { compileCondition } from '../../../../conditions/expression.ts'
import { allWorkloads, type Snapshot } from '../../../../conditions/functions/objects.ts'
import { nodeLabelsOf, workerNodes } from '../../../../search/faults/targets.ts'
import { memoize } from '../../../../std/cache.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { distinctBy, unique } from '../../../../std/lists.ts'
import type { LuckyPlacement } from '../../../findings/checks/lucky-placement.ts'
import { type CheckFile, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'
import { requiredConditionOf, type StateExpectation, satisfiesExpectation } from '../../run/satisfaction.ts'
import { withStoredObjects } from '../../run/stored-objects.ts'
import { movablePodsOf, placedOn, zoneOfNode } from './other-placements.ts'
import { tryOtherPlacements, untriedCrowdingOf } from './placement-trials.ts'

/**
 * Returns one worker node of each sort. Nodes that differ only in their names are alike, unless the condition's `text`
 * names them.
 */
const distinctNodesOf = (world: World, text = ''): readonly string[] =>
  distinctBy(workerNodes(world), (node) =>
    text.includes(node) ? node : JSON.stringify({ ...nodeLabelsOf(world, node), [HOSTNAME_LABEL]: '' }),
  )

/**
 * Whether a step may keep Pods off a node, as a drain does. The placement at the end of the run then says little,
 * because that node may be open again.
 */
const closesNodes = ({ steps }: CheckFile): boolean =>
  steps.some((step) =>
    'run' in step
      ? /\b(drain|cordon|taint|(label|patch|delete) nodes?)\b/.test(step.run)
      : 'fault' in step && !/^(Pod|Container)/.test(step.fault),
  )

/**
 * Rewrites the expectation so that it can be evaluated on a made-up placement. That placement exists only in the API
 * objects, so `pods` takes the place of `runningPods()`.
 */
function claimAboutStoredPods(expectation: StateExpectation): StateExpectation {
  const written = requiredConditionOf(expectation)
  const isBan = expectation.is === 'never'
  const stored = (text: string): string =>
    text.replaceAll('runningPods()', "pods.filter(p, p.status.phase == 'Running')")
  const options = { expected: !isBan, forEach: written.listText && stored(written.listText) }
  const compiled = written.view === 'api' ? written : compileCondition(stored(written.text), 'bool', options)
  return { ...expectation, is: isBan ? 'never' : 'always', condition: 'evaluate' in compiled ? compiled : written }
}

const SCHEDULING_FIELDS = ['affinity', 'topologySpreadConstraints', 'nodeSelector', 'nodeName', 'tolerations']

/**
 * Whether the condition is also meant for the state before the steps. One that applies later may not be: it may say
 * that a drain has emptied a node, or be about a scheduling rule that a step adds.
 */
function canJudgeInitialPlacement(run: CheckRun, { is, appliesFrom, text }: Expectation): boolean {
  if (appliesFrom === START_POINTS.deployed && is !== 'when') return true
  const rulesIn = (state: Snapshot): unknown =>
    allWorkloads(state).map((workload) =>
      SCHEDULING_FIELDS.map((field) => jsonAtPath(workload, 'spec', 'template', 'spec', field)),
    )
  const namesNode =
    /unschedulable|taints/.test(text) || workerNodes(run.initial.world).some((node) => text.includes(node))
  return !namesNode && jsonEquals(rulesIn(run.initial), rulesIn(snapshotOf(run)))
}

/** Says to which nodes a Pod is steered, the most favoured first. */
type FavouredNodes = (pod: Pod) => readonly string[]

/**
 * Returns the placements to try. For each sort of node, one crowds all Pods onto such a node, or else into its zone,
 * which breaks a condition that they are spread. The last gives each workload a node of its own, which breaks a
 * condition that they are together.
 */
function placementsToTry(world: World, workloads: readonly string[], conditionText: string): readonly FavouredNodes[] {
  const nodes = workerNodes(world)
  const nodeAndItsZone = (node: string): readonly string[] => [
    node,
    ...nodes.filter((other) => zoneOfNode(world, other) === zoneOfNode(world, node)),
  ]
  const together = distinctNodesOf(world, conditionText).map((node) => () => nodeAndItsZone(node))
  const apart: FavouredNodes = (pod) =>
    nodeAndItsZone(nodes[workloads.indexOf(workloadOfPod(world, pod)) % nodes.length]!)
  return [...together, apart]
}

/** Looks for another placement in which a condition on where Pods run is false. */
function luckInCondition(run: CheckRun, expectation: Expectation): LuckyPlacement | undefined {
  if (!('condition' in expectation) || expectation.is === 'steady' || expectation.is === 'sometimes') return undefined
  const { text, listText = '' } = requiredConditionOf(expectation)
  const readsPlacement = /nodeName|topology\.kubernetes\.io/.test(text + listText)
  if (!readsPlacement) return undefined
  // Use the placement at the end of the run, or the one at its start if a step may have kept Pods off a node.
  const state = closesNodes(run.check) ? run.initial : { ...snapshotOf(run), stepStarts: undefined }
  const { world } = state
  // A controller such as the descheduler may be what corrects the placement.
  if (world.userControllers) return undefined
  if (state === run.initial && !canJudgeInitialPlacement(run, expectation)) return undefined
  const claim = claimAboutStoredPods(expectation)
  if (!satisfiesExpectation(claim, state)) return undefined

  const pods = movablePodsOf(expectation, state, run.world)
  const workloads = unique(pods.map((pod) => workloadOfPod(world, pod)))
  const placements = placementsToTry(world, workloads, text)
  // A placement that follows the preferences of the Pods can come about by mere chance, so it decides the verdict. One
  // that goes against them only adds a remark.
  for (const followsPreferences of [true, false]) {
    const violatingPods = placements
      .map((favouredNodesOf) => placedOn(world, pods, favouredNodesOf, followsPreferences))
      .find((placed) => placed && !satisfiesExpectation(claim, withStoredObjects(state, placed)))
    if (!violatingPods) continue
    const nodes = unique(violatingPods.map(({ spec }) => spec.nodeName!))
    return { type: 'other-nodes', workloads, nodes, isByChance: followsPreferences, isDecisive: followsPreferences }
  }
  return undefined
}

const trialsOf = memoize((run: CheckRun) => tryOtherPlacements(run, false))

/**
 * Returns a placement of the Pods that would have broken the expectation, if any. It evaluates the condition on other
 * placements, and unless that decides the verdict, it also repeats the run with them. `run` has no generated fault.
 *
 * The condition of a `wait` is not evaluated in that way, because it only describes the situation in which the test
 * goes on.
 */
export const luckyPlacementOf = (run: CheckRun, expectation: Expectation): LuckyPlacement | undefined => {
  const inCondition = expectation.appliesFrom === START_POINTS.wait ? undefined : luckInCondition(run, expectation)
  return inCondition?.isDecisive
    ? inCondition
    : (trialsOf(run).get(expectation) ?? inCondition ?? untriedCrowdingOf(run, expectation))
}
