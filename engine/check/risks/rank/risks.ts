/** Turns the outcomes of experiments into ranked risks. A symptom is blamed on its first suspect, unless the fix of another one cures it. */

import { checkDocument } from '../../checks/generated-checks.ts'
import type { ApplicationModel } from '../../model/risks/application-model.ts'
import type { Occurrence, Risk, RiskInstance } from '../../model/risks/risk-report.ts'
import { entryPointsByWorkload } from '../experiment/dependents.ts'
import type { CandidateFix } from '../experiment/experiment.ts'
import type { Outcome, Symptom } from '../run/outcome.ts'
import type { WorkloadFix } from '../trials/patches.ts'
import { NO_TRIALS, type Trial, type TryFixes } from '../trials/trials.ts'
import { type Blamed, type Group, groupsOf, shownGroups } from './groups.ts'
import { weightOf } from './weight.ts'

export interface RankedRisks {
  readonly risks: readonly Risk[]
  readonly shownRisks: number
  /** For each risk, the fixes that have passed their trial. */
  readonly fixes: readonly (readonly CandidateFix[])[]
  readonly patches: readonly WorkloadFix[]
}

/** A trial can move a symptom to another cause, which changes the ranking. */
const MAX_RANKINGS = 4

export function blamedIn(
  model: ApplicationModel,
  outcomes: Iterable<readonly [number, Outcome]>,
  trials: ReadonlyMap<Symptom, Trial> = new Map(),
): readonly Blamed[] {
  const needed = entryPointsByWorkload({ model })
  const calls = model.calls.filter(({ origin }) => origin !== 'manifests')
  const surelyNeeded = entryPointsByWorkload({ model: { ...model, calls } })
  return [...outcomes].flatMap(([experiment, { symptoms, result }]) =>
    symptoms.flatMap((symptom) => {
      const suspect = symptom.suspects[trials.get(symptom)?.passed?.suspect ?? 0]
      if (!suspect) return []
      const weight = weightOf(result, symptom.harm, needed.has(symptom.workload))
      const isSurelyNeeded = surelyNeeded.has(needed.has(suspect.object) ? suspect.object : symptom.workload)
      return [
        {
          experiment,
          isSurelyNeeded,
          condition: result.condition,
          symptom,
          suspect,
          weight,
          timesPerYear: result.timesPerYear,
        },
      ]
    }),
  )
}

const checkNameOf = ({ suspect }: Blamed): string =>
  `${suspect.type}-${suspect.name}`.toLowerCase().replace(/[^a-z\d]+/g, '-')

function instanceOf(blamed: Blamed, outcomes: ReadonlyMap<number, Outcome>, trial: Trial | undefined): RiskInstance {
  const { suspect, weight, worst } = blamed
  const { object, name, place, cause, rootCause } = suspect
  const occurrenceOf = ({ experiment, symptom }: Blamed): Occurrence => ({
    experiment: [...outcomes.keys()].indexOf(experiment),
    effect: symptom.effect,
    trigger: outcomes.get(experiment)!.result.trigger,
  })
  const suggestion = trial?.passed ? undefined : suspect.suggestion
  const instance = {
    object,
    name,
    place,
    ...occurrenceOf(blamed),
    cause,
    ...(rootCause && { rootCause }),
    weight,
    harm: (worst ?? blamed).symptom.harm,
    ...(worst && { worst: occurrenceOf(worst) }),
    ...(suggestion && { suggestion }),
  }
  if (!trial) return instance
  const check = checkDocument(checkNameOf(blamed), trial.spec)
  if (!trial.passed) return { ...instance, check, ...(trial.hasFailed && { hasFailedTrial: true }) }
  const { remainingHarm, deploymentWarning } = trial.passed
  const { changes: _changes, remedies: _remedies, ...fix } = trial.passed.fix
  return {
    ...instance,
    fix: { ...fix, ...(remainingHarm && { remainingHarm }), ...(deploymentWarning && { deploymentWarning }) },
    check,
  }
}

export function riskOf(
  group: Group,
  outcomes: ReadonlyMap<number, Outcome>,
  trials: ReadonlyMap<Symptom, Trial> = new Map(),
): Risk {
  const { condition, suspect } = group[0]!
  const instances = group.map((one) => instanceOf(one, outcomes, trials.get(one.symptom)))
  const { effect, trigger, cause, suggestion } = instances[0]!
  return {
    type: suspect.type,
    effect,
    trigger,
    cause,
    ...(condition && { condition }),
    ...(suggestion && { suggestion }),
    instances,
  }
}

export function rankRisks(
  model: ApplicationModel,
  outcomes: ReadonlyMap<number, Outcome>,
  tryFixes: TryFixes,
  showsAll: boolean,
  openAmong = (blamed: readonly Blamed[]): readonly Blamed[] => blamed,
): RankedRisks {
  let tried = NO_TRIALS
  let ranked = groupsOf(openAmong(blamedIn(model, outcomes)))
  for (let ranking = 0; ranking < MAX_RANKINGS; ranking++) {
    tried = tryFixes(ranked, shownGroups(ranked, showsAll))
    ranked = groupsOf(openAmong(blamedIn(model, outcomes, tried.bySymptom)))
  }
  const { bySymptom: trials, patches } = tried
  const shown = shownGroups(ranked, showsAll)
  const ordered = [...shown, ...ranked.filter((group) => !shown.includes(group))]
  const fixesOf = (group: Group) => group.flatMap(({ symptom }) => trials.get(symptom)?.passed?.fix ?? [])
  return {
    risks: ordered.map((group) => riskOf(group, outcomes, trials)),
    shownRisks: shown.length,
    fixes: ordered.map(fixesOf),
    patches,
  }
}
