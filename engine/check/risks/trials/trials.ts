/**
 * Tries the fixes of risks. Those that `--fix` may write are merged into one patch for each workload, and the patches of all workloads are
 * deployed together. A fix that depends on a condition or needs a decision is tried apart from them.
 */

import type { JsonObject } from '../../../std/json-value.ts'
import { fairTrial, requiredEffects, type TrialRun } from '../../checks/advice/fair-trial.ts'
import { inTime } from '../../model/executor.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { Harm, RiskCondition } from '../../model/risks/risk-report.ts'
import { remediesOfFix } from '../experiment/suspects/fixes.ts'
import { expectationOf, failedRequestsAtMost, setupWith, specOf } from '../run/check-spec.ts'
import type { PlannedExperiment, Symptom } from '../run/outcome.ts'
import { savedWatchOf } from '../run/saved-watch.ts'
import { type Candidate, candidatesIn, type OutcomeWithEvidence, performWithEvidence } from './evidence.ts'
import { failedIn, judgeTrial, type Measured, type TrialVerdict } from './judge.ts'
import { changesOfPatches, deploymentWarningOf, patchesOf, patchKey, type WorkloadFix } from './patches.ts'
import { type Attempt, type Laboratory, type Setup, tryTogether } from './rounds.ts'
import { type RunTrials, type TrialRunOptions, trialRunner } from './trial-runs.ts'

export interface Trial {
  /** The `spec` of a Check that is broken now, and that holds with the fix. */
  readonly spec: JsonObject
  /** Fixes were run, the likeliest suspect has some, and none has passed. */
  readonly hasFailed?: boolean
  readonly passed?: Candidate & {
    readonly remainingHarm: Harm | undefined
    readonly deploymentWarning: string | undefined
  }
}

interface Trials {
  readonly bySymptom: ReadonlyMap<Symptom, Trial>
  readonly patches: readonly WorkloadFix[]
}

export const NO_TRIALS: Trials = { bySymptom: new Map(), patches: [] }

/** The symptoms with one kind of cause. */
type Group = readonly {
  readonly experiment: number
  readonly symptom: Symptom
  readonly condition: RiskCondition | undefined
}[]

/** Tries the symptoms that it has not seen before, and returns the results of all its calls. */
export type TryFixes = (ranked: readonly Group[], shown: readonly Group[]) => Trials

export interface TrialOptions extends TrialRunOptions {
  readonly secrets: Secrets
  /** For a caller that needs only the risks. */
  readonly skipsFixTrials?: boolean | undefined
  /** Leaves out the fixes that `--fix` would not write. */
  readonly triesOnlyPatches?: boolean | undefined
}

interface TrialContext {
  readonly options: TrialOptions
  readonly experiments: readonly PlannedExperiment[]
  readonly outcomes: ReadonlyMap<number, OutcomeWithEvidence>
  readonly onRun: () => void
}

type Fix = Candidate & WorkloadFix

interface TrialSubject {
  readonly planned: PlannedExperiment
  readonly symptom: Symptom
  readonly before: Measured
  readonly writable: readonly Fix[]
  readonly others: readonly Fix[]
  /** Its latest run with a fix. */
  after?: Measured
}

type Attempts = readonly Attempt<TrialSubject, Fix>[]

const MAX_FIXES = 4

const ifTimeAllows = <Result>({ executor }: TrialOptions, work: () => Result): Result | undefined =>
  executor?.isOutOfTime?.() ? undefined : inTime(executor, work)

/** An edit of another object, such as a Service, belongs to the patch of the workload that it helps. */
function withWorkload(candidate: Candidate, symptom: Symptom, { model }: PlannedExperiment): Fix {
  const { object, name } = symptom.suspects[candidate.suspect]!
  const titles = [...remediesOfFix(candidate.fix).map(({ workload }) => workload), object, symptom.workload]
  const [owner] = titles.flatMap((title) => model.workloads.filter(({ workload }) => workload === title))
  return { ...candidate, object: owner?.workload ?? object, name: owner?.name ?? name }
}

function subjectOf({ experiment, symptom, condition }: Group[number], context: TrialContext): TrialSubject | undefined {
  const planned = context.experiments[experiment]!
  const { options, outcomes } = context
  // The result of a shard has no evidence.
  const evidence =
    outcomes.get(experiment)!.evidence ??
    ifTimeAllows(options, () => performWithEvidence(planned, options.secrets).evidence)
  if (!evidence?.measured.harms[symptom.watch]) return undefined
  const fixes = candidatesIn(evidence, symptom.watch, planned.manifests).map((one) =>
    withWorkload(one, symptom, planned),
  )
  const isWritable = ({ fix }: Fix): boolean => !condition && !fix.needsDecision
  return {
    planned,
    symptom,
    before: evidence.measured,
    writable: fixes.filter(isWritable).slice(0, MAX_FIXES),
    others: fixes.filter((one) => !isWritable(one)).slice(0, MAX_FIXES),
  }
}

function verdictOn({ planned, symptom, before }: TrialSubject, after: Measured): TrialVerdict {
  const awaiting = planned.experiment.watches.flatMap((one, index) =>
    'awaitsOperation' in one && one.awaitsOperation ? index : [],
  )
  return judgeTrial(before, after, symptom.watch, awaiting)
}

