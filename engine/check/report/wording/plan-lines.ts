/** Turns a plan, which lists what a change creates, updates and deletes, into diff-like lines for the text and Markdown reports. */

import { counted } from '../../../std/plural.ts'
import type { ChangeResult, FieldChange, ObjectChange } from '../../model/results/change-result.ts'
import { closesNeededConnection } from '../plan/connection-order.ts'
import {
  connectionText,
  fieldText,
  mergedPermissions,
  objectChangeText,
  permissionText,
  requestsText,
  restartText,
  steadyText,
} from './plan-wording.ts'

export interface PlanLine {
  /** Empty for a remark. */
  readonly sign: '+' | '-' | '~' | '!' | ''
  readonly text: string
  /** It belongs to the object above it. */
  readonly isField?: true
}

/** How much of the plans a report shows. */
export interface PlanLimits {
  readonly applications: number
  /** Only this many plans keep their details, and the others get a title. Default: all. */
  readonly detailed?: number
  readonly objects: number
  readonly fields: number
  /** For each of restarts, connections and permissions. */
  readonly effects: number
}

const ALL = Number.POSITIVE_INFINITY

export const WHOLE_PLAN: PlanLimits = { applications: ALL, objects: ALL, fields: ALL, effects: ALL }

/** A report uses the first of these that fits. */
export const PLAN_LIMITS: readonly PlanLimits[] = [
  { applications: ALL, objects: ALL, fields: 20, effects: 30 },
  { applications: ALL, objects: 40, fields: 6, effects: 10 },
  { applications: ALL, objects: 15, fields: 3, effects: 5 },
  { applications: 20, objects: 8, fields: 0, effects: 3 },
  { applications: 20, detailed: 3, objects: 8, fields: 0, effects: 3 },
  { applications: 20, detailed: 1, objects: 8, fields: 0, effects: 3 },
  { applications: 20, objects: 0, fields: 0, effects: 0 },
]

const FIELDS_OF_FIRST_PLAN = 3

/** The limits for the plan at this position. The first is the most important, and shows fields as long as it shows objects. */
export function limitsAt(index: number, limits: PlanLimits): PlanLimits {
  if (index >= (limits.detailed ?? ALL)) return PLAN_LIMITS.at(-1)!
  return index === 0 && limits.fields === 0 ? { ...limits, fields: FIELDS_OF_FIRST_PLAN } : limits
}

const OBJECT_SIGNS = { create: '+', update: '~', replace: '!', delete: '-', leave: '!' } as const

const FIELD_SIGNS = { added: '+', removed: '-', changed: '~' } as const

/** The order in which objects are listed. What is hardest to undo comes first, so that it is still shown if the list is cut. */
const URGENCY: readonly ObjectChange['action'][] = ['delete', 'replace', 'leave', 'create', 'update']

const urgencyOf = ({ action, isRejected }: ObjectChange): number => (isRejected ? -1 : URGENCY.indexOf(action))

const remark = (text: string): readonly PlanLine[] => (text ? [{ sign: '', text }] : [])

const more = (count: number, noun: string): readonly PlanLine[] =>
  remark(count > 0 ? `… and ${counted(count, `more ${noun}`)}` : '')

function listed<Item>(items: readonly Item[], max: number, noun: string, line: (item: Item) => PlanLine): PlanLine[] {
  return max === 0 ? [] : [...items.slice(0, max).map(line), ...more(items.length - max, noun)]
}

function fieldLines(fields: readonly FieldChange[], max: number, omitted = 0): readonly PlanLine[] {
  const shown = fields.slice(0, max).map((field) => ({ sign: FIELD_SIGNS[field.change], text: fieldText(field) }))
  const hidden = max === 0 ? 0 : fields.length - shown.length + omitted
  return [...shown, ...more(hidden, 'field')].map((line): PlanLine => ({ ...line, isField: true }))
}

const objectLines = (change: ObjectChange, maxFields: number): readonly PlanLine[] => [
  { sign: change.isRejected ? '!' : OBJECT_SIGNS[change.action], text: objectChangeText(change) },
  ...fieldLines(change.fields, maxFields, change.omittedFields),
]

