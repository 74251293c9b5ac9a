/**
 * Builds the phrases that describe a plan, which lists what a change would do when compared with `--base`. Each report format escapes them.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { quantityText } from '../../../std/quantity.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type {
  ChangePlan,
  ChangeResult,
  ConnectionChange,
  FieldChange,
  ObjectChange,
  PermissionChange,
  Requests,
  Restart,
} from '../../model/results/change-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { closesNeededConnection } from '../plan/connection-order.ts'
import { countActions } from '../results/counts.ts'
import { importanceRank } from '../results/importance.ts'
import { nameInEnvironment, roundedTime } from './wording.ts'

export type ChangedApplication = ApplicationResult & { readonly change: ChangeResult }

/** What a reviewer must not miss: a rejected or deleted object, or a connection that is needed and closes. */
function isHazardous({ plan }: ChangeResult): boolean {
  const isLost = ({ action, isRejected, isSkipped }: ObjectChange): boolean =>
    isRejected === true || (!isSkipped && (action === 'delete' || action === 'replace'))
  return plan !== undefined && (plan.objects.some(isLost) || plan.connections.some(closesNeededConnection))
}

const changesNothing = ({ plan, isIncomplete }: ChangeResult): boolean =>
  !isIncomplete && !plan?.objects.length && !plan?.connections.length && !plan?.restarts.length

/** The applications that `--base` found to be added, changed or removed, with the most important first. */
export const changedApplications = ({ applications }: Report): readonly ChangedApplication[] =>
  applications
    .filter((one): one is ChangedApplication => one.change !== undefined && one.change.status !== 'unchanged')
    .sort(
      (one, other) =>
        Number(changesNothing(one.change)) - Number(changesNothing(other.change)) ||
        importanceRank(one) - importanceRank(other) ||
        Number(isHazardous(other.change)) - Number(isHazardous(one.change)),
    )

export type PlannedApplication = ChangedApplication & { readonly change: { readonly plan: ChangePlan } }

export const plannedApplications = (report: Report): readonly PlannedApplication[] =>
  changedApplications(report).filter((one): one is PlannedApplication => one.change.plan !== undefined)

/** Applications that did not change were not examined, so reports only count them, unless they have a finding that counts. */
export const withoutUnchanged = (report: Report): Report => ({
  ...report,
  applications: report.applications.filter(
    ({ change, findings }) => change?.status !== 'unchanged' || findings.some((one) => levelOf(one) !== 'note'),
  ),
})

const SHORT_COMMIT = 8

/** The groups in which the summary counts applications, in its order and its words. */
const SUMMARY_GROUPS = [
  'changed',
  'added',
  'removed',
  'with unknown changes',
  'with no object changes',
  'unchanged',
] as const

/**
 * The group in which an application is counted. The status `changed` is split, because an application may have it although no object
 * differs, as when only the way in which it is deployed has changed.
 */
function summaryGroupOf(change: ChangeResult): (typeof SUMMARY_GROUPS)[number] {
  if (change.status !== 'changed') return change.status
  const changesObjects = change.plan !== undefined && change.plan.objects.length > 0
  if (changesObjects) return 'changed'
  if (change.isIncomplete) return 'with unknown changes'
  return change.plan ? 'with no object changes' : 'changed'
}

const baseNameText = (name: string): string => (name === '-' ? 'standard input' : name)

/** Says what the Checks have not tested, where flags such as `--audit` and `--base` may suggest that they have. Empty otherwise. */
export function checkScopeText({ base, checks, liveSources, audited }: Report): string {
  if (audited) return `Audited ${audited} at one moment. Nothing was simulated, so steps and faults were not run.`
  if (!base || checks.length === 0) return ''
  const limit = liveSources
    ? `use the objects of ${liveSources.map(baseNameText).join(' or ')}`
    : `test the upgrade from ${base.name}`
  return `A Check starts from a new simulated cluster, and does not ${limit}.`
}

/** `Compared with origin/main (1a2b3c4d): 1 application changed, 99 unchanged.` Empty without a base. */
function comparisonText({ base, applications, checks, notRendered }: Report): string {
  if (!base) return ''
  // An old revision decides which Checks run, but live objects are compared only with applications.
  const isLive = base.type === 'cluster' || base.type === 'dump'
  if (isLive && checks.length > 0 && applications.length === 0) return ''
  const byGroup = groupBy(
    applications.flatMap(({ change }) => change ?? []),
    summaryGroupOf,
  )
  const counts = SUMMARY_GROUPS.filter((group) => byGroup.has(group)).map((group, index) => {
    const count = byGroup.get(group)!.length
    const subject = index === 0 ? counted(count, 'application') : count
    return `${subject} ${group}`
  })
  const commit = base.commit?.slice(0, SHORT_COMMIT)
  const given = baseNameText(base.name)
  const name = commit && !given.startsWith(commit) ? `${given} (${commit})` : given
  const partial = notRendered
    ? ` Old findings of ${counted(notRendered, 'application')} are not listed; --render-all lists them.`
    : ''
  return counts.length > 0 ? `Compared with ${name}: ${counts.join(', ')}.${partial}` : `Compared with ${name}.`
}