/** The first run of a trial decides, unless it has missed a workload that it should have hit. Other seeds are tried then. */
function fairVerdict({ subject, fixes }: Setup<TrialSubject, Fix>, after: Measured, run: RunTrials): TrialVerdict {
  const verdict = verdictOn(subject, after)
  if (verdict !== 'cures') return verdict
  const changes = changesOfPatches(fixes)
  // One experiment acts on many workloads, and the others have trials of their own.
  const own = [...subject.writable, ...subject.others].filter((fix) => fixes.includes(fix))
  const effects = subject.before.effects.filter(({ object }) => own.some((fix) => fix.object === object))
  // With another seed, a step may hit other workloads too, whose harm says nothing against this fix.
  const runWith = (seedOffset: number): TrialRun => {
    const [measured] = run([{ planned: subject.planned, changes, seedOffset }])
    const isCured = measured && verdictOn(subject, measured) === 'cures'
    return { type: isCured ? 'passed' : 'unknown', effects: measured?.effects ?? [] }
  }
  return fairTrial(() => requiredEffects(effects, changes, []), runWith).type === 'passed' ? 'cures' : 'fails'
}

function laboratoryOf({ options, experiments, onRun }: TrialContext): Laboratory<TrialSubject, Fix> {
  const run = trialRunner(options, experiments, onRun)
  return {
    patchKey,
    judge(setups) {
      const firstRuns = run(
        setups.map(({ subject, fixes }) => ({
          planned: subject.planned,
          changes: changesOfPatches(fixes),
          seedOffset: 0,
        })),
      )
      return setups.map((setup, index) => {
        const after = firstRuns[index]
        if (after) setup.subject.after = after
        return after && fairVerdict(setup, after, run)
      })
    },
  }
}

/** If requests also fail with the fix, the limit lies between the two counts. */
function savedSpec({ planned, symptom: { watch }, before }: TrialSubject, after?: Measured): JsonObject {
  const { experiment, model, wholeSetup } = planned
  const setup = setupWith({ ...model.setup, images: wholeSetup.images }, experiment.setup)
  const { source } = before.harms[watch]!
  if (source === undefined) {
    const watched = experiment.watches[watch]!
    const { steps, expect } = savedWatchOf(
      { steps: experiment.steps, expect: expectationOf(watched, setup) },
      watched.type === 'requests' ? undefined : watched.aspect,
      planned.manifests.some((manifest) => kindOf(manifest) === 'NetworkPolicy'),
    )
    return specOf(setup, { ...experiment, steps }, [expect])
  }
  const remaining = after ? failedIn(after, source) : 0
  const limit = Math.floor(Math.sqrt(remaining * failedIn(before, source)))
  return specOf(setup, experiment, [{ always: failedRequestsAtMost(source, limit) }])
}

function trialOf(subject: TrialSubject, passed: Attempts): Trial {
  const { after, symptom, writable, others } = subject
  const fix = passed.find((one) => one.subject === subject)?.fixes[0]
  const wasTried = after !== undefined && [...writable, ...others].some(({ suspect }) => suspect === 0)
  if (!fix) return { spec: savedSpec(subject), hasFailed: wasTried }
  const remainingHarm = after?.harms[symptom.watch]?.harm
  // The caveat of a fix that moves data already warns of the restart.
  const deploymentWarning =
    symptom.harm.type === 'data-loss' ? undefined : deploymentWarningOf(subject.planned.manifests, fix.fix.changes)
  return { spec: savedSpec(subject, after), passed: { ...fix, remainingHarm, deploymentWarning } }
}

/** A patch has to be complete, so it covers the risks without a condition that are not shown too. */
export function fixTrier(context: TrialContext): TryFixes {
  const { skipsFixTrials, triesOnlyPatches } = context.options
  if (skipsFixTrials) return () => NO_TRIALS
  const laboratory = laboratoryOf(context)
  const subjects = new Map<Symptom, TrialSubject>()
  const triedApart = new Set<TrialSubject>()
  let inPatches: Attempts = []
  let apart: Attempts = []
  return (ranked, shown) => {
    const added = ranked
      .flatMap((group) => (shown.includes(group) || !group[0]!.condition ? group : []))
      .flatMap((blamed) => (subjects.has(blamed.symptom) ? [] : (subjectOf(blamed, context) ?? [])))
    for (const subject of added) subjects.set(subject.symptom, subject)
    inPatches = tryTogether(
      [...inPatches, ...added.map((subject) => ({ subject, fixes: subject.writable }))],
      laboratory,
    )
    for (const group of triesOnlyPatches ? [] : shown) {
      const uncured = group
        .flatMap(({ symptom }) => subjects.get(symptom) ?? [])
        .filter((subject) => !triedApart.has(subject) && inPatches.every((one) => one.subject !== subject))
      for (const subject of uncured) triedApart.add(subject)
      const attempts = uncured.map((subject) => ({ subject, fixes: subject.others }))
      apart = [...apart, ...tryTogether(attempts, laboratory)]
    }
    const passed = [...inPatches, ...apart]
    return {
      bySymptom: new Map([...subjects].map(([symptom, subject]) => [symptom, trialOf(subject, passed)])),
      patches: patchesOf(inPatches.map(({ fixes }) => fixes[0]!)),
    }
  }
}
