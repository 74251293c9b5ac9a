/** The result of `--search-values` for each chart, with the template branches that were not reached. */
import type { Report } from '../../../../engine/check/report.ts'
import { searchText, unreachedLines, unreachedTitle } from '../search-wording.ts'
import { el, list, panel, type Section } from './elements.ts'

export function searchesSection({ searches = [] }: Report): Section {
  const content = searches.map((search) => [
    el('p', searchText(search)),
    search.unreached.length > 0 &&
      panel({ isOpen: false, title: unreachedTitle(search) }, list(unreachedLines(search))),
  ])
  return { title: 'Values', count: searches.length, content }
}
