/**
 * Reduces the facts that a failed run assumed about its programs to those that cause the failure, and finds a limit for
 * each.
 *
 * Suppose that a release fails when twelve services start slowly and call each other. `withFewestFacts` may find that
 * the slow start of `web` alone is enough. `conditionOf` may then find that a start of 2s still fails, and that 1s does
 * no harm.
 */
import { fewest, least } from '../../../search/shrink.ts'
import { unique } from '../../../std/lists.ts'
import { seconds } from '../../../std/time.ts'
import { TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import type { FactLimit, ProgramCondition, ProgramFact } from '../../model/runs/ordinary-program.ts'
import { type ProgramFailure, type Programs, repeatFailure } from './trials.ts'

/**
 * Repeats the failed run with fewer and fewer facts, and returns the smallest failure. That has no facts if the run
 * also fails with plain stand-ins, which can happen under faults that the search with stand-ins had not tried.
 */
export function withFewestFacts(programs: Programs, first: ProgramFailure): ProgramFailure {
  let smallest = first
  const fails = (facts: readonly ProgramFact[]): boolean => {
    // If the failure needs the Pods on other nodes, at least one fact stays. The search with plain stand-ins has judged
    // such placements already.
    if (facts.length === 0 && first.placed) return false
    const failure = repeatFailure(programs, first, facts)
    smallest = failure ?? smallest
    return failure !== undefined
  }
  // Usually one kind of fact decides, so whole kinds go first.
  for (const type of unique(first.facts.map((fact) => fact.type)).toReversed())
    fails(smallest.facts.filter((fact) => fact.type !== type))
  if (smallest.facts.length > 1) fewest(smallest.facts, fails)
  return smallest
}

/**
 * The time of a CronJob's Job is searched in this many equal steps. A long Job takes one and a half intervals of its
 * schedule, so a step is a tenth of that interval.
 */
const MAX_TIME_STEPS = 15

/** The CPU time of a request is searched in steps of 0.1ms. */
const CPU_STEPS_PER_MILLISECOND = 10

/**
 * Returns the fact with the largest value at which the run passes: a shorter start, a cheaper request, or a program
 * that only finishes its requests after SIGTERM (`drain`). Undefined if only the behaviour of the plain stand-in is
 * harmless. A call is either made or not, so it has no milder value.
 */
function harmlessValueOf(fact: ProgramFact, fails: (milder: ProgramFact) => boolean): ProgramFact | undefined {
  switch (fact.type) {
    case 'startup': {
      const isScheduled = kindInTitle(fact.program.workload) === 'CronJob'
      const step = Math.max(seconds(1), isScheduled ? fact.time / MAX_TIME_STEPS : 0)
      const taking = (steps: number): ProgramFact => ({ ...fact, time: steps * step })
      const longest = least(0, Math.round(fact.time / step), (steps) => fails(taking(steps))) - 1
      return longest > 0 ? taking(longest) : undefined
    }
    case 'request-cpu': {
      const costing = (steps: number): ProgramFact => ({ ...fact, cpu: steps / CPU_STEPS_PER_MILLISECOND })
      const ofStandIn = Math.round(TRAFFIC_DEFAULTS.requestCpu * CPU_STEPS_PER_MILLISECOND)
      const harmful = Math.round(fact.cpu * CPU_STEPS_PER_MILLISECOND)
      const most = least(ofStandIn, harmful, (steps) => fails(costing(steps))) - 1
      return most > ofStandIn ? costing(most) : undefined
    }
    case 'shutdown': {
      const draining: ProgramFact = { ...fact, onSigterm: 'drain' }
      return fact.onSigterm === 'drain' || fails(draining) ? undefined : draining
    }
    case 'call':
      return undefined
  }
}

/** Finds the limit of each fact of a shrunk failure, while the others keep their values. */
export const conditionOf = (programs: Programs, failure: ProgramFailure): ProgramCondition =>
  failure.facts.map((harmful, index): FactLimit => {
    const fails = (milder: ProgramFact): boolean =>
      repeatFailure(programs, failure, failure.facts.with(index, milder)) !== undefined
    return { harmful, harmless: harmlessValueOf(harmful, fails) }
  })
