/** Turns the commands of sample workloads into random actions of the fault search. */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import { type ActionTargets, IMAGES } from '../arbitraries.ts'
import type { UserCommand } from './workload.ts'

const MAX_COUNT = 5

export function commandsFrom(
  commands: readonly UserCommand[],
  { machines, terminal }: ActionTargets,
): fc.Arbitrary<Fact> {
  const choices = fc.record({
    count: fc.nat(MAX_COUNT),
    image: fc.constantFrom(...IMAGES),
    node: fc.constantFrom(...(machines.length > 0 ? machines : ['node-1'])),
  })
  return fc
    .tuple(fc.constantFrom(...commands), choices)
    .map(([command, chosen]) => ({ type: 'line/entered', terminal, line: command(chosen) }))
}
