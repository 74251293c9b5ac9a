/** Groups the symptoms of all experiments by their cause, and ranks the groups. */
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { MAX_QUESTIONS, type RiskCondition } from '../../model/risk-report.ts'
import { byHarm } from '../run/harm.ts'
import type { SuspectSummary, Symptom } from '../run/outcome.ts'

/** A symptom of one experiment, and the suspect that is taken to be its cause. */
export interface Blamed {
  readonly experiment: number
  readonly condition: RiskCondition | undefined
  readonly symptom: Symptom
  readonly suspect: SuspectSummary
}

/** One kind of cause, with the worst symptom of each object that has it. The worst of all comes first. */
export type Group = readonly Blamed[]

const MAX_SHOWN = 7

const bySymptom = (one: Blamed, other: Blamed): number => byHarm(one.symptom.harm, other.symptom.harm)

const isConditional = ({ condition }: Blamed): number => Number(condition !== undefined)

const lacksEvidence = ({ condition }: Blamed): number =>
  Number(condition?.question !== undefined && !condition.evidence)

/** A cause that does harm for certain needs no question. */
export function groupsOf(blamed: readonly Blamed[]): readonly Group[] {
  const likeliestFirst = blamed.toSorted(
    (one, other) =>
      isConditional(one) - isConditional(other) || lacksEvidence(one) - lacksEvidence(other) || bySymptom(one, other),
  )
  const worst = distinctBy(likeliestFirst, ({ suspect }) => `${suspect.type} ${suspect.object}`)
  const groups = groupBy(worst, (one) => `${one.suspect.type} ${isConditional(one)}`)
  return [...groups.values()].sort((one, other) => bySymptom(one[0]!, other[0]!))
}

/**
 * Chooses the groups that are shown, and keeps their order. A question without evidence is asked only if there is room for it, because
 * it could be asked of most applications.
 */
export function shownGroups(ranked: readonly Group[]): readonly Group[] {
  const byEvidence = ranked.toSorted((one, other) => lacksEvidence(one[0]!) - lacksEvidence(other[0]!))
  const questionsOf = ([first]: Group): readonly string[] =>
    first!.condition?.question ? [first!.condition.question.text] : []
  const asked = unique(byEvidence.flatMap(questionsOf)).slice(0, MAX_QUESTIONS)
  const chosen = byEvidence
    .filter((group) => questionsOf(group).every((text) => asked.includes(text)))
    .slice(0, MAX_SHOWN)
  return ranked.filter((group) => chosen.includes(group))
}
