/** The result of `kubefold check --mutate`, as its JSON has it. A mutant is a copy of the manifests with one mistake. */
import type { Place } from '../../model/findings/finding.ts'

/**
 * Only a broken expectation has `caught` a mutant, and it is `missed` if every Check that deploys it holds. The others fail for a reason that
 * says nothing about the expectations. If Checks disagree, the earliest of these counts.
 */
export const MUTANT_OUTCOMES = ['caught', 'not deployed', 'step failed', 'inconclusive', 'missed'] as const

export type MutantOutcome = (typeof MUTANT_OUTCOMES)[number]

export interface MutantResult {
  readonly type: string
  readonly object: string | undefined
  readonly field: string | undefined
  readonly description: string
  readonly place: Place
  readonly outcome: MutantOutcome
  /** It changes something that an expectation reads, or that usually decides it. */
  readonly isRelated: boolean
  /** It was missed in the runs with the required faults, and did not get the further ones. */
  readonly isShortened?: true
  /** Why it is neither caught nor missed. */
  readonly reason?: string | undefined
}

/** An expectation, or the same expectation with only one part of its condition. */
export interface TestedPart {
  readonly says: string
  /** `undecided`: not all mutants were tried on it. `exempt`: it is a `wait`, a `sometimes`, or out of reach. */
  readonly status: 'breakable' | 'never broken' | 'undecided' | 'exempt'
  /** It is a ban on a mistake that no mutant makes. */
  readonly isOutOfReach?: true
  /** Positions in `mutants`. A mutant stops at its first violation, so others may break it too. */
  readonly brokenBy: readonly number[]
}

export interface TestedExpectation extends TestedPart {
  readonly name?: string | undefined
  readonly place: Place
  /** Present if it is breakable, and its condition joins several requirements. */
  readonly parts?: readonly TestedPart[]
}

export interface TestedCheck {
  readonly name: string
  readonly place: Place
  /** Its result on the unchanged manifests. Only a Check that has `held` gets mutants. */
  readonly original: 'held' | 'failed' | 'inconclusive' | 'out of time'
  readonly reason?: string | undefined
  readonly expectations: readonly TestedExpectation[]
}

export interface MutationReport {
  readonly checks: readonly TestedCheck[]
  /** Those that were tried, in that order. */
  readonly mutants: readonly MutantResult[]
  readonly notTried: number
}
