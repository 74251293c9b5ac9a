/**
 * Finds out which kinds of real programs a failure would hit. The counterexample was found with the plain stand-in, which starts at once,
 * and exits at once on SIGTERM. So its run is repeated with other behaviours. A release without a preStop hook, for example, also hits a
 * program that finishes its open requests, but spares one that keeps serving for a few seconds.
 */
import { seconds } from '../../../std/time.ts'
import type { FailingPrograms } from '../../findings/checks/program-wording.ts'
import type { ProgramFact, Shutdown } from '../../model/runs/ordinary-program.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failsUnderFaults } from '../run/failure.ts'
import { chanceInRun } from '../verdicts/lucky-requests.ts'
import { factSetsOf, maySendSigterm, type Programs, remainingFailure, repeatForFailedExpectation } from './trials.ts'

/**
 * The ways to treat SIGTERM, from the smallest change of a program to the largest. Five seconds are longer than a proxy needs to stop
 * sending requests to a Pod.
 */
const SHUTDOWNS: readonly Shutdown[] = ['drain', { drainAfter: seconds(5) }, 'ignore']

/** Returns the programs whose reaction to SIGTERM no image rule states. If the blamed workload has any, only those are returned. */
function openShutdownsOf({ unknownFacts }: Programs, blamed: string | undefined): readonly ProgramFact[] {
  const open = unknownFacts.filter(({ type, program }) => type === 'shutdown' && !program.hasStatedShutdown)
  const ofBlamed = open.filter(({ program }) => program.workload === blamed)
  return ofBlamed.length > 0 ? ofBlamed : open
}

/** The first way to treat SIGTERM with which the run passes. */
function sparedShutdownOf(
  programs: Programs,
  run: CheckRun,
  open: readonly ProgramFact[],
): Pick<FailingPrograms, 'sparedShutdown' | 'chance'> {
  for (const onSigterm of open.length > 0 ? SHUTDOWNS : []) {
    const facts = open.map((fact) => ({ ...fact, onSigterm }))
    const repeated = repeatForFailedExpectation(programs, { check: run.check, run }, facts)?.run
    if (repeated && !failsUnderFaults(repeated)) return { sparedShutdown: onSigterm, chance: chanceInRun(repeated) }
  }
  return { sparedShutdown: undefined }
}

/**
 * Says whether the run also fails with slower programs, and which reaction to SIGTERM would let it pass. Undefined if nothing about the
 * programs is unknown.
 * @param blamed The object that the cause of the failure names, such as `Deployment shop/web`.
 */
export function failingProgramsOf(
  programs: Programs,
  run: CheckRun,
  blamed: string | undefined,
): FailingPrograms | undefined {
  if (programs.unknownFacts.length === 0) return undefined
  // The first set has all unknown facts except those about SIGTERM, such as a slow start.
  const slower = factSetsOf(programs.unknownFacts)[0]!
  const open = maySendSigterm(run.check, run.injected) ? openShutdownsOf(programs, blamed) : []
  return {
    hitsSlowerPrograms: remainingFailure(programs, { check: run.check, run }, slower) !== undefined,
    withOpenShutdown: open.map(({ program }) => program.name),
    ...sparedShutdownOf(programs, run, open),
  }
}
