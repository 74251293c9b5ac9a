/**
 * Turns a failed run of a Check into a counterexample: the steps that reproduce it, a timeline, and how long the
 * violation and the outage lasted.
 *
 * After the violation, the run goes on for up to `MAX_OUTAGE`. A `duration` can only shorten that time: the run then
 * stops at its end, or `CHECK_DEFAULTS.afterSteps` after the last step or fault if that is later. Credentials in the
 * printed steps are hidden, so the user must put them back before running them.
 */

import type { ReplayRecording } from '../../../cluster/history.ts'
import { parametersFrom } from '../../../search/faults/catalogue.ts'
import { hasDuration } from '../../../search/faults/kinds.ts'
import { formatDuration } from '../../../std/duration.ts'
import { unique } from '../../../std/lists.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import type { ViolationLength } from '../../findings/checks/check-broken.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import type { Counterexample } from '../../model/results/check-result.ts'
import type { RunSeries, TrafficResult } from '../../model/runs/run-metrics.ts'
import { type PastWatch, watchPast } from '../causes/watch.ts'
import {
  type CheckFile,
  conditionsOf,
  durationOf,
  hasFixedTime,
  type Step,
  trafficQueriesOf,
} from '../file/check-file.ts'
import { imageChangeText, rateChangeText } from '../file/step-text.ts'
import { type AvailabilityWatch, watchAvailability } from '../run/availability.ts'
import type { CheckRun, Violation } from '../run/check-run.ts'
import { failureKey } from '../run/failure.ts'
import { judgedUntil } from '../run/last-step.ts'
import { combineListeners } from '../run/listeners.ts'
import { continueRun, mergeSteps, plannedEndOf, replayRecordingOf, runOnce } from '../run/run.ts'
import { requiredConditionOf, satisfiesExpectation } from '../run/satisfaction.ts'
import type { FailedRun } from '../search/result.ts'
import { podStates } from './frames/cluster-states.ts'
import { incidentTimelines } from './incident/incident-timeline.ts'
import { type IncidentWatch, spreadEntryOf, spreadOf, watchIncident } from './incident/spread.ts'
import { runSeriesOf } from './metrics/run-series.ts'
import { type RunWatch, watchRun } from './metrics/run-watch.ts'
import { RECOVERY_TIME, trafficResultsOf } from './metrics/traffic-measurements.ts'
import { causalEntries, type RecordedEntry, recorder } from './timeline/timeline.ts'

/** How long a run is continued to see the outage end. */
export const MAX_OUTAGE: Millis = minutes(15)

/** Whether every version of YAML reads the text as a string without quotes. */
const isPlainStepValue = (text: string): boolean =>
  /^[a-z]([\w./= -]*\w)?$/i.test(text) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(text)

const stepValueYaml = (text: string): string => (isPlainStepValue(text) ? text : JSON.stringify(text))

function parameterYaml(value: string | Millis | boolean | undefined): string {
  if (typeof value === 'number') return formatDuration(value)
  return typeof value === 'string' ? stepValueYaml(value) : String(value)
}

function actionText(step: Step): string {
  if ('run' in step) return `run: ${JSON.stringify(step.run)}`
  if ('wait' in step) {
    const { text, isPartialObject } = step.wait.condition
    return `wait: ${isPartialObject ? text : JSON.stringify(text)}, within: ${formatDuration(step.wait.within)}`
  }
  if ('image' in step) return `image: ${stepValueYaml(step.image)}, ${imageChangeText(step)}`
  if ('traffic' in step) return `traffic: ${stepValueYaml(step.traffic)}, ${rateChangeText(step)}`
  const duration = hasDuration(step.fault) ? `, duration: ${formatDuration(step.duration)}` : ''
  const parameters = Object.entries(parametersFrom(step.fault, step)).map(
    ([name, value]) => `, ${name}: ${parameterYaml(value)}`,
  )
  return `fault: ${step.fault}, target: ${stepValueYaml(step.target)}${parameters.join('')}${duration}`
}

export function stepsText(steps: readonly Step[]): readonly string[] {
  let previous = 0
  let followsWait = false
  return steps.map((step) => {
    // After a wait, `after` would no longer give the time at which a generated fault was injected.
    const needsAt = step.isTimeFixed || (followsWait && hasFixedTime(step))
    const time = needsAt ? `at: ${formatDuration(step.at)}` : `after: ${formatDuration(step.at - previous)}`
    if (!needsAt) previous = step.at
    followsWait ||= 'wait' in step
    const name = step.name === undefined ? [] : [`name: ${stepValueYaml(step.name)}`]
    const mayFail = step.mayFail ? ['mayFail: true'] : []
    const refused = 'run' in step && step.refusal ? [`refused: ${stepValueYaml(step.refusal.reason)}`] : []
    const fields = [time, ...name, actionText(step), ...refused, ...mayFail]
    return `{${fields.join(', ')}}`
  })
}

