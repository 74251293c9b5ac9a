/** The text that `node scripts/tools/mutants.ts` prints. */
import { EXIT } from '../../cli/arguments/command.ts'
import { uniqueSorted } from '../../engine/std/lists.ts'
import { type Checked, type CheckedMutant, MODES, type Mode, type Trial } from './mutant-trial.ts'

const expectedExit = ({ mutation }: CheckedMutant): number => (mutation.isBreaking ? EXIT.failed : EXIT.ok)

function share(mutants: readonly CheckedMutant[], mode: Mode, counts: (mutant: CheckedMutant) => boolean): string {
  const checked = mutants.filter(({ exits }) => exits[mode] !== undefined)
  const count = checked.filter(counts).length
  return checked.length === 0 ? '-' : `${count}/${checked.length} ${Math.round((100 * count) / checked.length)}%`
}

const tableLine = (title: string, cells: readonly string[]): string =>
  title.padEnd(24) + cells.map((cell) => cell.padStart(16)).join('')

const HEADING = tableLine('', [...MODES, 'unmentioned'])

const ofSide = (mutants: readonly CheckedMutant[], isBreaking: boolean): readonly CheckedMutant[] =>
  mutants.filter(({ mutation }) => mutation.isBreaking === isBreaking)

const rateLine = (title: string, mutants: readonly CheckedMutant[]): string =>
  tableLine(title, [
    ...MODES.map((mode) => share(mutants, mode, (mutant) => mutant.exits[mode] === expectedExit(mutant))),
    share(ofSide(mutants, true), 'default', ({ isUnmentioned }) => isUnmentioned),
  ])

const linesByType = (mutants: readonly CheckedMutant[]): readonly string[] =>
  uniqueSorted(mutants.map(({ mutation }) => mutation.type)).map((type) =>
    rateLine(
      type,
      mutants.filter(({ mutation }) => mutation.type === type),
    ),
  )

/** Empty if every mode has the expected exit code. */
function wrongExits({ exits, firstError }: Checked, expected: number): string {
  const wrong = Object.entries(exits)
    .filter(([, exit]) => exit !== expected)
    .map(([mode, exit]) => `${mode} exits ${exit}`)
    .join(', ')
  return wrong && expected === EXIT.ok && firstError ? `${wrong}: ${firstError}` : wrong
}

function missLines(mutant: CheckedMutant): readonly string[] {
  const { number, application, mutation, isUnmentioned } = mutant
  const wrong = wrongExits(mutant, expectedExit(mutant))
  const outcome = isUnmentioned ? `unmentioned, ${wrong}` : wrong
  return wrong ? [`${number} ${application} ${mutation.type}: ${mutation.description} (${outcome})`] : []
}

export const trialSummary = ({ originals, mutants }: Trial): string =>
  [
    ...[...originals].map(([name, checked]) => `Original ${name}: ${wrongExits(checked, EXIT.ok) || 'passes'}`),
    HEADING,
    rateLine('Breaking mutants fail', ofSide(mutants, true)),
    rateLine('Harmless mutants pass', ofSide(mutants, false)),
  ].join('\n')

export function trialDetails({ mutants }: Trial): string {
  const misses = mutants.flatMap(missLines)
  const table = [HEADING, ...linesByType(ofSide(mutants, true)), '', ...linesByType(ofSide(mutants, false))]
  return [`Misses: ${misses.length}`, ...misses, '', ...table].join('\n')
}
