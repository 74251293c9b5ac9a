/** A whole run of `kubefold risks` as one HTML file. Several applications get a frame each, because a page has one player. */
import { type ComponentChildren, Fragment, h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { el } from '#shared/markup.ts'
import type { RiskReport } from '../../../../engine/check/model/risks/risk-report.ts'
import { changesNothing, type RiskRun } from '../../../../engine/check/model/risks/risk-run.ts'
import { nameOfReport, type Statement } from '../../../../engine/check/report/risks/run-wording.ts'
import type { RiskVerdict } from '../../../../engine/check/report/risks/verdict.ts'
import { headlineOf } from '../../../../engine/check/report/risks/wording.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { reportScript } from '../../../../scripts/build/report-script.js'
import { reportStyles, risksStyles } from '../../../../scripts/build/report-styles.js'
import { htmlDocument } from '../../../check/report/html/document.ts'
import { list, panel } from '../../../check/report/html/elements.ts'
import { printable } from '../../../process/printable.ts'
import { risksHtml, toneOf } from './page.ts'

function applicationPanel(report: RiskReport): ComponentChildren {
  const name = printable(nameOfReport(report))
  const frame = h('iframe', { class: 'application-report', title: name, srcdoc: risksHtml(report) })
  return panel(
    { tone: toneOf(report), title: [el('b', name), ` ${printable(headlineOf(report))}`], isOpen: false },
    frame,
  )
}

export function runHtml(run: RiskRun, { exit }: RiskVerdict, statements: readonly Statement[]): string {
  const notes = statements.map(({ text, items }) => [
    el('p', printable(text)),
    items && list(items.map((item) => printable(item))),
  ])
  const reports = changesNothing(run) ? [] : run.reports
  if (reports.length === 1) return risksHtml(reports[0]!, notes)
  const title = `Examined ${counted(reports.length, 'application')}.`
  const isGood = exit === 0 && reports.every((report) => toneOf(report) === 'good')
  const otherTone = exit === 1 ? 'bad' : 'warning'
  const header = el(
    `header.verdict.tone-${isGood ? 'good' : otherTone}`,
    el('p.product', 'kubefold risks'),
    el('h1', title),
    notes,
  )
  const markup = renderToString(h(Fragment, null, header, el('main', reports.map(applicationPanel))))
  // A frame inherits the content security policy of this page, which must therefore allow the same script and styles.
  return htmlDocument(
    `kubefold risks: ${title}`,
    markup,
    reportStyles() + risksStyles(),
    reports.length > 0 ? reportScript() : '',
  )
}
