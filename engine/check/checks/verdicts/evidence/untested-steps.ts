/**
 * Finds steps that did not take their full effect on what an expectation reads. It answers two questions.
 *
 * `untestedStepsOf` asks whether the expectation was therefore not tested at all, which makes it inconclusive. For
 * example, a step changes the image of a paused Deployment, which keeps all of its old Pods.
 *
 * `stepScopeOf` asks whether it was tested only in part, so that it holds with a remark. For example, a bad release
 * stops halfway, and no request fails.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { DaemonSet, Deployment, Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { isBanOnConnections } from '../../../../conditions/connections/connection-bans.ts'
import { allWorkloads, objectReadiness, type Snapshot, shortTitle } from '../../../../conditions/functions/objects.ts'
import { hasDuration } from '../../../../search/faults/kinds.ts'
import { activePodsOf } from '../../../../search/faults/targets.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { isSameList } from '../../../../std/lists.ts'
import type { StepScope, UntestedSteps } from '../../../findings/checks/untested-steps.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { podsOfWorkloadsIn, workloadsBehind } from '../../run/involved-pods.ts'
import { monitorIn, snapshotOf } from '../../run/monitors.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { changesMadeBy, changesTemplate } from './disturbed-objects.ts'
import { idleStepOf, testsIsolation } from './idle-steps.ts'
import { isMeantToReplacePods, measuresTraffic } from './step-intent.ts'

/**
 * Whether it is an `eventually` that applies after the last fault, in a Check without faults. It is then met before any
 * step.
 */
export const awaitsMissingFault = (
  { check: { steps, faults } }: Pick<CheckRun, 'check'>,
  { is, appliesFrom }: Expectation,
): boolean =>
  is === 'eventually' &&
  appliesFrom === START_POINTS.lastFault &&
  !faults &&
  steps.length > 0 &&
  !steps.some((step) => 'fault' in step)

/**
 * If the expectation reads the variable `ready`, returns a workload that a step created and that was not ready at the
 * end, such as `Deployment web`. `ready` overlooks such a workload, because it covers only the manifests.
 */
function uncoveredWorkloadOf(run: CheckRun, expectation: Expectation): string | undefined {
  if (!conditionsOf(expectation).at(-1)?.readsReady) return undefined
  const original = new Set(allWorkloads(run.initial).map(shortTitle))
  return allWorkloads(snapshotOf(run))
    .filter((workload) => objectReadiness(run.world, workload).status === 'not ready')
    .map(shortTitle)
    .find((title) => !original.has(title))
}

/**
 * Remarks on an `eventually` that was true from the start, if it is false at the end, or if its step has made no
 * difference to it.
 */
function scopeOfEventually(run: CheckRun, expectation: Expectation): StepScope | undefined {
  if (expectation.is !== 'eventually' || !satisfiesExpectation(expectation, run.initial)) return undefined
  if (!satisfiesExpectation(expectation, snapshotOf(run))) return { type: 'false-at-end' }
  const { hasBeenFalse } = monitorIn(run, expectation)!
  const followsCommand = run.check.steps.some((step) => 'run' in step && step.name === expectation.appliesFrom)
  const before = run.stepStarts?.get(expectation.appliesFrom)
  const isUnchanged = followsCommand && !hasBeenFalse && before && satisfiesExpectation(expectation, before)
  return isUnchanged && expectation.for === 0 ? { type: 'true-before', step: expectation.appliesFrom } : undefined
}

/**
 * Whether some Pods still have an earlier template. That is also true if a partition or the strategy OnDelete keeps
 * them.
 */
function hasOldPods(workload: KubeObject): boolean {
  const { updatedNumberScheduled = 0, currentNumberScheduled = 0 } = (workload as DaemonSet).status ?? {}
  const { updatedReplicas = 0, replicas = 0 } = (workload as Deployment).status ?? {}
  return updatedNumberScheduled < currentNumberScheduled || updatedReplicas < replicas
}