/** The steps in the Check's file, and the faults and start-up times that were generated for this run. */
export const allStepsOf = ({ check, injected }: CheckRun): readonly Step[] => mergeSteps(check.steps, injected)

/**
 * The time of the world until which a broken run is followed. A Check with a `duration` ends then, or once its steps and faults have had
 * their effect. That cannot limit a violation which only begins at the end, such as a missed deadline.
 */
export function endOfBrokenRun(run: CheckRun, violatedAt: Millis): Millis {
  const latest = violatedAt + MAX_OUTAGE
  if (run.check.duration === undefined || run.initial.installation) return latest
  const withFaults = { ...run, check: { ...run.check, steps: allStepsOf(run) } }
  const end = Math.max(plannedEndOf(run), judgedUntil(withFaults))
  return end > violatedAt ? Math.min(end, latest) : latest
}

interface Replay {
  readonly run: CheckRun
  readonly entries: readonly RecordedEntry[]
  readonly past: PastWatch
  readonly availability?: AvailabilityWatch
  readonly watch?: RunWatch | undefined
  readonly incident?: IncidentWatch | undefined
}

function replay(check: CheckFile, { initial, violation }: CheckRun, recordsSeries: boolean): Replay {
  const entries: RecordedEntry[] = []
  const availability = watchAvailability(violation!.monitor.expectation, initial)
  const watch = recordsSeries && !initial.installation ? watchRun(initial) : undefined
  const incident = check.traffic && watchIncident(initial)
  const past = watchPast(initial)
  const listener = combineListeners(
    past,
    recorder(entries, initial.world.now),
    { onFact: availability.observe },
    watch,
    incident,
  )
  const run = runOnce(check, initial, [], listener)
  return { run, entries, past, availability, watch, incident }
}

/** Continues the run, to see how long the expectation stays unsatisfied, and how long its workloads are unavailable. */
function durationsOf({ run, availability }: Replay, end: Millis): Pick<Counterexample, 'outage' | 'unavailability'> {
  const { monitor, snapshot } = run.violation!
  const { expectation } = monitor
  // These judge a step or a sequence of states, so no single state shows that the violation has ended.
  if (!('condition' in expectation) || expectation.is === 'steady') return {}
  // A measurement without a window keeps every failure of the run, so a recovery does not satisfy it again.
  const isCumulative = trafficQueriesOf(expectation).some(({ window }) => window === undefined)
  let satisfiedAt: Millis | undefined
  continueRun(run, end - run.world.now, (state) => {
    if (satisfiedAt === undefined && satisfiesExpectation(expectation, state)) satisfiedAt = state.world.now
    const isOver = satisfiedAt !== undefined || (isCumulative && state.world.now >= plannedEndOf(run))
    return isOver && !availability?.hasOngoingOutage()
  })
  const duration = (satisfiedAt ?? run.world.now) - snapshot.world.now
  const outage = { duration, hasEnded: satisfiedAt !== undefined, view: requiredConditionOf(expectation).view }
  const longest = availability?.longest(run.world)
  // That a Pod was left says little about a workload without a Service.
  const isInformative = longest && (longest.duration > 0 || longest.measured === 'requests')
  return { outage, ...(isInformative && { unavailability: longest }) }
}

function violationTimeline({ run: { initial, violation }, entries }: Replay): Counterexample['timeline'] {
  const { monitor, explanation, snapshot } = violation!
  const involvedObjects = conditionsOf(monitor.expectation).flatMap((condition) => [
    ...condition.involvedObjects(initial),
    ...condition.involvedObjects(snapshot),
  ])
  // Only `converges` has a `lastChangedObject`. It has no condition that could name objects.
  const causes = causalEntries(
    entries,
    monitor.lastChangedObject ? [monitor.lastChangedObject] : involvedObjects,
    snapshot.world,
  )
  const at = snapshot.world.now - initial.world.now
  return [...causes, { at, actor: 'violation', message: explanation.message, isViolation: true }]
}

