/**
 * The report of risks as one HTML page for a design review. It loads nothing, and needs its script only to play the
 * experiments.
 *
 * If the viewer blocks scripts, the page shows the worst moment of the first risk, and each timeline as a list.
 */

import { type ComponentChildren, Fragment, h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { el, prose } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import type { RiskReport } from '../../../../engine/check/model/risks/risk-report.ts'
import { applicationText } from '../../../../engine/check/report/risks/application-wording.ts'
import { type CallGraph, callGraphOf } from '../../../../engine/check/report/risks/call-graph.ts'
import { caveatLines, notReadyLines } from '../../../../engine/check/report/risks/caveats.ts'
import { patchSentence } from '../../../../engine/check/report/risks/patch-wording.ts'
import {
  effortText,
  experimentTitle,
  headlineOf,
  MODEL_ANSWER_LABEL,
  outcomeText,
} from '../../../../engine/check/report/risks/wording.ts'
import { groupBy } from '../../../../engine/std/group-by.ts'
import { counted } from '../../../../engine/std/plural.ts'
import manifest from '../../../../package.json' with { type: 'json' }
import { reportScript } from '../../../../scripts/build/report-script.js'
import { reportStyles, risksStyles } from '../../../../scripts/build/report-styles.js'
import { htmlDocument } from '../../../check/report/html/document.ts'
import { folded, list, panel, placeOf, table } from '../../../check/report/html/elements.ts'
import { patchElement } from '../../../check/report/html/fixes.ts'
import { island } from '../../../check/report/html/island.ts'
import { printable } from '../../../process/printable.ts'
import { Experiments, playButton, VERDICTS } from './experiments.ts'
import { detailsOfNode, graphDrawingOf, kindOfNode } from './graph.ts'
import { graphView } from './graph-view.ts'
import { recordedExperiments } from './recorded-experiment.ts'
import { resultsTable } from './results-table.ts'
import { riskList, yamlBlock } from './risks.ts'

export function toneOf({ risks, findings, experiments, untriedExperiments, untested = [] }: RiskReport): Tone {
  if (risks.some(({ condition }) => !condition)) return 'bad'
  const isComplete = experiments.length > 0 && untriedExperiments === 0 && findings.length + untested.length === 0
  return isComplete && experiments.every(({ verdict }) => verdict === 'survived') ? 'good' : 'warning'
}

const summary = (report: RiskReport, notes: ComponentChildren): ComponentChildren =>
  el(
    `header.verdict.tone-${toneOf(report)}`,
    el('p.product', `kubefold risks ${report.path}`),
    el('h1', headlineOf(report)),
    el('p', effortText(report)),
    list([applicationText(report), ...notReadyLines(report)].filter(Boolean).map(prose)),
    notes,
  )

const section = (title: string, ...content: readonly ComponentChildren[]): ComponentChildren =>
  h('section', { id: title.toLowerCase() }, el('h2', title), ...content)

const experimentPanels = (report: RiskReport): ComponentChildren =>
  VERDICTS.map(([verdict, label, tone]) => {
    const rows = [...report.experiments.entries()]
      .filter(([, one]) => one.verdict === verdict)
      .map(([index, one]) => [
        experimentTitle(report, one),
        outcomeText(one),
        playButton(index, 'Show', experimentTitle(report, one)),
      ])
    const title = [el('b', label), ` (${rows.length})`]
    return (
      rows.length > 0 && panel({ tone, title, isOpen: false }, table(label, ['Experiment', 'Outcome', 'Graph'], rows))
    )
  })

function modelTable({ model }: RiskReport, { nodes, edges }: CallGraph): ComponentChildren {
  const names = new Map(nodes.map(({ id, name }) => [id, name]))
  const outgoing = groupBy(edges, ({ from }) => from)
  const rows = nodes.map((node) => [
    [`${kindOfNode(node)} `, el('code', node.name)],
    (outgoing.get(node.id) ?? []).map(({ to }) => names.get(to)).join(', '),
    detailsOfNode(model, node).join('. '),
    node.type !== 'host' && placeOf(node.type === 'workload' ? node.workload.place : node.entryPoints[0]!.place),
  ])
  return table('Parts of the application', ['Part', 'Calls', 'Details', 'Place'], rows)
}

function limits(report: RiskReport): ComponentChildren {
  const assumed = report.assumptions.map(({ subject, message }) => [el('code', subject), ': ', prose(message)])
  return [
    list(caveatLines(report).map(prose)),
    report.model.questions?.map(({ text, answer }) => [
      el('p.detail', `${text} ${MODEL_ANSWER_LABEL}`),
      yamlBlock(answer),
    ]),
    assumed.length > 0 && folded(counted(assumed.length, 'assumption'), list(assumed)),
  ]
}

const patchList = ({ patches }: RiskReport): ComponentChildren =>
  patches.map((patch) => [
    el('p', patchSentence(patch)),
    folded('The YAML that was tried', patch.patches.map(patchElement)),
  ])

function body(report: RiskReport, notes: ComponentChildren): string {
  const graph = callGraphOf(report.model)
  const drawing = graphDrawingOf(report.model, graph)
  const experiments = recordedExperiments(report, graph)
  const first = report.risks[0]?.instances[0]?.experiment ?? 0
  const main = el(
    'main',
    el(
      'div.review',
      report.risks.length > 0 && section('Risks', riskList(report, experiments)),
      section(
        'Application',
        experiments.length > 0
          ? island('experiments', Experiments, { graph: drawing, experiments, first })
          : graphView(drawing),
      ),
    ),
    report.table.length > 0 && section('Results', resultsTable(report)),
    report.patches.length > 0 && section('Patches', patchList(report)),
    section('Limits', limits(report)),
    experiments.length > 0 && section('Experiments', experimentPanels(report)),
    section(
      'Model',
      el('p.aside', prose('To correct the model, describe the images and the traffic in `kubefold.yaml`.')),
      modelTable(report, graph),
    ),
  )
  const page = h(Fragment, null, summary(report, notes), main, el('footer', `Written by kubefold ${manifest.version}.`))
  // The markup has no control characters of its own, so these can only come from the input.
  return printable(renderToString(page))
}

export function risksHtml(report: RiskReport, notes?: ComponentChildren): string {
  const script = report.experiments.length > 0 ? reportScript() : ''
  return htmlDocument(
    `kubefold risks: ${headlineOf(report)}`,
    body(report, notes),
    reportStyles() + risksStyles(),
    script,
  )
}
