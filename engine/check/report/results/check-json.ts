/** Converts the result of a Check to JSON, with times in seconds. Programs rely on these fields. */

import type {
  CheckResult,
  Counterexample,
  ExpectationResult,
  FaultBounds,
  TimelineEntry,
  Unavailability,
} from '../../model/results/check-result.ts'
import { faultCoverageJson } from './fault-coverage-json.ts'
import { inSeconds, type PlaceJson, placeJson, type RestsOnJson, restsOnJson } from './json-fields.ts'
import { limitJson } from './limit-json.ts'
import { checkRestsOn } from './rests-on.ts'
import { runSeriesJson, trafficResultJson } from './run-metrics-json.ts'

const unavailabilityJson = ({ subject, measured, duration, hasEnded }: Unavailability) => ({
  subject,
  measured,
  seconds: duration / 1000,
  ended: hasEnded,
})

const timelineEntryJson = ({ at, actor, message }: TimelineEntry) => ({ atSeconds: at / 1000, actor, message })

type SpreadEntry = NonNullable<Counterexample['spread']>[number]

/** Converts one event of "How it spread", the part of a report that follows a failure through the cluster. Only its time changes. */
const spreadEntryJson = ({ at, ...entry }: SpreadEntry) => ({ atSeconds: at / 1000, ...entry })

/** The run that broke an expectation. The optional fields are present where they apply. */
interface CounterexampleJson {
  seed: number
  /** The first installation violated the expectation. */
  isInInstallation?: true
  atSeconds: number
  steps: readonly string[]
  timeline: ReturnType<typeof timelineEntryJson>[]
  /** The events after the violation, if the Check has traffic. */
  laterTimeline?: ReturnType<typeof timelineEntryJson>[]
  /**
   * The lines of "How it spread". Each `type` says what happened, such as `hung`, `cpu-saturated`, `no-endpoints`, `probe-failed` or
   * `scaled-up`.
   */
  spread?: ReturnType<typeof spreadEntryJson>[]
  /** How long the expectation was violated. */
  outageSeconds?: number
  /** Whether the violation had ended when the run did. */
  outageEnded?: boolean
  /** What the violated condition looks at: `api` for API objects only, `requests` for whether connections succeed, or `other`. */
  conditionView?: NonNullable<NonNullable<Counterexample['outage']>['view']>
  /**
   * For how long a Service or a workload was unavailable. `measured` is `requests` if requests to a Service failed, or `pods` if a workload
   * without a Service had no ready Pod.
   */
  unavailability?: ReturnType<typeof unavailabilityJson>
}

const counterexampleJson = ({
  seed,
  at,
  steps,
  timeline,
  laterTimeline,
  spread,
  outage,
  unavailability,
  isInInstallation,
}: Counterexample): CounterexampleJson => ({
  seed,
  ...(isInInstallation && { isInInstallation }),
  atSeconds: at / 1000,
  steps,
  timeline: timeline.map(timelineEntryJson),
  ...(laterTimeline && { laterTimeline: laterTimeline.map(timelineEntryJson) }),
  ...(spread && { spread: spread.map(spreadEntryJson) }),
  ...(outage && { outageSeconds: outage.duration / 1000, outageEnded: outage.hasEnded }),
  ...(outage?.view && { conditionView: outage.view }),
  ...(unavailability && { unavailability: unavailabilityJson(unavailability) }),
})

const faultBoundsJson = ({ kinds, max, maxDuration }: FaultBounds) => ({
  kinds,
  /** The most generated faults that one run may have. */
  max,
  maxDurationSeconds: inSeconds(maxDuration),
})

/** The optional fields are present where they apply. */
export interface CheckJson extends PlaceJson {
  name: string
  runs: number
  /** For a verdict `held`, `onlyIf` lists what the programs must do although no image rule states it, and `restsOn` lists the assumptions. */
  expectations: (ExpectationResult & RestsOnJson)[]
  /** The steps with `mayFail` whose command failed. */
  toleratedFailures?: NonNullable<CheckResult['toleratedFailures']>
  /** The limits of the generated faults, if there were any and an expectation held. */
  faultBounds?: ReturnType<typeof faultBoundsJson>
  /**
   * Which faults were tried. `cases` has the progress of an exhaustive search for each number of faults (see `CaseCount`). A case may be
   * `skipped` if the same fault, injected just before, passed well within every deadline (see `checks/search/exhaustive/close-starts.ts`).
   * `shortfalls` lists the settings of the Check that had no effect.
   */
  faultCoverage?: ReturnType<typeof faultCoverageJson>
  /** The user has accepted its findings. */
  accepted?: boolean
  counterexample?: CounterexampleJson
  /** The result of `spec.vary`. Its `failure` says how the Check fails at the first value beyond the boundary. */
  limit?: ReturnType<typeof limitJson<CounterexampleJson>>
  traffic?: ReturnType<typeof trafficResultJson>[]
  series?: ReturnType<typeof runSeriesJson>
}

export function checkJson(check: CheckResult): CheckJson {
  const { name, place, runs, expectations, faultBounds, counterexample, traffic, series, isWaived } = check
  return {
    name,
    ...placeJson(place),
    runs,
    expectations: expectations.map((one) => ({
      ...one,
      ...(one.verdict === 'held' && restsOnJson(checkRestsOn(check))),
    })),
    ...(check.toleratedFailures && { toleratedFailures: check.toleratedFailures }),
    ...(faultBounds && { faultBounds: faultBoundsJson(faultBounds) }),
    ...(check.faultCoverage && { faultCoverage: faultCoverageJson(check.faultCoverage) }),
    ...(isWaived && { accepted: true }),
    ...(counterexample && { counterexample: counterexampleJson(counterexample) }),
    ...(check.limit && { limit: limitJson(check.limit, counterexampleJson) }),
    ...(traffic && { traffic: traffic.map(trafficResultJson) }),
    ...(series && { series: runSeriesJson(series) }),
  }
}
