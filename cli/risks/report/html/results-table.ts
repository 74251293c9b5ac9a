/**
 * Renders the table of workloads by operations. A cell that has an experiment opens the player on it.
 *
 * A number in a cell refers to a note, which says why it was not tested or what its result assumes.
 */

import { type ComponentChildren, h } from 'preact'
import { el, prose } from '#shared/markup.ts'
import { Scroll } from '#shared/table.ts'
import {
  OPERATION_NAMES,
  OPERATIONS,
  type OperationName,
} from '../../../../engine/check/model/risks/risk-operations.ts'
import type { RiskReport, TableRow } from '../../../../engine/check/model/risks/risk-report.ts'
import {
  briefTableOf,
  cellText,
  MEASURED_HEADINGS,
  measuredRows,
  NOTES_LABEL,
  SURVIVED_MEANING,
  TABLE_HEADINGS,
  tableNotes,
} from '../../../../engine/check/report/risks/table-wording.ts'
import { folded, table } from '../../../check/report/html/elements.ts'
import { playButton } from './experiments.ts'

const TONES = { harmed: 'bad', survived: 'good', 'not-tested': 'neutral' } as const

function resultCell({ name, cells }: TableRow, operation: OperationName, notes: readonly string[]): ComponentChildren {
  const { verdict, reason, experiment } = cells[operation]
  const text = cellText(cells[operation], notes)
  const content =
    experiment === undefined
      ? text
      : [playButton(experiment, text, `${name}, ${OPERATIONS[operation].heading}`), el('span.without-script', text)]
  return h('td', { class: `tone-${TONES[verdict]}`, title: reason }, content)
}

export function resultsTable(report: RiskReport): ComponentChildren {
  const rows = briefTableOf(report)
  const notes = tableNotes(rows)
  const measured = measuredRows(rows)
  const header = TABLE_HEADINGS.map((heading) => h('th', { scope: 'col' }, heading))
  const body = rows.map((row) =>
    el(
      'tr',
      h('th', { scope: 'row' }, row.name),
      OPERATION_NAMES.map((operation) => resultCell(row, operation, notes)),
    ),
  )
  return [
    el('p.aside', SURVIVED_MEANING),
    h(
      Scroll,
      { label: 'Workloads by operations' },
      el('table.picture-table.results', el('thead', el('tr', header)), el('tbody', body)),
    ),
    notes.length > 0 && [
      el('p.aside', NOTES_LABEL),
      el(
        'ol.table-notes',
        notes.map((note) => el('li', prose(note))),
      ),
    ],
    measured.length > 0 && folded('What was measured', table('What was measured', MEASURED_HEADINGS, measured)),
  ]
}
