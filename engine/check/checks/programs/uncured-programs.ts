/**
 * Finds the programs that a fix does not cure. A preStop hook lets a release pass with the plain stand-in, for example, but without a
 * readiness probe only if the program starts at once.
 */
import type { ProgramCondition } from '../../model/runs/ordinary-program.ts'
import { conditionOf, withFewestFacts } from './shrink-facts.ts'
import { factSetsOf, maySendSigterm, type ProgramFailure, type Programs, remainingFailure } from './trials.ts'

/**
 * Repeats the failed run with the fix and with ordinary programs. Returns the condition on which it passes, such as
 * "only if `web` starts at once". Undefined if it passes with all of them.
 * @param fixed The programs of the cluster with the fix.
 * @param failure The failed run, and the Check whose steps have the fix too.
 */
export function conditionOfFix(
  fixed: Programs,
  failure: Omit<ProgramFailure, 'facts'>,
  changedWorkloads: readonly string[],
): ProgramCondition | undefined {
  // Only the second set has facts about SIGTERM, which matter only if the run may send one.
  const allSets = factSetsOf(fixed.unknownFacts)
  const sets = maySendSigterm(failure.check, failure.run?.injected) ? allSets : allSets.slice(0, 1)
  for (const facts of sets.filter(({ length }) => length > 0)) {
    const remaining = remainingFailure(fixed, failure, facts, changedWorkloads)
    const condition = remaining && conditionOf(fixed, withFewestFacts(fixed, remaining))
    if (condition?.length) return condition
  }
  return undefined
}
