/**
 * Renders the Suggestions and Values sections of the HTML report, with the template branches that no candidate reached. `--search-values` renders a Helm
 * chart with many generated sets of values (candidates) to find those that fail.
 */

import { el } from '#shared/markup.ts'
import type { Report } from '../../../../engine/check/model/results/report.ts'
import { searchText, unreachedLines, unreachedTitle } from '../../../../engine/check/report/wording/search-wording.ts'
import { SUGGESTIONS_LEGEND, suggestionLines } from '../../../../engine/check/report/wording/suggestions.ts'
import { list, panel, type Section } from './elements.ts'

export function suggestionsSection(report: Report): Section {
  const lines = suggestionLines(report, true)
  const content = panel({ isOpen: false, title: SUGGESTIONS_LEGEND }, list(lines))
  return { title: 'Suggestions', count: lines.length, content }
}

export function searchesSection({ searches = [] }: Report): Section {
  const content = searches.map((search) => [
    el('p', searchText(search)),
    search.unreached.length > 0 &&
      panel({ isOpen: false, title: unreachedTitle(search) }, list(unreachedLines(search))),
  ])
  return { title: 'Values', count: searches.length, content }
}
