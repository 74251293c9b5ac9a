/**
 * Shrinks the programs of a failed run towards the plain stand-in, which leaves the facts that decide. Suppose that a release fails when
 * twelve services start slowly and call each other. It may be enough that `web` alone takes 2s to start, and 1s may do no harm.
 */
import { fewest, least } from '../../../search/shrink.ts'
import { unique } from '../../../std/lists.ts'
import { seconds } from '../../../std/time.ts'
import { TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import type { FactLimit, ProgramCondition, ProgramFact } from '../../model/runs/ordinary-program.ts'
import { type ProgramFailure, type Programs, repeatFailure } from './trials.ts'

/** Returns the failure with the fewest facts. It has none if the plain stand-in fails too, under faults that the search had not tried. */
export function withFewestFacts(programs: Programs, first: ProgramFailure): ProgramFailure {
  let smallest = first
  const fails = (facts: readonly ProgramFact[]): boolean => {
    // The search with stand-ins has judged the other placements already.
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

/** The time of a CronJob's long Job is then found to a tenth of its schedule's interval. */
const MAX_TIME_STEPS = 15

const CPU_STEPS_PER_MILLISECOND = 10

/** The largest value of the fact with which the run passes: whole seconds of a start, or tenths of a millisecond of CPU. */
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