/** Warns that the real cluster has problems, or that its health is unknown. The simulation starts from working objects either way. */
function liveHealthText({ liveHealth }: Report): string {
  if (!liveHealth) return ''
  if (liveHealth === 'ignored') return 'A snapshot has no status, so the health of the live objects is ignored.'
  const { problems, unread } = liveHealth
  return [
    problems > 0 && `The live objects have ${counted(problems, 'problem')} now, which the simulation may not show.`,
    unread.length > 0 &&
      `The health of the live objects is not fully known, because kubefold could not read ${unread.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ')
}

export const baseText = (report: Report): string =>
  [comparisonText(report), liveHealthText(report), checkScopeText(report)].filter(Boolean).join(' ')

const ACTIONS: Readonly<Record<ObjectChange['action'], string>> = {
  create: 'to create',
  update: 'to change',
  replace: 'to replace',
  delete: 'to delete',
  leave: 'left behind',
}

/** `1 to create, 2 to change` */
export function planCounts({ plan, isIncomplete }: ChangeResult): string {
  const byAction = countActions(plan)
  const counts = Object.entries(ACTIONS).flatMap(([action, words]) => {
    const count = byAction[action as ObjectChange['action']]
    return count > 0 ? [`${count} ${words}`] : []
  })
  const unknown = isIncomplete ? ['unknown for the objects that could not be rendered or read'] : []
  return [...counts, ...unknown].join(', ') || 'no object changes'
}

/** `web in staging (Helm)` */
export function planTitle({ name, environment, change }: ChangedApplication): string {
  const shownName = name === '.' ? 'this folder' : name
  return `${nameInEnvironment(shownName, environment)} (${change.tool})`
}

function objectStateText({ action, isSkipped }: ObjectChange): string {
  if (action === 'replace') return 'deleted and created again'
  if (action === 'leave') return 'left behind'
  return isSkipped ? 'skipped' : ''
}

/** `Secret default/db (deleted and created again, because …)` */
export function objectChangeText(change: ObjectChange): string {
  const { object, isRejected, hook, reason } = change
  const state = [objectStateText(change), reason].filter(Boolean).join(', because ')
  const notes = [hook && `${hook} hook`, isRejected && 'rejected', state].filter(Boolean)
  return notes.length > 0 ? `${object} (${notes.join('; ')})` : object
}

/** `spec.replicas: 2 → 3` */
export function fieldText({ path, before, after, change, isSecret, isChartValue }: FieldChange): string {
  if (isChartValue) return `${path}: (${change})`
  if (isSecret) return `${path}: (secret value)`
  return `${path}: ${[before, after].filter((value) => value !== undefined).join(' → ')}`
}

export const restartText = ({ workload, pods, reason }: Restart): string =>
  `Restarts ${counted(pods, 'Pod')} of ${workload}, because ${reason}`

const cpuText = (milliCpu: number): string => quantityText({ amount: milliCpu, exponent: -3, format: 'DecimalSI' })

/** Uses a binary suffix such as `Mi` for a multiple of 1024, unless it is also a whole number of megabytes. */
const bytesText = (bytes: number): string =>
  quantityText({ amount: bytes, exponent: 0, format: bytes % 1024 === 0 && bytes % 1e6 ? 'BinarySI' : 'DecimalSI' })

const RESOURCES: readonly (readonly [keyof Requests, string, (amount: number) => string])[] = [
  ['milliCpu', 'CPU', cpuText],
  ['memoryBytes', 'memory', bytesText],
  ['storageBytes', 'storage', bytesText],
]

/** `Requests: CPU 200m → 300m (+100m)`. Empty if nothing changes. */
export function requestsText({ before, after }: ChangePlan['requests']): string {
  const parts = RESOURCES.filter(([key]) => before[key] !== after[key]).map(([key, name, text]) => {
    const difference = `${after[key] > before[key] ? '+' : '-'}${text(Math.abs(after[key] - before[key]))}`
    return `${name} ${text(before[key])} → ${text(after[key])} (${difference})`
  })
  return parts.length > 0 ? `Requests: ${parts.join(', ')}` : ''
}

export function connectionText({ change, from, to, ports, cause, usedBy }: ConnectionChange): string {
  const verb = change === 'opened' ? 'Opens' : 'Closes'
  const onPorts = ports.length > 0 ? ` on ${ports.join(', ')}` : ''
  const reason = cause ? ` (${cause})` : ''
  const user = usedBy ? `, which ${usedBy} uses` : ''
  return `${verb} ${from} → ${to}${onPorts}${reason}${user}`
}

/** Permissions that differ only in their resource share a line. */
export const mergedPermissions = (permissions: readonly PermissionChange[]): readonly PermissionChange[] =>
  [
    ...groupBy(permissions, ({ change, subject, verbs, namespace }) =>
      JSON.stringify([change, subject, verbs.toSorted(), namespace]),
    ).values(),
  ].map((same) => ({ ...same[0]!, resource: same.map(({ resource }) => resource).join(', ') }))

export function permissionText({ change, subject, verbs, resource, namespace }: PermissionChange): string {
  const scope = namespace === undefined ? 'in the whole cluster' : `in namespace ${namespace}`
  return `${change === 'granted' ? 'Grants' : 'Removes from'} ${subject}: ${verbs.join(', ')} on ${resource} ${scope}`
}

/** Empty if the cluster did not become steady, or had nothing to wait for. */
export const steadyText = ({ duration, plan }: ChangeResult): string =>
  duration === undefined || !plan?.restarts.length ? '' : `Steady again after ${roundedTime(duration)} (simulated)`
