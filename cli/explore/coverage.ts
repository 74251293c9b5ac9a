/**
 * Formats the coverage of `kubefold explore`, which runs random simulations to find violations of properties (invariants). Coverage counts
 * the runs that exercised each property, reached each situation (a notable cluster state) and were affected by each type of fault.
 */
import { type Coverage, type CoverageCount, coverageGaps } from '../../engine/properties/coverage.ts'
import { columns } from '../arguments/command.ts'

const plural = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`

const runsText = ({ runs, applicable }: CoverageCount): string =>
  runs > 0 ? plural(runs, 'run', 'runs') : applicable ? 'never' : 'n/a'

/** The least covered come last, next to the prompt. */
function section(title: string, counts: readonly CoverageCount[]): readonly string[] {
  const rank = ({ runs, applicable }: CoverageCount): number => (applicable ? runs : -1)
  const rows = counts.toSorted((a, b) => rank(b) - rank(a)).map((count) => [runsText(count), count.name] as const)
  return rows.length === 0 ? [] : [`${title}:\n${columns(rows)}`]
}

function gapsText(coverage: Coverage): readonly string[] {
  const gaps = coverageGaps(coverage).length
  if (gaps === 0) return []
  const advice = 'The search says nothing about those marked "never". Raise --runs to cover them.'
  return [`Coverage is incomplete (${plural(gaps, 'gap', 'gaps')}). ${advice}`]
}

/** A search that stopped at a violation is not expected to be complete. */
export function coverageText(coverage: Coverage, hasStopped: boolean): string {
  const { properties, situations, faults } = coverage
  const hasInapplicable = [...properties, ...situations, ...faults].some(({ applicable }) => !applicable)
  return [
    ...section('Runs in which each property had something to judge', properties),
    ...section('Runs that reached each situation', situations),
    ...section('Runs in which each fault had an effect', faults),
    ...(hasInapplicable ? ['n/a: cannot occur on this preset.'] : []),
    ...(hasStopped ? [] : gapsText(coverage)),
  ].join('\n\n')
}

/** The verdict of a search that found no violation. It counts only the properties that had something to judge. */
export function noViolationText({ properties }: Coverage): string {
  const applicable = properties.filter(({ applicable }) => applicable)
  const exercised = applicable.filter(({ runs }) => runs > 0).length
  return `No violation found (${exercised} of ${plural(applicable.length, 'property', 'properties')} exercised).`
}

const byName = (counts: readonly CoverageCount[]): Readonly<Record<string, number>> =>
  Object.fromEntries(counts.map(({ name, runs }) => [name, runs]))

export const coverageJson = (coverage: Coverage) => ({
  reached: byName(coverage.situations),
  exercised: byName(coverage.properties),
  faults: byName(coverage.faults),
  uncovered: coverageGaps(coverage),
})
