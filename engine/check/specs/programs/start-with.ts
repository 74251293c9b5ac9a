/** Gives the programs in a deployed cluster the facts that a run assumes, without a second installation. */
import { act } from '../../../cluster/run.ts'
import type { AssumedProgram } from '../../../images/registry/image-settings.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type ProgramFact, pathsWithCalls } from '../../model/ordinary-program.ts'
import type { InitialState } from '../run/check-run.ts'

/** All of `facts` are about the same program. */
function assumedProgramFrom(facts: readonly ProgramFact[]): AssumedProgram {
  const { workload, container } = facts[0]!.program
  const startup = facts.find((fact) => fact.type === 'startup')
  const cost = facts.find((fact) => fact.type === 'request-cpu')
  const shutdown = facts.find((fact) => fact.type === 'shutdown')
  const calls = facts.filter((fact) => fact.type === 'call')
  const urls = calls.map(({ url }) => url)
  return {
    workload,
    container,
    ...(startup && { startup: startup.time }),
    ...(cost && { request: { cpu: cost.cpu } }),
    ...(shutdown && { onSigterm: shutdown.onSigterm }),
    ...(calls[0] && { paths: pathsWithCalls(urls, calls[0].probePaths) }),
  }
}

export function assumedProgramsFrom(facts: readonly ProgramFact[]): readonly AssumedProgram[] {
  const byProgram = groupBy(facts, ({ program }) => `${program.workload} ${program.container}`)
  return [...byProgram.values()].map(assumedProgramFrom)
}

/** The running containers have started already, so a start-up time applies to those that start during the run. */
export function withProgramFacts(initial: InitialState, facts: readonly ProgramFact[]): InitialState {
  if (facts.length === 0) return initial
  const images = { ...initial.images, assumed: assumedProgramsFrom(facts) }
  const world = act(initial.world, { type: 'images/configured', settings: images })
  // An overload that rests on the assumed cost of a request is the very thing that such a run looks for.
  return { ...initial, world, images, capacityGuesses: undefined }
}
