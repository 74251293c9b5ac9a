/**
 * Finds idle steps, which were meant to disturb the application (`step-intent.ts`), and did not reach it
 * (`step-reach.ts`). An expectation that held then says nothing about those steps.
 *
 * For example, the manifests already have the tag in `kubectl set image deployment/web web=shop/web:1.5`. The step
 * releases nothing, so no request can be lost, whatever the Pods do when they stop.
 *
 * A step that disrupts another workload by name, such as `kubectl scale deployment/worker --replicas=0`, is not idle.
 * It tests that the application does not depend on that workload.
 */
import { isBanOnConnections } from '../../../../conditions/connections/connection-bans.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { memoize } from '../../../../std/cache.ts'
import type { IdleStep } from '../../../findings/checks/untested-steps.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { podsOfWorkloadsIn } from '../../run/involved-pods.ts'
import { monitorIn } from '../../run/monitors.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { testsApplication } from '../../run/unknown-effects.ts'
import { changesMadeBy, changesTemplate, hasDisruptedItsTarget, isSetting, podsHitBy } from './disturbed-objects.ts'
import { awaitsRollout, isMeantToDisturb, isRelease, measuresTraffic } from './step-intent.ts'
import { mayHaveReached, subjectOf } from './step-reach.ts'

/** Whether a step has made Pods stop, which is what a release that changes nothing fails to test. */
const replacesPods = (performed: PerformedStep): boolean =>
  performed.writes.some(changesTemplate) ||
  podsHitBy(performed).length > 0 ||
  ('fault' in performed.step && performed.step.fault === 'NodeDrain')

const isEmptyRelease = (performed: PerformedStep): boolean =>
  'run' in performed.step && isRelease(performed.step.run) && changesMadeBy(performed).length === 0

function idleStepFrom(performed: PerformedStep): IdleStep {
  const { step } = performed
  const position = { stepName: step.name, stepNumber: Number(step.path!.at(-1)) + 1 }
  const changes = changesMadeBy(performed)
  if (!('fault' in step) && changes.length === 0) return { ...position, type: 'changed-nothing' }
  const setting = changes.find(isSetting)
  if (setting) return { ...position, type: 'unread-setting', object: shortTitle((setting.after ?? setting.before)!) }
  return { ...position, type: 'missed-pods' }
}

/** The steps that were meant to disturb the application, if no step has reached it. */
const stepsThatMissedIn = memoize((run: CheckRun): readonly PerformedStep[] => {
  const { check, performed } = run
  const meant = performed.filter((one) => isMeantToDisturb(run, one))
  // Generated faults, also those in a plan of the library, are meant to hit anything.
  if (meant.length === 0 || check.faults || check.steps.some((step) => 'pick' in step)) return []
  const subject = subjectOf(run)
  return performed.some((one) => mayHaveReached(subject, one)) ? [] : meant
})

/**
 * Whether the steps have disrupted only other workloads, on purpose. That is not assumed if the Check waits for a
 * rollout, because its steps were then meant to start one.
 */
export function testsIsolation(run: CheckRun): boolean {
  const missed = stepsThatMissedIn(run)
  if (missed.length === 0 || run.check.expect.some(awaitsRollout)) return false
  return missed.every((one) => hasDisruptedItsTarget(one, run.world))
}

/**
 * Returns the step to report as idle, if any. A step that misses the application is not reported if another one has
 * reached it. A release that changes nothing is reported even then, unless another step has replaced Pods.
 */
const idleStepIn = memoize((run: CheckRun): IdleStep | undefined => {
  const { performed } = run
  const emptyRelease = performed.find((one) => isEmptyRelease(one) && isMeantToDisturb(run, one))
  if (emptyRelease && !performed.some(replacesPods)) return idleStepFrom(emptyRelease)
  const missed = stepsThatMissedIn(run)
  if (missed.length === 0 || testsIsolation(run)) return undefined
  return idleStepFrom(missed.find((one) => !hasDisruptedItsTarget(one, run.world)) ?? missed[0]!)
})

/**
 * Whether the expectation needs the idle step in order to be tested. "No request fails" does. A rule about the
 * manifests, a ban on connections, and a condition that had to become true first are tested even without it.
 */
function restsOnSteps(run: CheckRun, expectation: Expectation, { stepNumber }: IdleStep): boolean {
  const { check, initial } = run
  if (!('condition' in expectation) || conditionsOf(expectation).every(isBanOnConnections)) return false
  const indexOfWait = check.steps.findIndex((step) => 'wait' in step && step.wait === expectation)
  const isWaitBeforeIdleStep = indexOfWait >= 0 && indexOfWait < stepNumber
  if (isWaitBeforeIdleStep) return false
  if (measuresTraffic(expectation)) return true

  const isAboutPods = testsApplication(expectation) || conditionsOf(expectation).some(({ view }) => view !== 'api')
  if (!isAboutPods || expectation.is === 'sometimes' || expectation.is === 'when') return false
  if (expectation.is !== 'eventually') return podsOfWorkloadsIn(expectation, initial, run.world).length > 0

  // An `eventually` is untested if it applies after the steps, and was true from the start without ever having to wait.
  const { appliesFrom } = expectation
  if (appliesFrom === START_POINTS.installStart || appliesFrom === START_POINTS.deployed) return false
  // Any write to a Deployment makes rolledOut() false until its controller has seen it, so that wait shows nothing.
  const hasWaited = monitorIn(run, expectation)?.hasBeenFalse && !awaitsRollout(expectation)
  return !hasWaited && satisfiesExpectation(expectation, initial)
}

/** Returns the idle step that has left this expectation untested, if any. `run` has no generated fault. */
export function idleStepOf(run: CheckRun, expectation: Expectation): IdleStep | undefined {
  const idle = idleStepIn(run)
  if (idle?.type === 'changed-nothing' && run.check.allowsStepWithoutChange) return undefined
  return idle && restsOnSteps(run, expectation, idle) ? idle : undefined
}
