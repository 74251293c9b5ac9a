/** A plan as the lines of a diff, which the text and Markdown reports print. They are not yet escaped. */
import type { ChangeResult, FieldChange, ObjectChange } from '../../../engine/check/changes/result.ts'
import {
  connectionText,
  durationText,
  fieldText,
  objectChangeText,
  permissionText,
  requestsText,
  restartText,
} from './plan-wording.ts'
import { counted } from './wording.ts'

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
  { applications: 20, objects: 0, fields: 0, effects: 0 },
]

const OBJECT_SIGNS = { create: '+', update: '~', replace: '!', delete: '-', leave: '!' } as const

const FIELD_SIGNS = { added: '+', removed: '-', changed: '~' } as const

/** If a list is cut, what is hardest to undo stays. */
const URGENCY: readonly ObjectChange['action'][] = ['delete', 'replace', 'leave', 'create', 'update']

const urgencyOf = ({ action, isRejected }: ObjectChange): number => (isRejected ? -1 : URGENCY.indexOf(action))

const remark = (text: string): readonly PlanLine[] => (text ? [{ sign: '', text }] : [])

const more = (count: number, noun: string): readonly PlanLine[] =>
  remark(count > 0 ? `… and ${counted(count, `more ${noun}`)}` : '')

function listed<Item>(items: readonly Item[], max: number, noun: string, line: (item: Item) => PlanLine): PlanLine[] {
  return max === 0 ? [] : [...items.slice(0, max).map(line), ...more(items.length - max, noun)]
}

function objectLines(change: ObjectChange, fields: readonly FieldChange[], max: number): readonly PlanLine[] {
  const shown = fields.slice(0, max).map((field) => ({ sign: FIELD_SIGNS[field.change], text: fieldText(field) }))
  const hidden = max === 0 ? 0 : fields.length - shown.length + (change.omittedFields ?? 0)
  return [
    { sign: change.isRejected ? '!' : OBJECT_SIGNS[change.action], text: objectChangeText(change) },
    ...[...shown, ...more(hidden, 'field')].map((line): PlanLine => ({ ...line, isField: true })),
  ]
}

export const changesOnlyVersionLabels = ({ action, fields, isRejected }: ObjectChange): boolean =>
  action === 'update' && !isRejected && fields.length > 0 && fields.every(({ isVersionLabel }) => isVersionLabel)

/** A new chart version relabels every object, so only the whole plan lists those labels. */
function allObjectLines(objects: readonly ObjectChange[], limits: PlanLimits): readonly PlanLine[] {
  if (limits.objects === 0) return []
  const isWhole = limits === WHOLE_PLAN
  const notable = objects.filter((one) => isWhole || !changesOnlyVersionLabels(one))
  const relabelled = objects.length - notable.length
  const shown = notable.toSorted((a, b) => urgencyOf(a) - urgencyOf(b)).slice(0, limits.objects)
  const fieldsOf = ({ fields }: ObjectChange): readonly FieldChange[] =>
    isWhole || fields.every((one) => one.isVersionLabel) ? fields : fields.filter((one) => !one.isVersionLabel)
  return [
    ...shown.flatMap((one) => objectLines(one, fieldsOf(one), limits.fields)),
    ...more(notable.length - shown.length, 'object'),
    ...(relabelled > 0
      ? [{ sign: '~', text: `${counted(relabelled, 'object')} with new version labels only` } as const]
      : []),
  ]
}

export function planLines(change: ChangeResult, limits: PlanLimits): readonly PlanLine[] {
  if (!change.plan) return []
  const { objects, restarts, requests, connections, permissions } = change.plan
  const { effects } = limits
  return [
    ...allObjectLines(objects, limits),
    ...listed(restarts, effects, 'restart', (one) => ({ sign: '', text: restartText(one) })),
    ...remark(effects > 0 ? requestsText(requests) : ''),
    ...listed(connections, effects, 'connection', (one) => ({
      sign: one.change === 'opened' ? '+' : '-',
      text: connectionText(one),
    })),
    ...listed(permissions, effects, 'permission', (one) => ({
      sign: one.change === 'granted' ? '+' : '-',
      text: permissionText(one),
    })),
    ...remark(effects > 0 ? durationText(change) : ''),
  ]
}
