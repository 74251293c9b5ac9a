/** Turns the recorded steps of one request into its passage through the gates, which are the API server's phases. */

import { isFailure, isStatus, type Status } from '#engine/api/status.ts'
import { CLUSTER_ROLES, grantFor, MASTERS } from '#engine/apiserver/rbac.ts'
import type { Request } from '#engine/apiserver/request.ts'
import { type ObservedStep, REQUEST_PHASES, type RequestPhase } from '#engine/apiserver/request-observer.ts'
import { attributesOf } from '#engine/apiserver/stages/authorization-filter.ts'
import { policyOf } from '#engine/cluster/rbac-policy.ts'
import type { World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { type Change, changesBetween } from './changes.ts'
import type { Card } from './consulted.ts'
import type { HandledRequest, RefusedRequest } from './trace.ts'

export type Verdict = 'passed' | 'changed' | 'warned' | 'rejected' | 'skipped' | 'unreached'

export type Finding =
  | { readonly type: 'user'; readonly name: string }
  | { readonly type: 'group'; readonly name: string }
  | { readonly type: 'grant'; readonly binding: string; readonly role: string }
  | { readonly type: 'changes'; readonly plugin: string; readonly changes: readonly Change[] }
  | { readonly type: 'warning'; readonly message: string }

export interface Gate {
  readonly phase: RequestPhase
  /** Set if the gate is one admission plugin instead of a whole phase. */
  readonly plugin?: string
  readonly verdict: Verdict
  readonly findings: readonly Finding[]
  /** The objects that it consults. Set only for the gates of the option `gates`. */
  readonly cards?: readonly Card[]
}

export interface Passage {
  /** Such as `create pods`. */
  readonly action: string
  /** Empty if the sender was not accepted. */
  readonly user: string
  readonly gates: readonly Gate[]
  readonly code: number
  /** The reason and the message of a rejection. */
  readonly reason: string
  readonly message: string
  /** The admission plugin that rejected the request. */
  readonly plugin: string
  readonly effect: 'read' | 'written' | 'dryRun' | 'unchanged' | 'none'
}

export const isRead = ({ verb }: Request): boolean => ['get', 'list', 'watch'].includes(verb)

/** `deployments`, or `pods/log`. */
export const resourceOf = ({ resource, subresource }: Request): string =>
  [resource.split('.')[0], subresource].filter(Boolean).join('/')

export const actionOf = (request: Request): string => `${request.verb} ${resourceOf(request)}`

const rejectionOf = ({ after }: ObservedStep): Status | undefined => (isStatus(after) ? after : after.rejection)

const orderOf = (phase: RequestPhase): number => REQUEST_PHASES.indexOf(phase)

/** Apart from the named phases, a request fails on the stored object, on its body, or on the result of admission. */
function rejectingPhase(steps: readonly ObservedStep[], step: ObservedStep): RequestPhase {
  if (step.phase) return step.phase
  const hasPassed = (phase: RequestPhase): boolean => steps.some((one) => one.phase === phase)
  if (!hasPassed('authorization')) return 'authorization'
  if ([404, 409].includes(rejectionOf(step)!.code ?? 0) || hasPassed('validating')) return 'storage'
  return hasPassed('mutating') ? 'validation' : 'decoding'
}

function grantOf(world: World, { before }: ObservedStep): readonly Finding[] {
  if (before.request.user.groups.includes(MASTERS)) return [{ type: 'group', name: MASTERS }]
  // The request itself may have made the API server create its default roles, which `world` does not know yet.
  const hasPolicy = getObject(before.store, CLUSTER_ROLES, 'cluster-admin') !== undefined
  const policy = hasPolicy ? before.store : policyOf({ ...world, server: { ...world.server, store: before.store } })
  const { kind, metadata, roleRef } = grantFor(policy, attributesOf(before))?.binding ?? {}
  return metadata && roleRef
    ? [{ type: 'grant', binding: `${kind} ${metadata.name}`, role: `${roleRef.kind} ${roleRef.name}` }]
    : []
}

export function findingsOf(world: World, step: ObservedStep): readonly Finding[] {
  const { phase, plugin, before, after } = step
  if (isStatus(after) || after.rejection) return []
  if (phase === 'authorization') return grantOf(world, step)
  const warnings = after.warnings
    .slice(before.warnings.length)
    .map((message): Finding => ({ type: 'warning', message }))
  const changes = phase === 'mutating' && plugin ? changesBetween(before.object, after.object) : []
  return plugin && changes.length > 0 ? [{ type: 'changes', plugin, changes }, ...warnings] : warnings
}

/** A stage repeats the warnings of the plugins within it. */
const distinct = (findings: readonly Finding[]): readonly Finding[] => [
  ...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values(),
]

export function verdictOf(findings: readonly Finding[]): Verdict {
  if (findings.some(({ type }) => type === 'warning')) return 'warned'
  return findings.some(({ type }) => type === 'changes') ? 'changed' : 'passed'
}

/** Decoding is drawn only when it fails. */
const phasesUpTo = (stop: RequestPhase | undefined): readonly RequestPhase[] =>
  REQUEST_PHASES.filter((phase) => phase !== 'decoding' || stop === phase)

/** A write may store nothing: an access review is only answered, and an update may leave the object as it is. */
function effectOf({ request, steps, response }: HandledRequest): Passage['effect'] {
  if (isFailure(response.body)) return 'none'
  if (isRead(request)) return request.subresource ? 'none' : 'read'
  if (request.options?.dryRun) return 'dryRun'
  const { after } = steps.at(-1)!
  return !isStatus(after) && after.store.revision > steps[0]!.before.store.revision ? 'written' : 'unchanged'
}

function gatesOf(world: World, handled: HandledRequest, stop: RequestPhase | undefined): readonly Gate[] {
  const { request, steps } = handled
  const reachesStorage = ['read', 'written', 'dryRun'].includes(effectOf(handled))
  return phasesUpTo(stop).flatMap((phase): readonly Gate[] => {
    if (phase === 'authentication')
      return [{ phase, verdict: 'passed', findings: [{ type: 'user', name: request.user.name }] }]
    const own = steps.filter((step) => step.phase === phase)
    const findings = distinct(own.flatMap((step) => findingsOf(world, step)))
    if (phase === stop) return [{ phase, verdict: 'rejected', findings }]
    if (stop && orderOf(phase) > orderOf(stop)) return [{ phase, verdict: 'unreached', findings: [] }]
    if (own.length > 0 || (phase === 'storage' && reachesStorage))
      return [{ phase, verdict: verdictOf(findings), findings }]
    // Deletes and subresources have pipelines of their own, whose other phases are not reported.
    return isRead(request) && !request.subresource ? [{ phase, verdict: 'skipped', findings }] : []
  })
}

export function passageOf(world: World, handled: HandledRequest): Passage {
  const { request, steps, response } = handled
  const rejecting = steps.find(rejectionOf)
  const status = rejecting && rejectionOf(rejecting)
  return {
    action: actionOf(request),
    user: request.user.name,
    gates: gatesOf(world, handled, rejecting && rejectingPhase(steps, rejecting)),
    code: response.code,
    reason: status?.reason ?? '',
    message: status?.message ?? '',
    plugin: rejecting?.plugin ?? '',
    effect: effectOf(handled),
  }
}

export function refusedPassage({ http, phase: stop, status }: RefusedRequest): Passage {
  const verdictAt = (phase: RequestPhase): Verdict => {
    if (phase === stop) return 'rejected'
    return orderOf(phase) < orderOf(stop) ? 'passed' : 'unreached'
  }
  return {
    action: `${http.method} ${http.path.split('?')[0]}`,
    user: '',
    gates: phasesUpTo(stop).map((phase) => ({ phase, verdict: verdictAt(phase), findings: [] })),
    code: status.code ?? 500,
    reason: status.reason ?? '',
    message: status.message ?? '',
    plugin: '',
    effect: 'none',
  }
}
