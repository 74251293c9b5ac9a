/** Finds what a verdict does not say about the steps of its Check, because they did not take their full effect on what it reads. */

import type { KubeObject } from '../../../../api/object.ts'
import type { DaemonSet, Deployment } from '../../../../api/types.generated.ts'
import { isBanOnConnections } from '../../../../conditions/connections/connection-bans.ts'
import { allWorkloads, objectReadiness, shortTitle } from '../../../../conditions/functions/objects.ts'
import { hasDuration } from '../../../../search/faults/catalogue.ts'
import { isSameList } from '../../../../std/lists.ts'
import type { UntestedSteps } from '../../../findings/checks/check-wording.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { monitorIn, snapshotOf } from '../../run/monitors.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { podsOfWorkloadsIn } from './involved-pods.ts'

/** An `eventually` that waits for the last fault of a Check without faults is met before any step. */
export const awaitsMissingFault = (
  { check: { steps, faults } }: Pick<CheckRun, 'check'>,
  { is, appliesFrom }: Expectation,
): boolean =>
  is === 'eventually' &&
  appliesFrom === START_POINTS.lastFault &&
  !faults &&
  steps.length > 0 &&
  !steps.some((step) => 'fault' in step)

/** The variable `ready` covers only the manifests. Returns the title of a workload that a step created, and that was not ready at the end. */
function uncoveredWorkloadOf(run: CheckRun, expectation: Expectation): string | undefined {
  if (!conditionsOf(expectation).at(-1)?.readsReady) return undefined
  const original = new Set(allWorkloads(run.initial).map(shortTitle))
  return allWorkloads(snapshotOf(run))
    .filter((workload) => objectReadiness(run.world, workload).status === 'not ready')
    .map(shortTitle)
    .find((title) => !original.has(title))
}

function gapOfEventually(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  if (expectation.is !== 'eventually' || !satisfiesExpectation(expectation, run.initial)) return undefined
  if (!satisfiesExpectation(expectation, snapshotOf(run))) return { type: 'false-at-end' }
  const { hasBeenFalse } = monitorIn(run, expectation)!
  const followsCommand = run.check.steps.some((step) => 'run' in step && step.name === expectation.appliesFrom)
  const before = run.stepStarts?.get(expectation.appliesFrom)
  const isUnchanged = followsCommand && !hasBeenFalse && before && satisfiesExpectation(expectation, before)
  return isUnchanged && expectation.for === 0 ? { type: 'true-before', step: expectation.appliesFrom } : undefined
}

/** Also true if a partition or the strategy OnDelete keeps them. */
function hasOldPods(workload: KubeObject): boolean {
  const { updatedNumberScheduled = 0, currentNumberScheduled = 0 } = (workload as DaemonSet).status ?? {}
  const { updatedReplicas = 0, replicas = 0 } = (workload as Deployment).status ?? {}
  return updatedNumberScheduled < currentNumberScheduled || updatedReplicas < replicas
}

/** The steps that are meant to reach Pods. Others may well be about Services or policies. */
const DISRUPTS_PODS = /\b(drain|upgrade|restart|set (image|env))\b/

/** Compares the workloads that the expectation is about at the start and at the end. A `duration` may be meant to end in a rollout. */
function gapOfPods(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  const { check, initial, world } = run
  const conditions = conditionsOf(expectation)
  if (
    conditions.every(isBanOnConnections) ||
    !conditions.some(({ readsStatus, view }) => readsStatus || view !== 'api')
  )
    return undefined
  const before = podsOfWorkloadsIn(expectation, initial, world)
  if (before.length === 0 || check.duration !== undefined) return undefined
  const titles = new Set(before.map((pod) => workloadOfPod(initial.world, pod)))
  const workloads = allWorkloads(snapshotOf(run)).filter((workload) => titles.has(workloadOfObject(world, workload)))
  const unfinished = workloads.find(hasOldPods)
  if (unfinished) return { type: 'unfinished-rollout', workload: shortTitle(unfinished) }
  // A run may end with the repair of a fault, and before the recovery.
  const unready =
    !check.steps.some((step) => 'fault' in step && hasDuration(step.fault)) &&
    workloads.find((workload) => objectReadiness(world, workload).status === 'not ready')
  const claimsHealth =
    'condition' in expectation && expectation.is !== 'steady' && satisfiesExpectation(expectation, initial)
  if (unready && claimsHealth) return { type: 'unready-workload', workload: shortTitle(unready) }
  const expectsDisruption =
    /rolledOut|lostData/.test(expectation.text) ||
    check.steps.some((step) =>
      'run' in step
        ? DISRUPTS_PODS.test(step.run) && !step.refusal
        : 'fault' in step && ['NodeDrain', 'NodeCrash'].includes(step.fault),
    )
  const after = podsOfWorkloadsIn(expectation, snapshotOf(run), world)
  const isOnlyTest = !check.faults && !check.values
  return expectsDisruption && isOnlyTest && isSameList(before, after) ? { type: 'untouched-pods' } : undefined
}

/** `run` has no generated fault. Its end says nothing about a `wait` that other steps follow. */
export function untestedStepsOf(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  const last = run.check.steps.at(-1)
  const isFollowed =
    expectation.appliesFrom === START_POINTS.wait && !(last && 'wait' in last && last.wait === expectation)
  if (isFollowed || run.check.steps.every((step) => 'wait' in step)) return undefined
  const reacted = { ...run, world: run.worldAfterReaction ?? run.world }
  const uncovered = uncoveredWorkloadOf(reacted, expectation)
  if (uncovered) return { type: 'uncovered-workload', workload: uncovered }
  return gapOfPods(reacted, expectation) ?? gapOfEventually(run, expectation)
}
