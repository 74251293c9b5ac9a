/** Renders the Plan section of the HTML report of `kubefold check`. */
import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import type { ChangePlan, FieldChange, ObjectChange } from '../../../../engine/check/model/results/change-result.ts'
import type { Report } from '../../../../engine/check/model/results/report.ts'
import { byUrgency, changesOnlyVersionLabels } from '../../../../engine/check/report/wording/plan-lines.ts'
import {
  type ChangedApplication,
  changedApplications,
  connectionText,
  mergedPermissions,
  objectChangeText,
  permissionText,
  planCounts,
  planTitle,
  requestsText,
  restartText,
  steadyText,
} from '../../../../engine/check/report/wording/plan-wording.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { badge, folded, list, panel, placeOf, type Section } from './elements.ts'
import { replicaCharts } from './replica-chart.ts'

const MAX_OPEN = 5
const MAX_ITEMS = 20

export const ACTIONS: Readonly<Record<ObjectChange['action'], readonly [Tone, string]>> = {
  delete: ['bad', 'delete'],
  replace: ['bad', 'replace'],
  leave: ['warning', 'left behind'],
  update: ['changed', 'change'],
  create: ['good', 'create'],
}

function cappedList(items: readonly ComponentChildren[]): ComponentChildren {
  const rest = items.slice(MAX_ITEMS)
  return [list(items.slice(0, MAX_ITEMS)), rest.length > 0 && folded(`${rest.length} more`, list(rest))]
}

function fieldRow({ path, before, after, change, isSecret, isChartValue }: FieldChange): ComponentChildren {
  const values = [before !== undefined && el('del', `− ${before}`), after !== undefined && el('ins', `+ ${after}`)]
  const hidden = isChartValue ? change : `secret value ${change}`
  return [el('code.path', path), el('span.values', isSecret ? el('i', hidden) : values)]
}

const objectItem = (change: ObjectChange): ComponentChildren => [
  el(
    'p',
    badge(...ACTIONS[change.action]),
    ' ',
    el('b', change.object),
    `${objectChangeText(change).slice(change.object.length)} `,
    placeOf(change.place),
  ),
  change.fields.length > 0 && el('div.fields', cappedList(change.fields.map(fieldRow))),
  change.omittedFields ? el('p.aside', `… and ${counted(change.omittedFields, 'more field')}`) : undefined,
]

const part = (title: string, items: readonly ComponentChildren[]): ComponentChildren =>
  items.length > 0 && [el('h3', title), cappedList(items)]

/** A new chart version relabels every object, so those that change in no other way are folded. */
function objectsPart(objects: readonly ObjectChange[]): ComponentChildren {
  const relabelled = objects.filter(changesOnlyVersionLabels)
  const notable = byUrgency(objects.filter((one) => !changesOnlyVersionLabels(one)))
  return [
    part('Objects', notable.map(objectItem)),
    relabelled.length > 0 &&
      folded(`${counted(relabelled.length, 'object')} with new version labels only`, list(relabelled.map(objectItem))),
  ]
}

const planParts = ({ objects, restarts, requests, connections, permissions }: ChangePlan): ComponentChildren => [
  objectsPart(objects),
  part('Workloads', [requestsText(requests), ...restarts.map(restartText)].filter(Boolean)),
  part('Connections', connections.map(connectionText)),
  part('Permissions', mergedPermissions(permissions).map(permissionText)),
]

function planPanel(application: ChangedApplication, index: number): ComponentChildren {
  const { status, plan, availability } = application.change
  return panel(
    {
      tone: 'changed',
      isOpen: index < MAX_OPEN,
      title: [badge('changed', status), ' ', el('b', planTitle(application))],
      aside: [plan && planCounts(application.change), steadyText(application.change)].filter(Boolean).join(' · '),
    },
    plan ? planParts(plan) : el('p.aside', 'There is no plan for this application.'),
    replicaCharts('Replicas during the change', availability),
  )
}

export function planSection(report: Report): Section {
  const changed = changedApplications(report)
  return { title: 'Plan', count: changed.length, content: changed.map(planPanel) }
}
