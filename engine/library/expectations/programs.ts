/** Tries the expectations of `verify` with other programs than the plain stand-ins, as a Check does. */

import type { CheckFile, Expectation } from '../../check/checks/file/check-file.ts'
import { searchPrograms } from '../../check/checks/programs/dependences.ts'
import { withProgramFacts } from '../../check/checks/programs/start-with.ts'
import { programsIn } from '../../check/checks/programs/unknown-facts.ts'
import { chanceBehindVerdict } from '../../check/checks/verdicts/lucky-requests.ts'
import type { Verdicts } from '../../check/checks/verdicts/verdicts.ts'
import { chanceClause } from '../../check/findings/checks/chance-wording.ts'
import { conditionsText } from '../../check/findings/checks/program-wording.ts'
import { undecidedClause } from '../../check/findings/checks/undecided-wording.ts'
import { indexManifests } from '../../check/model/objects/inventory.ts'
import { onlyIfText } from '../../check/model/results/check-result.ts'
import type { ProgramCondition } from '../../check/model/runs/ordinary-program.ts'
import type { World } from '../../cluster/world.ts'
import type { RunningApplication } from './application.ts'

interface VerifiedRun extends RunningApplication {
  readonly check: CheckFile
  readonly finalWorld: World
  /** The states with a version that a later step has replaced. */
  readonly betweenSteps: readonly World[]
}

/** A failure without a condition has needed no fact, so the plain stand-in fails too. */
const remarkFor = (conditions: readonly ProgramCondition[]): string =>
  conditions.length > 0 ? conditionsText(conditions) : 'but it is broken if a fault comes at another moment'

/** For each expectation that held only for some programs or by chance, a remark such as `only if web starts at once`. */
export function programRemarks(
  { check, initial, manifests, finalWorld, betweenSteps }: VerifiedRun,
  verdicts: Verdicts,
): ReadonlyMap<Expectation, string> {
  const index = indexManifests(manifests)
  const source = { check, initial, index, afterSteps: finalWorld, betweenSteps, rules: initial.images.rules }
  const programs = programsIn(source, (facts) => withProgramFacts(initial, facts))
  const held = check.expect.filter((_expectation, position) => verdicts.expectations[position]!.verdict === 'held')
  const { dependences, undecided } = searchPrograms(programs, [check], held)
  const remarks = dependences.flatMap(({ expectations, conditions }) =>
    expectations.map((expectation) => [expectation, remarkFor(conditions)] as const),
  )
  const ofUndecided = [...undecided].map(
    ([expectation, reason]) => [expectation, onlyIfText([undecidedClause(reason)])] as const,
  )
  const lucky = check.expect.flatMap((expectation, position) => {
    const chance = chanceBehindVerdict(verdicts, check, position)
    return chance ? [[expectation, onlyIfText([chanceClause(chance)])] as const] : []
  })
  // As in a Check, a condition on a program takes the place of one on chance.
  return new Map([...lucky, ...remarks, ...ofUndecided])
}
