/**
 * Tries the fixes of one group of symptoms. In each round, every symptom that is not cured yet gets its next fix, and all of them are
 * deployed together, as `--fix` would write them.
 */
import type { JsonObject } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { ObjectChange } from '../../model/remedy.ts'
import type { Harm } from '../../model/risk-report.ts'
import type { PrepareCheck } from '../../specs/generated-checks.ts'
import type { CandidateFix, Watch } from '../experiment/experiment.ts'
import { expectationOf, failedRequestsAtMost, setupWith, specOf } from '../run/check-spec.ts'
import { isBriefRace, isClearlySmaller } from '../run/harm.ts'
import type { Observed, WatchedHarm } from '../run/observe.ts'
import { observePlanned, type PlannedExperiment } from '../run/outcome.ts'

export interface TrialSubject {
  readonly planned: PlannedExperiment
  readonly watch: number
  readonly before: Observed
}

export interface Trial {
  /** The `spec` of a Check that is broken now, and that holds with the fix. */
  readonly spec: JsonObject
  readonly passed?: {
    /** The index of the suspect whose fix it is. */
    readonly suspect: number
    readonly fix: CandidateFix
    readonly remainingHarm: Harm | undefined
  }
}

interface Candidate {
  readonly suspect: number
  readonly fix: CandidateFix
}

const MAX_ROUNDS = 4

function candidatesOf({ planned, watch, before }: TrialSubject): readonly Candidate[] {
  const suspects = planned.experiment.watches[watch]!.suspects(before.harms[watch]!.observation)
  return suspects.flatMap(({ fixes }, suspect) => fixes.map((fix) => ({ suspect, fix })))
}

const failedIn = ({ recorded }: Observed, source: string): number =>
  Math.round(recorded?.traffic.find(({ name }) => name === source)?.failed ?? 0)

/**
 * A blocked drain or rollout stops no Pod, so it hides that a Pod stops before its endpoint is removed. That race is a risk of its own,
 * and does not count against the fix that lets the operation finish.
 */
function wasHiddenBy(cured: Watch, { harm, source }: WatchedHarm, { recorded }: Observed): boolean {
  if (cured.type === 'requests' || !cured.awaitsOperation || harm.type !== 'outage' || !harm.mayFail) return false
  return recorded!.traffic.some((result) => result.name === source && isBriefRace(result))
}

/** A fix may not keep the manifests from becoming ready, or violate a watch that held. */
function cures({ planned, watch, before }: TrialSubject, after: Observed): boolean {
  const { harm, source } = before.harms[watch]!
  const remaining = after.harms[watch]
  if (!after.recorded || (before.recorded!.isReady && !after.recorded.isReady)) return false
  if (after.doubt !== undefined && (!remaining || after.doubt !== before.doubt)) return false
  const newHarms = after.harms.flatMap((other, index) => (other && !before.harms[index] ? [other] : []))
  if (!newHarms.every((revealed) => wasHiddenBy(planned.experiment.watches[watch]!, revealed, after))) return false
  if (!remaining || source === undefined) return !remaining
  return isClearlySmaller(remaining.harm, harm) && failedIn(after, source) + 1 < failedIn(before, source)
}

/** If requests also fail with the fix, the limit lies between the two counts. */
function savedSpec({ planned, watch, before }: TrialSubject, after?: Observed): JsonObject {
  const { experiment, model, wholeSetup } = planned
  const setup = setupWith({ ...model.setup, images: wholeSetup.images }, experiment.setup)
  const { source } = before.harms[watch]!
  if (source === undefined) return specOf(setup, experiment, [expectationOf(experiment.watches[watch]!, setup)])
  const remaining = after ? failedIn(after, source) : 0
  const limit = Math.floor(Math.sqrt(remaining * failedIn(before, source)))
  return specOf(setup, experiment, [{ always: failedRequestsAtMost(source, limit) }])
}

/** Two fixes may make the same change, such as a budget for a workload that both concern. */
export const distinctChanges = (fixes: readonly CandidateFix[]): readonly ObjectChange[] =>
  distinctBy(
    fixes.flatMap(({ changes }) => changes),
    (change) => JSON.stringify(change.type === 'add' ? change.object : [change.target.object, change.path]),
  )

/**
 * @param preparerWith Gives, for the part of the application on which an experiment runs, the Checks with these changes.
 * @param onRun Returns false if there is no time for another run.
 */
export function tryFixes(
  subjects: readonly TrialSubject[],
  preparerWith: (changes: readonly ObjectChange[]) => (planned: PlannedExperiment) => PrepareCheck,
  onRun: () => boolean,
): readonly Trial[] {
  const candidates = subjects.map(candidatesOf)
  const trials: Trial[] = subjects.map((subject) => ({ spec: savedSpec(subject) }))
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const tried = trials.map(({ passed }, index) => passed ?? candidates[index]![round])
    const preparerOf = preparerWith(distinctChanges(tried.flatMap((candidate) => candidate?.fix ?? [])))
    // One experiment may show several symptoms.
    const observations = new Map<PlannedExperiment, Observed>()
    for (const [index, subject] of subjects.entries()) {
      const candidate = tried[index]
      if (!candidate || trials[index]!.passed) continue
      const { planned } = subject
      if (!observations.has(planned) && !onRun()) return trials
      const after = observations.get(planned) ?? observePlanned({ ...planned, prepare: preparerOf(planned) })
      observations.set(planned, after)
      if (!cures(subject, after)) continue
      const passed = { ...candidate, remainingHarm: after.harms[subject.watch]?.harm }
      trials[index] = { spec: savedSpec(subject, after), passed }
    }
  }
  return trials
}