export const byUrgency = (objects: readonly ObjectChange[]): readonly ObjectChange[] =>
  objects.toSorted((a, b) => urgencyOf(a) - urgencyOf(b))

const withoutFields = (change: ObjectChange, isDropped: (field: FieldChange) => boolean): ObjectChange => ({
  ...change,
  fields: change.fields.filter((field) => !isDropped(field)),
})

export const changesOnlyVersionLabels = ({ action, fields, isRejected }: ObjectChange): boolean =>
  action === 'update' && !isRejected && fields.length > 0 && fields.every(({ isVersionLabel }) => isVersionLabel)

/** A change that all changed objects have is shown only once if there are at least this many of them. */
const MIN_SHARING = 3

const fieldChangeKey = (field: FieldChange): string => `${field.change} ${fieldText(field)}`

/** The changes that every changed object has, such as a new common label. */
function commonFields(objects: readonly ObjectChange[]): readonly FieldChange[] {
  const changed = objects.filter(({ fields }) => fields.length > 0)
  if (changed.length < MIN_SHARING) return []
  const keys = changed.map(({ fields }) => new Set(fields.map(fieldChangeKey)))
  return changed[0]!.fields.filter((field) => keys.every((own) => own.has(fieldChangeKey(field))))
}

/**
 * The lines of the objects in a shortened plan. A change that all of them have is shown once. Objects in which only version labels change
 * are just counted, because a new version of a chart relabels every object.
 */
function foldedObjectLines(objects: readonly ObjectChange[], limits: PlanLimits): readonly PlanLine[] {
  const notable = objects
    .filter((one) => !changesOnlyVersionLabels(one))
    .map((one) => withoutFields(one, ({ isVersionLabel }) => isVersionLabel === true))
  const common = limits.fields > 0 ? commonFields(notable) : []
  const commonKeys = new Set(common.map(fieldChangeKey))
  const shown = byUrgency(notable).slice(0, limits.objects)
  const relabelled = objects.length - notable.length
  const summary = (isShown: boolean, text: string): readonly PlanLine[] => (isShown ? [{ sign: '~', text }] : [])
  return [
    ...shown
      .map((one) => withoutFields(one, (field) => commonKeys.has(fieldChangeKey(field))))
      .flatMap((one) => objectLines(one, limits.fields)),
    ...more(notable.length - shown.length, 'object'),
    ...summary(common.length > 0, 'In each of the changed objects above'),
    ...fieldLines(common, limits.fields),
    ...summary(relabelled > 0, `${counted(relabelled, 'object')} with new version labels only`),
  ]
}

function allObjectLines(objects: readonly ObjectChange[], limits: PlanLimits): readonly PlanLine[] {
  if (limits === WHOLE_PLAN) return byUrgency(objects).flatMap((one) => objectLines(one, ALL))
  return limits.objects === 0 ? [] : foldedObjectLines(objects, limits)
}

export function planLines(change: ChangeResult, limits: PlanLimits): readonly PlanLine[] {
  if (!change.plan) return []
  const { objects, restarts, requests, connections, permissions } = change.plan
  const { effects } = limits
  // Even the shortest plan shows the first connection that is needed and closes.
  const maxConnections = Math.max(effects, Number(connections.some(closesNeededConnection)))
  return [
    ...allObjectLines(objects, limits),
    ...listed(restarts, effects, 'restart', (one) => ({ sign: '', text: restartText(one) })),
    ...remark(effects > 0 ? requestsText(requests) : ''),
    ...listed(connections, maxConnections, 'connection', (one) => ({
      sign: one.change === 'opened' ? '+' : '-',
      text: connectionText(one),
    })),
    ...listed(mergedPermissions(permissions), effects, 'permission', (one) => ({
      sign: one.change === 'granted' ? '+' : '-',
      text: permissionText(one),
    })),
    ...remark(effects > 0 ? steadyText(change) : ''),
  ]
}
