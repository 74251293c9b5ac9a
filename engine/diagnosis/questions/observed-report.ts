/**
 * Lays out the answer of `kubefold why` about a real cluster or a dump for a terminal. It has each problem in full, then what is in
 * progress, the remarks, what was not read, and a summary.
 */

import { storeOf, type World } from '../../cluster/world.ts'
import type { Lookup } from '../../etcd/coverage.ts'
import { groupBy } from '../../std/group-by.ts'
import { unique } from '../../std/lists.ts'
import { sortedKeys } from '../../std/sorted.ts'
import { wrapText } from '../../std/wrap-text.ts'
import { lookupText } from '../causes/gaps/real-clusters.ts'
import type { Chain } from '../model/chain.ts'
import { logMayExplain } from '../observed/suspects.ts'
import { answerOf } from '../text/answer.ts'
import { code, type Language, named } from '../text/cause-text.ts'
import { placeOf } from '../text/places.ts'
import type { ObservedFindings } from './observed.ts'
import { OBSERVED_TEXTS } from './observed-texts.ts'
import { chainText, evidenceText, joinSections, type Layout, lessonText, listText } from './report.ts'
import { REPORT_TEXTS } from './report-texts.ts'

export interface ObservedLayout extends Pick<Layout, 'language' | 'width'> {
  /** Why an object or a list could not be read, if the command has tried to read it. */
  readonly reasonOf?: (lookup: Lookup) => string | undefined
}

const MAX_PROBLEMS = 20
const MAX_NAMED_LOOKUPS = 3
const INDENT = '   '

function objectOf(chain: Chain, language: Language): string {
  const { cluster, inNamespace } = OBSERVED_TEXTS[language]
  const object = chain.findLast((link) => link.object)?.object
  return object ? named(object) + (object.namespace ? inNamespace(code(object.namespace)) : '') : cluster
}

function headingOf(chain: Chain, language: Language): string {
  const root = chain.findLast(({ object }) => object)
  return objectOf(chain, language) + (root?.field?.length ? OBSERVED_TEXTS[language].atField(placeOf(root)) : '')
}

function problemText(chain: Chain, suspects: readonly Chain[], index: number, outer: ObservedLayout): string {
  const layout = { ...outer, width: outer.width - INDENT.length }
  const { language, width } = layout
  const answer = answerOf(chain, language)
  const texts = REPORT_TEXTS[language]
  const body = [
    wrapText(answer.cause, width, texts.cause),
    chainText(answer, layout),
    evidenceText(answer, layout),
    answer.fix === undefined ? '' : wrapText(answer.fix, width, texts.suggestion),
    listText(OBSERVED_TEXTS[language].suspects, suspects, { ...layout, showsSuggestions: true }),
    lessonText(answer, layout),
  ]
  return wrapText(headingOf(chain, language), outer.width, `${index + 1}. `) + body.join('').replace(/^(?=.)/gm, INDENT)
}

const listedKinds = (lookups: readonly Lookup[]): string =>
  unique(lookups.map(({ resource }) => code(resource.split('.')[0]!))).join(', ')

/**
 * The rows under "Not read". Up to three lookups are named one by one. Of more, only the kinds are listed: one row for the kinds of which
 * nothing was read, and one for those that were read in part.
 */
function unreadRows(world: World, lookups: readonly Lookup[], language: Language): readonly string[] {
  const texts = OBSERVED_TEXTS[language]
  if (lookups.length <= MAX_NAMED_LOOKUPS) return lookups.map((lookup) => lookupText(lookup, language))
  const { collections, events } = storeOf(world)
  const seen = new Set([...sortedKeys(collections), ...(events.fullEvents.size > 0 ? ['events'] : [])])
  const unseen = lookups.filter(({ resource }) => !seen.has(resource))
  const partly = lookups.filter(({ resource }) => seen.has(resource))
  return [
    ...(unseen.length > 0 ? [listedKinds(unseen)] : []),
    ...(partly.length > 0 ? [texts.inPart(listedKinds(partly))] : []),
  ]
}

function unreadText(world: World, unread: readonly Lookup[], { language, width, reasonOf }: ObservedLayout): string {
  const rows = [...groupBy(unread, (lookup) => reasonOf?.(lookup) ?? '')].flatMap(([reason, lookups]) =>
    unreadRows(world, lookups, language).map((row) => wrapText(reason ? `${row} (${reason})` : row, width, '  - ')),
  )
  return rows.length === 0 ? '' : `${OBSERVED_TEXTS[language].unread}\n${rows.join('')}`
}

export function observedText(world: World, findings: ObservedFindings, layout: ObservedLayout): string {
  const { problems, suspects, inProgress, remarks, unread, examined } = findings
  const { language, width } = layout
  const texts = OBSERVED_TEXTS[language]
  const labelOf = (chain: Chain): string => texts.label(objectOf(chain, language))
  const hidden = problems.length - MAX_PROBLEMS
  const summary = problems.length > 0 ? texts.problems(problems.length) : texts.noProblem(examined, unread.length > 0)
  const lacksLog = !world.observedLogs && problems.some(logMayExplain)
  return joinSections([
    ...problems
      .slice(0, MAX_PROBLEMS)
      .map((chain, index) => problemText(chain, suspects.get(chain) ?? [], index, layout)),
    hidden > 0 ? wrapText(texts.moreProblems(hidden), width) : '',
    listText(texts.inProgress, inProgress, { ...layout, labelOf }),
    listText(texts.remarks, remarks, { ...layout, labelOf, showsSuggestions: true }),
    unreadText(world, unread, layout),
    wrapText(summary + (lacksLog ? texts.logsNotRead : ''), width),
  ])
}
