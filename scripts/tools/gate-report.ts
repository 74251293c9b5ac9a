/** The text that `node scripts/tools/mutants.ts --risks` prints. */
import { EXIT } from '../../cli/arguments/command.ts'
import { groupBy } from '../../engine/std/group-by.ts'
import { uniqueSorted } from '../../engine/std/lists.ts'
import type { GatedMutant, GateResult, GateTrial } from './gate-trial.ts'

/** An inconclusive gate is a miss on both sides. */
const isExpected = ({ exit, isHarmless }: GatedMutant): boolean => exit === (isHarmless ? EXIT.ok : EXIT.failed)

const rateOf = (mutants: readonly GatedMutant[]): string => `${mutants.filter(isExpected).length}/${mutants.length}`

const resultText = ({ exit, reasons }: GateResult): string => [`exits ${exit}`, ...reasons].join('\n    ')

export function gateMisses(application: string, { original, mutants }: GateTrial, firstNumber: number): string {
  const misses = mutants.flatMap((mutant, index) =>
    isExpected(mutant) ? [] : `  Miss ${firstNumber + index}: ${mutant.mutation.description}: ${resultText(mutant)}`,
  )
  return [`Original ${application}: ${original.exit === EXIT.ok ? 'passes' : resultText(original)}`, ...misses].join(
    '\n',
  )
}

export function gateSummary(trials: readonly GateTrial[]): string {
  const mutants = trials.flatMap((trial) => trial.mutants)
  const leftOut = trials.flatMap(({ weakenings }) => weakenings).filter(({ leftOutBecause }) => leftOutBecause)
  return [
    ...[...groupBy(leftOut, ({ leftOutBecause }) => leftOutBecause!)].map(
      ([reason, group]) => `Left out, because ${reason}: ${uniqueSorted(group.map(({ kind }) => kind)).join(', ')}.\n`,
    ),
    ...[...groupBy(mutants, ({ kind }) => kind)].map(([kind, group]) => `  ${kind}: ${rateOf(group)}`).sort(),
    `Originals pass: ${trials.filter(({ original }) => original.exit === EXIT.ok).length}/${trials.length}`,
    `Weakened mutants fail: ${rateOf(mutants.filter(({ isHarmless }) => !isHarmless))}`,
    `Harmless mutants pass: ${rateOf(mutants.filter(({ isHarmless }) => isHarmless))}`,
  ].join('\n')
}
