/** Finds what a verdict does not say about the steps of its Check, because they did not take their full effect on what it reads. */

import type { Deployment } from '../../../../api/types.generated.ts'
import { allPods } from '../../../../cluster/world.ts'
import { allWorkloads, objectReadiness, shortTitle } from '../../../../conditions/functions/objects.ts'
import { unfinishedRolloutsIn } from '../../../../search/reaction.ts'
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

/** A run with a `duration` may be meant to end in the middle of a rollout. */
function gapOfPods({ check, initial, world }: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  if (!conditionsOf(expectation).some(({ readsStatus, view }) => readsStatus || view !== 'api')) return undefined
  const remaining = new Set(allPods(world).map(({ metadata }) => metadata.uid))
  const oldPods = podsOfWorkloadsIn(expectation, initial, world).filter(({ metadata }) => remaining.has(metadata.uid))
  const workloads = new Set(oldPods.map((pod) => workloadOfPod(initial.world, pod)))
  const unfinished = (unfinishedRolloutsIn(world) as readonly Deployment[]).find(
    (workload) =>
      workloads.has(workloadOfObject(world, workload)) &&
      workload.status?.updatedReplicas !== workload.status?.replicas,
  )
  return unfinished && check.duration === undefined
    ? { type: 'unfinished-rollout', workload: shortTitle(unfinished) }
    : undefined
}

/** `run` has no generated fault. */
export function untestedStepsOf(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  if (run.check.steps.length === 0 || expectation.appliesFrom === START_POINTS.wait) return undefined
  const uncovered = uncoveredWorkloadOf(run, expectation)
  if (uncovered) return { type: 'uncovered-workload', workload: uncovered }
  return gapOfPods(run, expectation) ?? gapOfEventually(run, expectation)
}
