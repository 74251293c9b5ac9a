/**
 * Finds out whether the expectations that held with the plain stand-in hold for every ordinary program, and otherwise on which facts they
 * depend. For example, a release without a readiness probe loses no request only if its server starts at once.
 */

import type { UndecidedReason } from '../../findings/checks/undecided-wording.ts'
import type { ProgramCondition, ProgramFact } from '../../model/ordinary-program.ts'
import type { CheckFile, Expectation } from '../file/check-file.ts'
import { stepError } from '../run/failure.ts'
import { dependsOnStartedPods, observesRequests } from '../run/unknown-effects.ts'
import { limitsCount, longJobFactsOf, longMigrationFactsOf, ordersPodsAfterJob } from './long-jobs.ts'
import { conditionOf, withFewestFacts } from './shrink-facts.ts'
import { belongsToStep, findProgramFailure, judgingOnly, type ProgramFailure, type Programs } from './trials.ts'
import { addUndecidedIn } from './undecided-runs.ts'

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

function brokenBy({ run }: ProgramFailure, open: readonly Expectation[]): readonly Expectation[] {
  const violated = run && !stepError(run) ? run.violation?.monitor.expectation : undefined
  return violated && !belongsToStep(violated) ? [violated] : open
}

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
  const programs: Programs = { ...given, onFinishedRun: (run) => addUndecidedIn(run, undecided) }
  const found = [...dependencesAmong(programs, checks, held)]
  const stillHeld = (): readonly Expectation[] =>
    held.filter((one) => !found.some(({ expectations }) => expectations.includes(one)))
  const tryFacts = (unknownFacts: readonly ProgramFact[], judged: readonly Expectation[]): void => {
    found.push(...dependencesAmong({ ...programs, unknownFacts }, checks, judged))
  }

  const counting = stillHeld().filter(limitsCount)
  tryFacts(longJobFactsOf(programs, counting), counting)

  const ordering = stillHeld().filter(ordersPodsAfterJob)
  const withLongMigrations: Programs = { ...given, unknownFacts: longMigrationFactsOf(given), mayStopSteps: true }
  found.push(...dependencesAmong(withLongMigrations, checks, ordering))

  // An expectation about requests has been tried with the calls already.
  const aboutPods = stillHeld().filter((one) => dependsOnStartedPods(one) && !observesRequests(one))
  if (aboutPods.length > 0) tryFacts(programs.probeFacts(), aboutPods)
  return { dependences: found, undecided: new Map([...undecided].filter(([one]) => stillHeld().includes(one))) }
}