/** The workloads whose status or Pods the expectation reads, in their last state. */
function workloadsReadBy(run: CheckRun, expectation: Expectation): readonly KubeObject[] {
  const { initial, world } = run
  const conditions = conditionsOf(expectation)
  const readsPods = conditions.some(({ readsStatus, view }) => readsStatus || view !== 'api')
  if (!readsPods || conditions.every(isBanOnConnections)) return []
  const titles = new Set(podsOfWorkloadsIn(expectation, initial, world).map((pod) => workloadOfPod(initial.world, pod)))
  return allWorkloads(snapshotOf(run)).filter((workload) => titles.has(workloadOfObject(world, workload)))
}

/** Whether the Check seems meant to disrupt the Pods of the expectation, and yet they are exactly as they were at the start. */
function hasLeftPodsUntouched(run: CheckRun, expectation: Expectation): boolean {
  const { check, initial, world } = run
  const expectsDisruption =
    /rolledOut|lostData/.test(expectation.text) || check.steps.some(isMeantToReplacePods) || testsIsolation(run)
  // A generated fault, or another value of a `forEach`, may still hit them in another run.
  const isOnlyTest = !check.faults && !check.values
  if (!expectsDisruption || !isOnlyTest) return false
  // Requests also depend on the workloads that their servers call.
  const sendsRequests =
    measuresTraffic(expectation) || conditionsOf(expectation).some(({ view }) => view === 'requests')
  const called = sendsRequests ? workloadsBehind([expectation], initial, world) : new Set()
  const podsIn = (state: Snapshot): readonly Pod[] => [
    ...podsOfWorkloadsIn(expectation, state, world),
    ...activePodsOf(state.world).filter((pod) => called.has(workloadOfPod(state.world, pod))),
  ]
  return isSameList(podsIn(initial), podsIn(snapshotOf(run)))
}

/**
 * Remarks on how the workloads of the expectation have ended: in the middle of a rollout, not ready, or untouched. A
 * Check with a `duration` gets no such remark, because it may be meant to end during a rollout.
 */
function scopeOfPods(run: CheckRun, expectation: Expectation): StepScope | undefined {
  const { check, initial, world } = run
  const workloads = workloadsReadBy(run, expectation)
  if (workloads.length === 0 || check.duration !== undefined) return undefined

  const unfinished = workloads.find(hasOldPods)
  if (unfinished) return { type: 'unfinished-rollout', workload: shortTitle(unfinished) }

  // A run may end with the repair of a fault, and before the recovery.
  const mayStillRecover = check.steps.some((step) => 'fault' in step && hasDuration(step.fault))
  const unready =
    !mayStillRecover && workloads.find((workload) => objectReadiness(world, workload).status === 'not ready')
  const heldAtStart =
    'condition' in expectation && expectation.is !== 'steady' && satisfiesExpectation(expectation, initial)
  if (unready && heldAtStart) return { type: 'unready-workload', workload: shortTitle(unready) }

  return hasLeftPodsUntouched(run, expectation) ? { type: 'untouched-pods' } : undefined
}

/**
 * Whether the end of the run matters to the expectation. It does not for a `wait` that other steps follow, or if all
 * steps only wait.
 */
function isJudgedAtEnd({ check: { steps } }: CheckRun, expectation: Expectation): boolean {
  const last = steps.at(-1)
  const isFollowed =
    expectation.appliesFrom === START_POINTS.wait && !(last && 'wait' in last && last.wait === expectation)
  return !isFollowed && !steps.every((step) => 'wait' in step)
}

/**
 * The run with its last state replaced by the one in which the cluster has finished reacting, if that was simulated on
 * a copy.
 */
const afterReaction = (run: CheckRun): CheckRun => ({ ...run, world: run.worldAfterReaction ?? run.world })

/** Returns the remark for an expectation that the steps have tested only in part. `run` has no generated fault. */
export function stepScopeOf(run: CheckRun, expectation: Expectation): StepScope | undefined {
  if (!isJudgedAtEnd(run, expectation)) return undefined
  const reacted = afterReaction(run)
  const uncovered = uncoveredWorkloadOf(reacted, expectation)
  if (uncovered) return { type: 'uncovered-workload', workload: uncovered }
  return scopeOfPods(reacted, expectation) ?? scopeOfEventually(run, expectation)
}

/**
 * Returns the fields that decide whether a Pod is admitted and finds a node. A step that changes them may well test a
 * release that cannot start.
 */
