/** Tries the expectations of `verify` with other programs than the plain stand-ins, as a Check does. */

import { conditionsText } from '../../check/findings/checks/program-wording.ts'
import type { ExpectationResult } from '../../check/model/check-result.ts'
import { indexManifests } from '../../check/model/inventory.ts'
import type { ProgramCondition } from '../../check/model/ordinary-program.ts'
import type { CheckFile, Expectation } from '../../check/specs/file/check-file.ts'
import { programDependencesOf } from '../../check/specs/programs/dependences.ts'
import { withProgramFacts } from '../../check/specs/programs/start-with.ts'
import type { Programs } from '../../check/specs/programs/trials.ts'
import { unknownFactsOf } from '../../check/specs/programs/unknown-facts.ts'
import type { World } from '../../cluster/world.ts'
import type { RunningApplication } from './application.ts'

interface VerifiedRun extends RunningApplication {
  readonly check: CheckFile
  readonly finalWorld: World
}

/** A failure without a condition has needed no fact, so the plain stand-in fails too. */
const remarkFor = (conditions: readonly ProgramCondition[]): string =>
  conditions.length > 0 ? conditionsText(conditions) : 'but it is broken if a fault comes at another moment'

/** For each expectation that held only for some programs, a remark such as `only if web starts at once`. */
export function programRemarks(
  { check, initial, manifests, finalWorld }: VerifiedRun,
  verdicts: readonly ExpectationResult[],
): ReadonlyMap<Expectation, string> {
  const index = indexManifests(manifests)
  const programs: Programs = {
    seed: 1,
    unknownFacts: unknownFactsOf({ check, initial, index, afterSteps: finalWorld, rules: initial.images.rules }),
    startWith: (facts) => withProgramFacts(initial, facts),
  }
  const held = check.expect.filter((_expectation, position) => verdicts[position]!.verdict === 'held')
  const remarks = programDependencesOf(programs, [check], held).flatMap(({ expectations, conditions }) =>
    expectations.map((expectation) => [expectation, remarkFor(conditions)] as const),
  )
  return new Map(remarks)
}
