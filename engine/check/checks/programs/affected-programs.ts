/**
 * Finds out which ordinary programs a failure hits. The counterexample has the plain stand-in, which exits at once on SIGTERM. A release
 * without a preStop hook, for example, also hits a program that drains, but spares one that keeps serving for a few seconds.
 */
import { seconds } from '../../../std/time.ts'
import type { FailingPrograms } from '../../findings/checks/program-wording.ts'
import type { ProgramFact, Shutdown } from '../../model/runs/ordinary-program.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failsUnderFaults } from '../run/failure.ts'
import { chanceInRun } from '../verdicts/lucky-requests.ts'
import { factSetsOf, maySendSigterm, type Programs, remainingFailure, repeatForFailedExpectation } from './trials.ts'

/** From the smallest change of a program to the largest. Five seconds outlast the time that a proxy needs to drop a Pod. */
const SHUTDOWNS: readonly Shutdown[] = ['drain', { drainAfter: seconds(5) }, 'ignore']

/** The programs whose shutdown no rule states. Those of the blamed workload are enough, if it has any. */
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

/** @param blamed The title of the object that the cause of the failure names. */
export function failingProgramsOf(
  programs: Programs,
  run: CheckRun,
  blamed: string | undefined,
): FailingPrograms | undefined {
  if (programs.unknownFacts.length === 0) return undefined
  const slower = factSetsOf(programs.unknownFacts)[0]!
  const open = maySendSigterm(run.check, run.injected) ? openShutdownsOf(programs, blamed) : []
  return {
    hitsSlowerPrograms: remainingFailure(programs, { check: run.check, run }, slower) !== undefined,
    withOpenShutdown: open.map(({ program }) => program.name),
    ...sparedShutdownOf(programs, run, open),
  }
}
