/**
 * Builds the phrases about `--search-values`, which each report format then escapes.
 *
 * That flag renders a chart with generated values to find some that fail. One combination of values is called a candidate.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import type { ValuesSearch } from '../../model/findings/values-result.ts'
import type { Report } from '../../model/results/report.ts'

export const searchTitle = ({ name, environment }: ValuesSearch): string =>
  environment === undefined ? name : `${name} in ${environment}`

type LeftOut = 'unexamined' | 'unfinished' | 'unsimulated'
type Counts = Pick<ValuesSearch, 'candidates' | 'refused' | 'simulated' | 'branches' | 'branchesReached'>

/** `120 candidates, 8 refused, 31 simulated; reached 45 of 50 template branches (90%)` */
function countsText({ candidates, refused, simulated, branches, branchesReached }: Counts): string {
  const tried = `${counted(candidates, 'candidate')}, ${refused} refused, ${simulated} simulated`
  if (branches === 0) return `${tried}; the templates have no branches`
  const percent = Math.floor((100 * branchesReached) / branches)
  return `${tried}; reached ${branchesReached} of ${branches} template branches (${percent}%)`
}

function leftOutText({ unexamined, unfinished, unsimulated }: Pick<ValuesSearch, LeftOut>): string {
  const parts = [
    unexamined > 0 && `${counted(unexamined, 'failure')} not examined`,
    unfinished > 0 && `${counted(unfinished, 'failing candidate')} examined in part`,
    unsimulated > 0 && `${counted(unsimulated, 'candidate')} not simulated`,
  ].filter(Boolean)
  return parts.length > 0 ? ` The budget left ${parts.join(', ')}.` : ''
}

export function searchText(search: ValuesSearch): string {
  const { problem, runs, systematic } = search
  if (problem) return `Did not search the values of ${searchTitle(search)}: ${problem}.`
  const more = runs < systematic ? ` --runs ${systematic} tries every systematic candidate.` : ''
  return `Searched the values of ${searchTitle(search)}: ${countsText(search)}.${leftOutText(search)}${more}`
}

const MAX_LISTED_CHARTS = 5

/**
 * A line for each chart. Unless `listsAll` is set, many charts share one line with their totals. It omits the charts that could not be
 * searched, because the lines about coverage count those.
 */
export function searchLines({ searches, base }: Report, listsAll = false): readonly string[] {
  if (!searches) return []
  if (searches.length === 0) return [`Searched no values, because ${base ? 'no chart changed' : 'there is no chart'}.`]
  if (listsAll || searches.length <= MAX_LISTED_CHARTS) return searches.map(searchText)
  const done = searches.filter(({ problem }) => !problem)
  const sum = (field: keyof Counts | LeftOut): number => done.reduce((total, one) => total + one[field], 0)
  const counts = countsText({
    candidates: sum('candidates'),
    refused: sum('refused'),
    simulated: sum('simulated'),
    branches: sum('branches'),
    branchesReached: sum('branchesReached'),
  })
  const leftOut = leftOutText({
    unexamined: sum('unexamined'),
    unfinished: sum('unfinished'),
    unsimulated: sum('unsimulated'),
  })
  return done.length > 0 ? [`Searched the values of ${counted(done.length, 'chart')}: ${counts}.${leftOut}`] : []
}

/** For each file, the lines of its branches that no candidate took: `templates/a.yaml: 3, 17 (else)`. */
export const unreachedLines = ({ unreached }: ValuesSearch): readonly string[] =>
  [...groupBy(unreached, ({ file }) => file)].map(([file, branches]) => {
    const lines = branches
      .toSorted((one, other) => one.line - other.line)
      .map(({ line, isElse }) => `${line}${isElse ? ' (else)' : ''}`)
    return `${file}: ${[...new Set(lines)].join(', ')}`
  })

export const unreachedTitle = (search: ValuesSearch): string =>
  `Lines of ${searchTitle(search)} with a branch that was not reached`
