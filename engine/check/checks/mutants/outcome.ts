/**
 * Decides the overall result of `--mutate`. It fails if a Check fails without any mutation, or if no mutant breaks one
 * of its expectations. A mutant that no Check catches does not fail it, because no Check is meant to catch every
 * mistake.
 */
import type { MutationReport, TestedPart } from './result.ts'

export const expectationsAndPartsOf = ({ checks }: MutationReport): readonly TestedPart[] =>
  checks.flatMap(({ expectations }) => expectations).flatMap((one) => [one, ...(one.parts ?? [])])

export function mutationOutcomeOf(report: MutationReport): 'passed' | 'failed' | 'inconclusive' {
  const { checks } = report
  const tested = expectationsAndPartsOf(report)
  const statuses = tested.map(({ status }) => status)
  if (statuses.includes('never broken') || checks.some(({ original }) => original === 'failed')) return 'failed'
  const hasResult = tested.some(({ status, isOutOfReach }) => status === 'breakable' || isOutOfReach)
  const isConclusive = hasResult && !statuses.includes('undecided')
  return isConclusive && checks.every(({ original }) => original === 'held') ? 'passed' : 'inconclusive'
}
