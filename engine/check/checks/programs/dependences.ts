/**
 * Finds out whether the expectations that held with the plain stand-in hold for every ordinary program, and otherwise
 * on which facts they depend. For example, a release without a readiness probe loses no request only if its server
 * starts at once.
 *
 * For each entry of `variations.ts`, the search assumes all of its facts at once, and looks for a run that fails. It
 * shrinks that failure to the facts that decide, and finds the limit of each (`shrink-facts.ts`). That gives one
 * condition. It then searches again within that limit, because a second fact may break the same expectation.
 */

import type { UndecidedReason } from '../../findings/checks/undecided-wording.ts'
import type { ProgramCondition, ProgramFact } from '../../model/runs/ordinary-program.ts'
import type { CheckFile, Expectation } from '../file/check-file.ts'
import { stepError } from '../run/failure.ts'
import { conditionOf, withFewestFacts } from './shrink-facts.ts'
import { findProgramFailure, judgingOnly, type ProgramFailure, type Programs, violatedExpectationOf } from './trials.ts'
import { addUndecidedIn } from './undecided-runs.ts'
import { VARIATIONS } from './variations.ts'

/** Some expectations that hold only for some programs, and the conditions on those programs. */
export interface ProgramDependence {
  /** Those that the failure breaks. A failed step or installation leaves none of them tested. */
  readonly expectations: readonly Expectation[]
  /** The first failure, with only the facts that it needs. */
  readonly failure: ProgramFailure
  /** They hold if all of these are met. Empty if the failure needs no fact at all. */
  readonly conditions: readonly ProgramCondition[]
  /** The programs that remain if the first fact of each condition is within its limit. Undefined if even those fail. */
  readonly harmlessFacts: readonly ProgramFact[] | undefined
}

export interface ProgramResult {
  readonly dependences: readonly ProgramDependence[]
  /** The other expectations that some run could not decide. */
  readonly undecided: ReadonlyMap<Expectation, UndecidedReason>
}

/** A report with more conditions would be too long to read. Their causes are usually alike. */
const MAX_ROUNDS = 4

function firstFailureAmong(
  programs: Programs,
  checks: readonly CheckFile[],
  judged: readonly Expectation[],
  facts: readonly ProgramFact[],
): ProgramFailure | undefined {
  for (const check of checks) {
    const failure = findProgramFailure(programs, judgingOnly(check, judged), facts)
    if (failure) return withFewestFacts(programs, failure)
  }
  return undefined
}

function brokenBy(failure: ProgramFailure, open: readonly Expectation[]): readonly Expectation[] {
  const violated = violatedExpectationOf(failure)
  return violated && !stepError(failure.run!) ? [violated] : open
}

/**
 * Whether two facts are values of the same thing, such as two start-up times of one program. Each call is a thing of
 * its own.
 */
const isSameVariable = (one: ProgramFact, other: ProgramFact): boolean =>
  one.program === other.program && one.type === other.type && (one.type !== 'call' || one === other)

/** Limits the first harmful fact and searches again, until the expectations hold for the programs that remain. */
function dependenceOf(
  programs: Programs,
  checks: readonly CheckFile[],
  expectations: readonly Expectation[],
  first: ProgramFailure,
): ProgramDependence {
  let conditions: readonly ProgramCondition[] = []
  let facts = programs.unknownFacts
  let failure: ProgramFailure | undefined = first
  for (let round = 0; failure && failure.facts.length > 0 && round < MAX_ROUNDS; round++) {
    const condition = conditionOf(programs, failure)
    const { harmful, harmless } = condition[0]!
    // Another fault may need a lower limit of the same fact, which then takes the place of the earlier one.
    conditions = [...conditions.filter(([earlier]) => !isSameVariable(earlier!.harmful, harmful)), condition]
    facts = facts.flatMap((fact) => (isSameVariable(fact, harmful) ? (harmless ?? []) : fact))
    failure = firstFailureAmong(programs, checks, expectations, facts)
  }
  return { expectations, failure: first, conditions, harmlessFacts: failure ? undefined : facts }
}

function dependencesAmong(
  programs: Programs,
  checks: readonly CheckFile[],
  held: readonly Expectation[],
): readonly ProgramDependence[] {
  if (held.length === 0 || programs.unknownFacts.length === 0) return []
  const failure = firstFailureAmong(programs, checks, held, programs.unknownFacts)
  if (!failure) return []
  const broken = brokenBy(failure, held)
  const others = held.filter((one) => !broken.includes(one))
  return [dependenceOf(programs, checks, broken, failure), ...dependencesAmong(programs, checks, others)]
}

/**
 * @param checks The Check, once for each value of its `forEach`.
 * @param held The expectations that held with the plain stand-in.
 */
export function searchPrograms(
  given: Programs,
  checks: readonly CheckFile[],
  held: readonly Expectation[],
): ProgramResult {
  const undecided = new Map<Expectation, UndecidedReason>()
  const dependences: ProgramDependence[] = []
  const isStillHeld = (expectation: Expectation): boolean =>
    held.includes(expectation) && !dependences.some(({ expectations }) => expectations.includes(expectation))
  for (const { concerns, factsOf, mayStopSteps } of VARIATIONS) {
    const concerned = held.filter(isStillHeld).filter(concerns)
    if (concerned.length === 0) continue
    const varied: Programs = { ...given, unknownFacts: factsOf(given, concerned) }
    // Where the steps may rightly stop, a run that skips the later ones leaves nothing undecided.
    const programs: Programs = mayStopSteps
      ? { ...varied, mayStopSteps }
      : { ...varied, onFinishedRun: (run) => addUndecidedIn(run, undecided) }
    dependences.push(...dependencesAmong(programs, checks, concerned))
  }
  return { dependences, undecided: new Map([...undecided].filter(([expectation]) => isStillHeld(expectation))) }
}
