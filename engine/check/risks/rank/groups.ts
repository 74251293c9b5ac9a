/** Groups the symptoms of all experiments by their cause, ranks the groups, and chooses those that are shown. */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { entriesOf } from '../../model/risks/risk-entries.ts'
import { COINCIDENCES_PER_YEAR } from '../../model/risks/risk-operations.ts'
import { HARM_TYPES, type HarmType, MAX_QUESTIONS, type RiskCondition } from '../../model/risks/risk-report.ts'
import type { SuspectSummary, Symptom } from '../run/outcome.ts'

/** A symptom of one experiment, and the suspect that is taken to be its cause. */
export interface Blamed {
  readonly experiment: number
  readonly condition: RiskCondition | undefined
  readonly symptom: Symptom
  readonly suspect: SuspectSummary
  readonly timesPerYear: number
  /** See `weightOf`. */
  readonly weight: number
  /** The requests of users reach it without a call that was only inferred from the manifests. */
  readonly isSurelyNeeded: boolean
  /** In a group: a symptom with the same cause that weighs less, but does more harm each time. */
  readonly worst?: Blamed
}

/** One kind of cause, with the heaviest symptom of each object that has it. The worst type of harm comes first, then the least doubtful, and then the heaviest. */
export type Group = readonly Blamed[]

const MAX_ENTRIES = 7

const byWeight = (one: Blamed, other: Blamed): number => other.weight - one.weight

/** The order of `--fail-on`, which compares outages by their length alone. */
const byThreshold = ({ symptom: { harm: one } }: Blamed, { symptom: { harm: other } }: Blamed): number =>
  HARM_TYPES.indexOf(one.type) - HARM_TYPES.indexOf(other.type) ||
  (one.type === 'outage' ? (other.duration ?? 0) - (one.duration ?? 0) : 0)

const worstTypeOf = (one: Blamed): HarmType => (one.worst ?? one).symptom.harm.type

/** A report describes only the first object of a group, which must not hide a worse type of harm to another. */
const byWorstType = (one: Blamed, other: Blamed): number =>
  HARM_TYPES.indexOf(worstTypeOf(one)) - HARM_TYPES.indexOf(worstTypeOf(other))

/**
 * Of several objects with an outage, the entry describes the most certain one. So a workload where requests enter comes
 * before one that they reach only through an inferred call.
 */
const doubtsAbout = (one: Blamed): number =>
  worstTypeOf(one) === 'outage' ? [!one.isSurelyNeeded, one.symptom.harm.mayFail].filter(Boolean).length : 0

const CERTAINTIES = ['certain', 'has-evidence', 'no-evidence'] as const

function certaintyOf({ condition }: Blamed): (typeof CERTAINTIES)[number] {
  if (!condition) return 'certain'
  return condition.evidence ? 'has-evidence' : 'no-evidence'
}

/** Only the most certain symptoms of a cause count, so a cause that does harm for certain needs no question. */
function heaviestOf(symptoms: readonly Blamed[]): Blamed {
  const byCertainty = groupBy(symptoms, certaintyOf)
  const likeliest = byCertainty.get(CERTAINTIES.find((one) => byCertainty.has(one))!)!.toSorted(byWeight)
  const heaviest = likeliest[0]!
  const worst = likeliest.toSorted(byThreshold)[0]!
  return worst === heaviest ? heaviest : { ...heaviest, worst }
}

/** Measured harm comes before harm that depends on a condition, however heavy that would be. */
const byRank = (one: Blamed, other: Blamed): number =>
  Number(!!one.condition) - Number(!!other.condition) || byWeight(one, other)

export function groupsOf(blamed: readonly Blamed[]): readonly Group[] {
  const causes = groupBy(blamed, ({ suspect }) => `${suspect.type} ${suspect.object}`)
  const ranked = [...causes.values()].map(heaviestOf).sort(byRank)
  const groups = groupBy(ranked, (one) => `${one.suspect.type} ${certaintyOf(one)}`)
  return [...groups.values()].map((group) =>
    group.toSorted((one, other) => byWorstType(one, other) || doubtsAbout(one) - doubtsAbout(other)),
  )
}

const entriesOfGroups = (ranked: readonly Group[]): readonly (readonly Group[])[] =>
  entriesOf(ranked, ([first]) => ({ type: first!.suspect.type, condition: first!.condition }))

const OUTWEIGHED_FACTOR = 100

/** An outage that needs a coincidence is not worth a reader's time while a far heavier risk is open. */
const isOutweighed = (one: Blamed, heaviest: Blamed): boolean =>
  worstTypeOf(one) === 'outage' &&
  one.timesPerYear <= COINCIDENCES_PER_YEAR &&
  one.weight * OUTWEIGHED_FACTOR < heaviest.weight

/** Chooses the groups that are shown, in the order of their entries. A condition without evidence could be put to most applications. */
export function shownGroups(ranked: readonly Group[], showsAll = false): readonly Group[] {
  if (showsAll) return entriesOfGroups(ranked).flat()
  const supported = ranked.filter(([first]) => certaintyOf(first!) !== 'no-evidence')
  const questionsOf = ([first]: Group): readonly string[] =>
    first!.condition?.question ? [first!.condition.question.text] : []
  const asked = unique(supported.flatMap(questionsOf)).slice(0, MAX_QUESTIONS)
  const chosen = supported.filter((group) => questionsOf(group).every((text) => asked.includes(text)))
  const [heaviest] = chosen.flat().sort(byRank)
  const isRelevant = (entry: readonly Group[]): boolean => entry.flat().some((one) => !isOutweighed(one, heaviest!))
  return entriesOfGroups(chosen).filter(isRelevant).slice(0, MAX_ENTRIES).flat()
}
