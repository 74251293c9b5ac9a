/** Renders the Applications section of the HTML report: each application with its graph and objects, grouped by environment. */
import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import type { GraphNode } from '../../../../engine/check/model/results/graph-result.ts'
import type { ApplicationResult, ObjectResult, Report } from '../../../../engine/check/model/results/report.ts'
import { environmentsByImportance } from '../../../../engine/check/report/results/importance.ts'
import {
  outcomeCounts,
  type ShownOutcome,
  shownOutcome,
} from '../../../../engine/check/report/wording/coverage-wording.ts'
import { applicationText } from '../../../../engine/check/report/wording/wording.ts'
import { groupBy } from '../../../../engine/std/group-by.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { badge, folded, panel, placeOf, type Section, table } from './elements.ts'
import type { FindingLinks } from './findings.ts'
import { graphFigure, marksOf } from './graph.ts'

const MAX_OPEN = 3

/** In the order in which applications are listed. */
export const OUTCOME_TONES: Readonly<Record<ShownOutcome, Tone>> = {
  failed: 'bad',
  inconclusive: 'warning',
  'awaiting an answer': 'warning',
  'not checked': 'neutral',
  passed: 'good',
  unchanged: 'neutral',
}

function stateOf(result: ObjectResult | undefined): ComponentChildren {
  if (result?.isValidated === false) return badge('neutral', 'not validated')
  const needsNoBadge =
    result === undefined || result.hasNoPods || result.verdict === 'valid' || result.verdict === 'unjudged'
  return !needsNoBadge && badge(result.verdict === 'ready' ? 'good' : 'bad', result.verdict)
}

function objectTable({ name, objects, findings, graph }: ApplicationResult, links: FindingLinks): ComponentChildren {
  const results = new Map(objects.map((one) => [one.object, one]))
  const edges = groupBy(graph?.edges ?? [], ({ from }) => from)
  const found = groupBy(findings, ({ object = '' }) => object)
  const nodes = graph?.nodes ?? objects.map(({ object }): GraphNode => ({ object, kind: '', presence: 'declared' }))
  const rows = nodes.map((node) => {
    const result = results.get(node.object)
    const references = [...groupBy(edges.get(node.object) ?? [], ({ relation }) => relation)]
    return [
      [el('div', node.object), result && placeOf(result.place)],
      [stateOf(result), marksOf(node).map((mark) => [' ', badge(...mark)])],
      references.map(([relation, same]) =>
        el('div', `${relation} ${same.map(({ to, isBlocked }) => (isBlocked ? `${to} (blocked)` : to)).join(', ')}`),
      ),
      links(found.get(node.object) ?? []),
    ]
  })
  const columns = ['Object', 'Status', 'References', 'Findings']
  return (
    rows.length > 0 && folded(`Table of ${counted(rows.length, 'object')}`, table(`Objects of ${name}`, columns, rows))
  )
}

function applicationPanel(application: ApplicationResult, isOpen: boolean, links: FindingLinks): ComponentChildren {
  const { name, type, deployedBy, findings, graph } = application
  const outcome = shownOutcome(application)
  const tone = OUTCOME_TONES[outcome]
  const found = links(findings)
  return panel(
    {
      tone,
      isOpen,
      title: [badge(tone, outcome), ' ', el('b', name)],
      aside: [type, deployedBy !== name && deployedBy, applicationText(application)].filter(Boolean).join(' · '),
    },
    found.length > 0 && el('p', 'Findings: ', found),
    graph && graphFigure(name, graph),
    objectTable(application, links),
  )
}

const rankOf = (application: ApplicationResult): number => Object.keys(OUTCOME_TONES).indexOf(shownOutcome(application))

export function applicationsSection(report: Report, links: FindingLinks): Section {
  const environments = environmentsByImportance(report)
  const isOpen = report.applications.length <= MAX_OPEN
  const content = environments.map(({ name, applications }) => [
    (name !== undefined || environments.length > 1) &&
      el('h3', name === undefined ? 'Outside any environment' : `Environment ${name}`),
    applications.length > 1 && el('p.aside', `${outcomeCounts(applications)}.`),
    applications
      .toSorted((one, other) => rankOf(one) - rankOf(other))
      .map((one) => applicationPanel(one, isOpen, links)),
  ])
  return { title: 'Applications', count: report.applications.length, content }
}
