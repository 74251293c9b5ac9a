/**
 * Finds out whether an expectation held only because a stand-in is a perfect program. For example, a release without a
 * readiness probe loses no request only if its server starts at once.
 *
 * The search repeats the Check with facts assumed about its programs, such as "`web` takes 5s to start"
 * (`model/runs/ordinary-program.ts`). For each set of facts in `variations.ts`, it does this:
 *
 * 1. It assumes all of those facts at once, and looks for a run that fails.
 * 2. It drops the facts that the failure does not need, and finds the limit up to which each remaining one is harmless
 *    (`shrink-facts.ts`). That gives one condition, such as "only if `web` starts within 1s".
 * 3. It searches again within that limit, because a second fact may break the same expectation.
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
  /** The expectations that the failure breaks. If a step or the installation fails, that is all which were being judged. */
  readonly expectations: readonly Expectation[]
  /** The first failure, with only the facts that it needs. */
  readonly failure: ProgramFailure
  /** The expectations hold if all of these conditions are met. Empty if the failure needs no fact at all. */
  readonly conditions: readonly ProgramCondition[]
  /**
   * All facts, after the first fact of each condition has been lowered to its limit, or dropped if it has no harmless
   * value. Undefined if a run fails even with those.
   */
  readonly harmlessFacts: readonly ProgramFact[] | undefined
}

export interface ProgramResult {
  readonly dependences: readonly ProgramDependence[]
  /** The other expectations that some run could not decide. */
  readonly undecided: ReadonlyMap<Expectation, UndecidedReason>
}

/**
 * How many times `dependenceOf` looks for a condition. A report with more conditions would be too long to read, and
 * their causes are usually alike.
 */
const MAX_ROUNDS = 4

/**
 * Finds the first of the Checks that fails with these facts, and returns that failure with only the facts that it
 * needs.
 */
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

/** Returns the expectation that the failure violates. If a step or the installation failed, it returns all of `open`. */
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

/** Finds a failure and its conditions, and then does the same for the expectations that this failure has not broken. */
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
 * Returns the expectations that hold only for some programs, and those that a run with other programs could not decide.
 * @param checks The Check, once for each value of its `forEach`.
 * @param held The expectations that held when no fact was assumed.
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