function demandsOf(workload: KubeObject | undefined): unknown {
  const {
    containers = [],
    initContainers: _init,
    ...rest
  } = (workload as Deployment | undefined)?.spec?.template.spec ?? {}
  return [rest, containers.map(({ resources, securityContext }) => [resources, securityContext])]
}

/** Matches the expectations of a Check whose author knows that its rollout is held back. */
const EXPECTS_STUCK_ROLLOUT =
  /!\s*rolledOut|never rolledOut|updated(?:Replicas|Number)|Progress|Pending|Unschedulable|FailedCreate|paused/

/** A step that changes one of these may be what holds a rollout back, on purpose. */
const OBSTACLE_RESOURCES = /^(?:nodes|namespaces|resourcequotas|limitranges|persistentvolume)|admission/

const bringsObstacle = (performed: PerformedStep): boolean =>
  'fault' in performed.step || changesMadeBy(performed).some(({ resource }) => OBSTACLE_RESOURCES.test(resource))

function activePodsOfWorkload(world: World, workload: KubeObject): readonly Pod[] {
  const title = workloadOfObject(world, workload)
  return activePodsOf(world).filter((pod) => workloadOfPod(world, pod) === title)
}

/**
 * Finds a workload whose template a step has changed, but whose rollout has neither stopped a Pod nor got a new one
 * onto a node. It does not count if the Check expects that, or if the steps themselves may have brought the obstacle,
 * such as a quota or larger requests.
 */
function unstartedRolloutOf(run: CheckRun, expectation: Expectation): KubeObject | undefined {
  const { check, initial, world, performed } = run
  if (!performed.some(({ writes }) => writes.some(changesTemplate)) || performed.some(bringsObstacle)) return undefined
  if (check.expect.some(({ text }) => EXPECTS_STUCK_ROLLOUT.test(text))) return undefined
  const placedPodsOf = (state: World, workload: KubeObject): readonly string[] =>
    activePodsOfWorkload(state, workload).flatMap(({ metadata, spec }) => (spec.nodeName ? metadata.uid : []))
  return workloadsReadBy(run, expectation)
    .filter(hasOldPods)
    .find((workload) => {
      const original = allWorkloads(initial).find(({ metadata }) => metadata.uid === workload.metadata.uid)
      return (
        jsonEquals(demandsOf(original), demandsOf(workload)) &&
        isSameList(placedPodsOf(initial.world, workload), placedPodsOf(world, workload))
      )
    })
}

/**
 * Finds an `eventually` that was true throughout, only because it does not see the workload that has failed. Either
 * that workload has no Pods left for the condition to examine, or a step created it, so that `ready` leaves it out.
 */
function overlookedWorkloadOf(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  if (expectation.is !== 'eventually' || monitorIn(run, expectation)?.hasBeenFalse) return undefined
  const scope = stepScopeOf(run, expectation)
  if (scope?.type !== 'uncovered-workload' && scope?.type !== 'unready-workload') return undefined
  const { workload } = scope
  const object = allWorkloads(snapshotOf(run)).find((one) => shortTitle(one) === workload)!
  const pods = activePodsOfWorkload(run.world, object)
  if (scope.type === 'unready-workload')
    return pods.length === 0 ? { type: 'workload-without-pods', workload } : undefined
  // The Check may be about a neighbour that asks for more than the cluster or a quota has room for.
  const isPlaced =
    pods.length > 0 &&
    pods.length >= Number(jsonAtPath(object, 'spec', 'replicas') ?? 0) &&
    pods.every(({ spec }) => spec.nodeName)
  const isWatched = run.check.expect.some(({ text }) => text.includes(object.metadata.name))
  return isPlaced && !isWatched ? { type: 'uncovered-workload', workload } : undefined
}

/** Says why the steps have not tested the expectation at all. Undefined if they have. `run` has no generated fault. */
export function untestedStepsOf(run: CheckRun, expectation: Expectation): UntestedSteps | undefined {
  const idle = idleStepOf(run, expectation)
  if (idle || !isJudgedAtEnd(run, expectation)) return idle
  const reacted = afterReaction(run)
  const unstarted = unstartedRolloutOf(reacted, expectation)
  return unstarted
    ? { type: 'unstarted-rollout', workload: shortTitle(unstarted) }
    : overlookedWorkloadOf(reacted, expectation)
}
