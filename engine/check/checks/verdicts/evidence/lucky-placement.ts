/**
 * Finds an expectation that held thanks to where the scheduler happened to put the Pods, by trying other placements
 * that their specs allow.
 *
 * A condition that reads where Pods run is evaluated here with the Pods on other nodes. If steps or faults hit nodes,
 * `placement-trials.ts` repeats the whole run.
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

/** Nodes that differ only in their names are alike, unless `text` names them. */
const distinctNodesOf = (world: World, text = ''): readonly string[] =>
  distinctBy(workerNodes(world), (node) =>
    text.includes(node) ? node : JSON.stringify({ ...nodeLabelsOf(world, node), [HOSTNAME_LABEL]: '' }),
  )

/** After these steps, Pods are where they are because of nodes that were closed to them, and that may be open again at the end. */
const closesNodes = ({ steps }: CheckFile): boolean =>
  steps.some((step) =>
    'run' in step
      ? /\b(drain|cordon|taint|(label|patch|delete) nodes?)\b/.test(step.run)
      : 'fault' in step && !/^(Pod|Container)/.test(step.fault),
  )

/** Other placements exist only in the API, so `pods` takes the place of `runningPods()`. */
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

/** A condition that applies later may say that a drain has emptied a node that it names, or be about a rule that a step adds. */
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

/** For a condition on where Pods run. It tries all workloads near one node, and each near a node of its own. */
function luckInCondition(run: CheckRun, expectation: Expectation): LuckyPlacement | undefined {
  if (!('condition' in expectation) || expectation.is === 'steady' || expectation.is === 'sometimes') return undefined
  const { text, listText = '' } = requiredConditionOf(expectation)
  const state = closesNodes(run.check) ? run.initial : { ...snapshotOf(run), stepStarts: undefined }
  const { world } = state
  // A controller such as the descheduler may be what corrects the placement.
  if (!/nodeName|topology\.kubernetes\.io/.test(text + listText) || world.userControllers) return undefined
  if (state === run.initial && !canJudgeInitialPlacement(run, expectation)) return undefined
  const claim = claimAboutStoredPods(expectation)
  if (!satisfiesExpectation(claim, state)) return undefined
  const pods = movablePodsOf(expectation, state, run.world)
  const workloads = unique(pods.map((pod) => workloadOfPod(world, pod)))
  const nodes = workerNodes(world)
  const near = (node: string): readonly string[] => [
    node,
    ...nodes.filter((other) => zoneOfNode(world, other) === zoneOfNode(world, node)),
  ]
  const targets = [
    ...distinctNodesOf(world, text).map((node) => () => near(node)),
    (pod: Pod) => near(nodes[workloads.indexOf(workloadOfPod(world, pod)) % nodes.length]!),
  ]
  for (const isByChance of [true, false]) {
    const placed = targets
      .map((targetOf) => placedOn(world, pods, targetOf, isByChance))
      .find((other) => other && !satisfiesExpectation(claim, withStoredObjects(state, other)))
    if (placed)
      return {
        type: 'other-nodes',
        workloads,
        nodes: unique(placed.map(({ spec }) => spec.nodeName!)),
        isByChance,
        isDecisive: isByChance,
      }
  }
  return undefined
}

const trialsOf = memoize((run: CheckRun) => tryOtherPlacements(run, false))

/** `run` has no generated fault. A `wait` on where Pods run only describes the situation in which the test goes on. */
export const luckyPlacementOf = (run: CheckRun, expectation: Expectation): LuckyPlacement | undefined => {
  const inCondition = expectation.appliesFrom === START_POINTS.wait ? undefined : luckInCondition(run, expectation)
  return inCondition?.isDecisive
    ? inCondition
    : (trialsOf(run).get(expectation) ?? inCondition ?? untriedCrowdingOf(run, expectation))
}
