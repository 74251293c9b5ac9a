/** Turns the outcomes of experiments into ranked risks. A symptom is blamed on its first suspect, unless the fix of another one cures it. */

import type { Risk, RiskInstance } from '../../model/risk-report.ts'
import { checkDocument } from '../../specs/generated-checks.ts'
import type { CandidateFix } from '../experiment/experiment.ts'
import type { Outcome, Symptom } from '../run/outcome.ts'
import { type Blamed, type Group, groupsOf, shownGroups } from './groups.ts'
import type { Trial } from './trials.ts'

export interface RankedRisks {
  readonly risks: readonly Risk[]
  readonly shownRisks: number
  /** For each risk, the fixes that have passed their trial. */
  readonly fixes: readonly (readonly CandidateFix[])[]
}

/** A trial can move a symptom to another cause, which changes the ranking. */
const MAX_RANKINGS = 4

export const blamedIn = (
  outcomes: Iterable<readonly [number, Outcome]>,
  trials: ReadonlyMap<Symptom, Trial> = new Map(),
): readonly Blamed[] =>
  [...outcomes].flatMap(([experiment, { symptoms, result }]) =>
    symptoms.flatMap((symptom) => {
      const suspect = symptom.suspects[trials.get(symptom)?.passed?.suspect ?? 0]
      return suspect ? [{ experiment, condition: result.condition, symptom, suspect }] : []
    }),
  )

const checkNameOf = ({ suspect }: Blamed): string =>
  `${suspect.type}-${suspect.name}`.toLowerCase().replace(/[^a-z\d]+/g, '-')

function instanceOf(blamed: Blamed, experiment: number, trial: Trial | undefined): RiskInstance {
  const { object, name, place } = blamed.suspect
  const instance = { object, name, place, harm: blamed.symptom.harm, experiment }
  if (!trial) return instance
  const check = checkDocument(checkNameOf(blamed), trial.spec)
  if (!trial.passed) return { ...instance, check }
  const { remainingHarm } = trial.passed
  const { changes: _, ...fix } = trial.passed.fix
  return { ...instance, fix: { ...fix, ...(remainingHarm && { remainingHarm }) }, check }
}

export function riskOf(
  group: Group,
  outcomes: ReadonlyMap<number, Outcome>,
  trials: ReadonlyMap<Symptom, Trial> = new Map(),
): Risk {
  const { experiment, condition, symptom, suspect } = group[0]!
  const indexes = [...outcomes.keys()]
  const suggestion = trials.get(symptom)?.passed ? undefined : suspect.suggestion
  return {
    type: suspect.type,
    effect: symptom.effect,
    trigger: outcomes.get(experiment)!.result.trigger,
    cause: suspect.cause,
    ...(condition && { condition }),
    ...(suggestion && { suggestion }),
    instances: group.map((one) => instanceOf(one, indexes.indexOf(one.experiment), trials.get(one.symptom))),
  }
}

/** @param tryGroup Gives one trial for each symptom, or none if it cannot be reproduced. */
export function rankRisks(
  outcomes: ReadonlyMap<number, Outcome>,
  tryGroup: (group: Group) => readonly (Trial | undefined)[],
  showsAll: boolean,
): RankedRisks {
  const trials = new Map<Symptom, Trial>()
  const tried = new Set<Symptom>()
  const choose = (groups: readonly Group[]): readonly Group[] => (showsAll ? groups : shownGroups(groups))
  let ranked = groupsOf(blamedIn(outcomes))
  for (let ranking = 0; ranking < MAX_RANKINGS; ranking++) {
    for (const group of choose(ranked)) {
      const untried = group.filter(({ symptom }) => !tried.has(symptom))
      const results = untried.length > 0 ? tryGroup(untried) : []
      for (const [index, { symptom }] of untried.entries()) {
        tried.add(symptom)
        if (results[index]) trials.set(symptom, results[index])
      }
    }
    ranked = groupsOf(blamedIn(outcomes, trials))
  }
  const shown = choose(ranked)
  const ordered = [...shown, ...ranked.filter((group) => !shown.includes(group))]
  const fixesOf = (group: Group) => group.flatMap(({ symptom }) => trials.get(symptom)?.passed?.fix ?? [])
  return {
    risks: ordered.map((group) => riskOf(group, outcomes, trials)),
    shownRisks: shown.length,
    fixes: ordered.map(fixesOf),
  }
}
