/**
 * Finds out why a run has broken an expectation. Suppose that a Check expects two ready Pods of `web`, and that a drain breaks it.
 *
 * 1. `watch.ts` has recorded the steps, the faults and the writes of the run. The part that concerns `web` is called its `Past`.
 * 2. `breaches/` says what is wrong at the moment of the violation, which is called the `Breach`: only one Pod is ready.
 * 3. `detectors/` finds the cause: `web` has two replicas, and so none to spare. A detector asks `engine/diagnosis/` wherever that knows
 *    the answer, and returns only data.
 * 4. `words/run-cause.ts` takes the sentences for that data from the catalogue in `engine/diagnosis/causes/`.
 *
 * The caller masks the secrets in the answer.
 */

import { controllerOf, type KubeObject } from '../../../api/object.ts'
import type { Service } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { selectedPods } from '../../../diagnosis/lookup/selected-pods.ts'
import type { RequestStage } from '../../../diagnosis/outages/traffic/stages.ts'
import { listObjects } from '../../../etcd/store.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import type { Sentence } from '../../model/runs/recorded-run.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import type { Violation } from '../run/check-run.ts'
import { breachOf } from './breaches/breach.ts'
import { type BrokenRun, causeOfRun } from './detectors/groups.ts'
import { withRolloutOutcome } from './detectors/rollout-outcome.ts'
import { worstStageOf } from './detectors/traffic.ts'
import type { PastWatch } from './watch.ts'
import type { Breach } from './words/model.ts'
import { podsOfWorkloads } from './words/pods.ts'
import { objectsTitled } from './words/requests.ts'
import { runCauseOf } from './words/run-cause.ts'

export interface RunFailure {
  readonly violation?: Violation | undefined
  /** For a run without a Check, in place of `violation`: what broke, and the workloads, Services or Pods concerned. */
  readonly failure?:
    | {
        readonly world: World
        readonly sentence: Sentence
        readonly objects: readonly KubeObject[]
        /** How many ready Pods were required. The default is one. */
        readonly needed?: number | undefined
      }
    | undefined
  /** For a run with traffic, how the failure spread. Each of its stages is one event, such as requests that fail for one reason. */
  readonly spread?: Spread | undefined
}

/** Returns the objects that the conditions of the expectations speak of, both at the start of the run and in `world`. */
export const involvedIn = (
  expectations: readonly Expectation[],
  initial: Snapshot,
  world: World,
): readonly KubeObject[] =>
  expectations
    .flatMap(conditionsOf)
    .flatMap(({ involvedObjects }) => [...involvedObjects(initial), ...involvedObjects({ ...initial, world })])

/**
 * Returns the objects whose history should be examined: those of the breach, and those at which requests have failed. If there are none,
 * the caller takes all objects that the expectation speaks of.
 */
function concernedObjects(
  breach: Breach,
  world: World,
  stage: RequestStage | undefined,
  spread: Spread | undefined,
): readonly KubeObject[] {
  // The lost Pods are usually found through the owner of those that are left. A Pod without an owner does not lead to them.
  if (breach.type === 'shortage' && breach.objects.some((one) => one.kind === 'Pod' && !controllerOf(one))) return []
  const titles = stage
    ? [stage.cause.subject, ...(stage.cause.via ?? []), ...spread!.causes.map(({ subject }) => subject)]
    : []
  return [...breach.objects, ...objectsTitled(world, titles)]
}

/**
 * Gives a breach about traffic the Services that lead to the failing workload. A failed single request names its Service already, but a
 * measurement such as `errorRate` names no object. A headless Service counts only if it is what fails, because it usually serves the Pods
 * to find each other.
 */
function withServices(breach: Breach, world: World, stage: RequestStage | undefined): Breach {
  if (!stage || breach.objects.length > 0) return breach
  const failing = objectsTitled(world, [stage.cause.subject])
  const pods = podsOfWorkloads(world, failing)
  const leadsThere = (service: Service): boolean =>
    service.spec.clusterIP !== 'None' && selectedPods(world, service).some((pod) => pods.includes(pod))
  const services = listObjects(storeOf(world), 'services') as readonly Service[]
  return { ...breach, objects: services.filter((one) => failing.includes(one) || leadsThere(one)) }
}

function breachOfFailure({ world, sentence, objects, needed = 1 }: NonNullable<RunFailure['failure']>): Breach {
  const type = world.traffic || objects.some(({ kind }) => kind === 'Service') ? 'requests' : 'shortage'
  return { type, sentence, objects, needed, subjects: [] }
}

export interface ExplainedRun extends BrokenRun {
  /** If the violation is about requests, the period in which most of them failed for one reason, or else were slowest. */
  readonly stage: RequestStage | undefined
  readonly cause: RunCause
}

/** Returns the cause of a broken run, together with the breach and the history, from which the player chooses the moments to show. */
export function explainRun(watch: PastWatch, { violation, failure, spread }: RunFailure): ExplainedRun {
  const { initial } = watch
  const { world } = violation?.snapshot ?? failure!
  const expectation = violation?.monitor.expectation
  const breach = violation ? breachOf(violation) : breachOfFailure(failure!)
  const stage = breach.type === 'requests' ? worstStageOf(spread, world.now - initial.world.now) : undefined
  const concerned = concernedObjects(breach, world, stage, spread)
  const involved = involvedIn(expectation ? [expectation] : [], initial, world)
  const objects = concerned.length > 0 || !expectation ? [...concerned, ...breach.objects] : involved
  const within = expectation && 'within' in expectation ? expectation.within : undefined
  const run = {
    past: watch.pastOf(objects, world),
    breach: withServices(breach, world, stage),
    involved,
    hasDeadline: within !== undefined,
    within,
    spread,
  }
  return { ...run, stage, cause: runCauseOf(withRolloutOutcome(run.past, breach, causeOfRun(run))) }
}
