/** Tries the expectations of `verify` with other programs than the plain stand-ins, as a Check does. */

import { doubtClause } from '../../check/findings/checks/doubt-wording.ts'
import { conditionsText } from '../../check/findings/checks/program-wording.ts'
import { type ExpectationResult, onlyIfText } from '../../check/model/check-result.ts'
import { indexManifests } from '../../check/model/inventory.ts'
import type { ProgramCondition } from '../../check/model/ordinary-program.ts'
import type { CheckFile, Expectation } from '../../check/specs/file/check-file.ts'
import { searchPrograms } from '../../check/specs/programs/dependences.ts'
import { withProgramFacts } from '../../check/specs/programs/start-with.ts'
import type { Programs } from '../../check/specs/programs/trials.ts'
import { probeFactsOf, unknownFactsOf } from '../../check/specs/programs/unknown-facts.ts'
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
  const source = { check, initial, index, afterSteps: finalWorld, rules: initial.images.rules }
  const unknownFacts = unknownFactsOf(source)
  const programs: Programs = {
    seed: 1,
    unknownFacts,
    probeFacts: () => probeFactsOf(source, unknownFacts),
    startWith: (facts) => withProgramFacts(initial, facts),
  }
  const held = check.expect.filter((_expectation, position) => verdicts[position]!.verdict === 'held')
  const { dependences, doubts } = searchPrograms(programs, [check], held)
  const remarks = dependences.flatMap(({ expectations, conditions }) =>
    expectations.map((expectation) => [expectation, remarkFor(conditions)] as const),
  )
  const doubted = [...doubts].map(([expectation, doubt]) => [expectation, onlyIfText([doubtClause(doubt)])] as const)
  return new Map([...remarks, ...doubted])
}
