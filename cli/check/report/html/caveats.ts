/**
 * Renders three collapsed sections of the HTML report: assumptions, accepted findings (problems that the user
 * suppressed) and skipped files.
 */

import { el } from '#shared/markup.ts'
import { type Skipped, skipReasonText } from '../../../../engine/check/model/applications/application.ts'
import type { Report } from '../../../../engine/check/model/results/report.ts'
import { countsOf } from '../../../../engine/check/report/results/counts.ts'
import { allAccepted } from '../../../../engine/check/report/results/findings.ts'
import { acceptedText } from '../../../../engine/check/report/wording/coverage-wording.ts'
import { assumptionGroups, skippedText, skippedWithoutGaps } from '../../../../engine/check/report/wording/wording.ts'
import { groupBy } from '../../../../engine/std/group-by.ts'
import { capitalize } from '../../../../engine/std/sentences.ts'
import { list, panel, placeOf, type Section, table } from './elements.ts'
import { findingTitle, levelBadge } from './findings.ts'

export function assumptionsSection(report: Report): Section {
  const topics = [...groupBy(assumptionGroups(report), ({ topic }) => topic)].map(([topic, groups]) =>
    panel(
      { isOpen: false, title: [el('b', topic), ` (${groups.flatMap(({ subjects }) => subjects).length})`] },
      groups.map(({ message, subjects }) => [
        el('p', capitalize(message)),
        el('div.subjects', list(subjects.map((subject) => el('code', subject)))),
      ]),
    ),
  )
  const hint = el(
    'p.aside',
    'To replace them with facts, run ',
    el('code', 'kubefold init'),
    ' and edit kubefold.yaml.',
  )
  return { title: 'Assumptions', count: countsOf(report).assumptions, content: [hint, topics] }
}

export function acceptedSection(report: Report): Section {
  const rows = allAccepted(report).map((one) => [
    [el('div', levelBadge(one), ' ', findingTitle(one)), placeOf(one.place)],
    el('code', one.rule),
    one.reason ? `${one.acceptedBy}: ${one.reason}` : one.acceptedBy,
  ])
  const content = panel(
    { isOpen: false, title: acceptedText(report) },
    table('Accepted findings', ['Finding', 'Rule', 'Accepted by'], rows),
  )
  return { title: 'Accepted', count: rows.length, content }
}

export function skippedSection(report: Report): Section {
  const counted = skippedWithoutGaps(report)
  const others = report.skipped.filter(({ isUnrelated, isLeftOut }) => isUnrelated || isLeftOut)
  const panelOf = (skipped: readonly Skipped[], title: string, caption: string) => {
    const rows = skipped.map((one) => [el('code', one.file), skipReasonText(one)])
    return rows.length > 0 ? [panel({ isOpen: false, title }, table(caption, ['File', 'Reason'], rows))] : []
  }
  const content = [
    ...panelOf(counted, `${skippedText(counted)}.`, 'Skipped files'),
    ...panelOf(others, 'Other files, which are not meant for a cluster or are counted as left out.', 'Other files'),
  ]
  return {
    title: 'Skipped',
    count: new Set(counted.map(({ file }) => file)).size,
    isShownWithoutCount: others.length > 0,
    content,
  }
}