/** Continues the run to its planned end, and then for as long as requests fail, up to the time `limit`. */
function finishIncident(run: CheckRun, limit: Millis): void {
  const continueUntil = (time: Millis): void => {
    if (time > run.world.now) continueRun(run, time - run.world.now, () => false)
  }
  const isFailing = (): boolean => {
    const recently = run.world.now - run.initial.world.now - RECOVERY_TIME
    return (trafficResultsOf(run) ?? []).some(({ failures }) => failures && failures.until > recently)
  }
  // A chart that ended at the instant of the recovery would not show it.
  continueUntil(Math.min(limit, run.world.now + minutes(1)))
  continueUntil(plannedEndOf(run))
  while (run.world.now < limit && isFailing()) continueUntil(Math.min(limit, run.world.now + minutes(1)))
}

/** Adds what the whole run shows, also after its violation. */
function withWholeRun(reproduced: Reproduced, { run, entries, watch, incident }: Replay, end: Millis): Reproduced {
  if (!watch) return reproduced
  finishIncident(run, end)
  const series = runSeriesOf(watch, run)
  if (!incident) return { ...reproduced, series }
  const spread = spreadOf(incident, watch, run)
  const counterexample = {
    ...reproduced.counterexample,
    ...incidentTimelines(reproduced.counterexample.timeline, { run, watch, entries, events: incident.events }),
    spread: spread.stages.map(spreadEntryOf),
  }
  return { ...reproduced, counterexample, series, spread, traffic: trafficResultsOf(run) }
}

export function podsAtViolation({ initial, violation }: CheckRun): NonNullable<Counterexample['pods']> {
  const states = podStates(violation!.snapshot)
  const labels = unique([...podStates(initial).keys(), ...states.keys()])
  return labels.map((label) => ({ label, isReady: states.get(label)?.type === 'ready' }))
}

export interface Reproduced {
  readonly counterexample: Counterexample
  readonly violation: Violation
  readonly replayRecording: ReplayRecording
  /** What `tellStory` needs. Its latest world is the cluster after the time for a recovery. */
  readonly past: PastWatch
  readonly series?: RunSeries | undefined
  readonly traffic?: readonly TrafficResult[] | undefined
  readonly spread?: Spread
}

/**
 * Replays the failed run with its generated faults written as ordinary steps. A run lasts until some time after its
 * last step, so the added steps can lengthen it and hide the violation. In that case it is replayed with the original
 * duration, which the counterexample then states.
 */
export function reproduce({ seed, run: failedRun }: FailedRun, recordsSeries = false): Reproduced {
  const check = { ...failedRun.check, steps: allStepsOf(failedRun), faults: undefined }
  const duration = durationOf({ ...failedRun.check, waitingTime: 0 })
  const withSteps = replay(check, failedRun, recordsSeries)
  const isReproduced = withSteps.run.violation !== undefined && failureKey(withSteps.run) === failureKey(failedRun)
  const finalReplay = isReproduced ? withSteps : replay({ ...check, duration }, failedRun, recordsSeries)
  // If no replay shows a violation, the original run is reported, without its steps and writes in the timeline.
  const replayed = finalReplay.run.violation ? finalReplay : { run: failedRun, entries: [], past: finalReplay.past }
  const { run } = replayed
  const violation = run.violation!
  const replayRecording = replayRecordingOf(run)
  const timeline = violationTimeline(replayed)
  const end = endOfBrokenRun(run, violation.snapshot.world.now)
  // This continues the run, so it comes after the recording.
  const durations = durationsOf(replayed, end)
  const origin = run.initial.installation && { isInInstallation: true as const }
  const counterexample = { seed, at: timeline.at(-1)!.at, steps: stepsText(check.steps), timeline, ...origin }
  const reproduced = {
    violation,
    replayRecording,
    past: replayed.past,
    counterexample: { ...counterexample, ...(!isReproduced && { duration }), ...durations, pods: podsAtViolation(run) },
  }
  return withWholeRun(reproduced, replayed, end)
}

export function violationLengthOf({ counterexample: { outage }, violation }: Reproduced): ViolationLength | undefined {
  if (!outage) return undefined
  const { expectation } = violation.monitor
  if ('within' in expectation) return { type: 'missed-deadline', ...outage }
  // The window of a measurement shifts this time, and the finding says how long requests really failed.
  if (trafficQueriesOf(expectation).some(({ metric }) => metric === 'errorRate' || metric === 'failedRequests'))
    return undefined
  // A wrong permission, as in `always: "!can(…)"`, is a forbidden state too.
  const isAboutAccess = conditionsOf(expectation).some(({ text }) => /\bcan\s*\(/.test(text))
  return { type: expectation.is === 'never' || isAboutAccess ? 'forbidden-state' : 'false-condition', ...outage }
}
