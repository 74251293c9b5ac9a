/**
 * The Eviction API. It deletes a Pod only if its PodDisruptionBudget allows it, and otherwise returns 429.
 *
 * Upstream: pkg/registry/core/pod/storage/eviction.go
 */

import type { Draft } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import type { Pod, PodDisruptionBudget } from '../../api/types.generated.ts'
import { listObjects, put } from '../../etcd/store.ts'
import { isPodReady, isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { withAllowance } from '../../kinds/policy/poddisruptionbudget/allowance.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { type Exchange, isDryRun, type Stage } from '../exchange.ts'
import { deleteOptions } from '../http/options.ts'
import { asStored } from '../in-few-words.ts'
import { indexRules } from '../indexes.ts'
import { badRequest } from '../refusals.ts'
import { resourceNamed } from '../resources.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { admit } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import { checkPreconditions, remove } from '../stages/delete.ts'
import { find } from '../stages/find.ts'
import { understand } from '../stages/understand.ts'
import { withOwnersSpelledOut } from '../versions.ts'
import type { Door } from './door.ts'
import { guardDoor } from './guard-door.ts'
import { bodyOf, expecting, readAs } from './read-body.ts'

const BUDGETS = 'poddisruptionbudgets.policy'

interface Eviction {
  readonly metadata?: { readonly name?: string }
  readonly deleteOptions?: Draft
}

/** Evicting a pending, terminal or terminating Pod is not a disruption. */
const isIdle = ({ metadata, status }: Pod): boolean =>
  isTerminalPhase(status?.phase) || status?.phase === 'Pending' || metadata.deletionTimestamp !== undefined

const budgetsFor = ({ store, request }: Exchange, pod: Pod): readonly PodDisruptionBudget[] =>
  (listObjects(store, BUDGETS, request.namespace) as readonly PodDisruptionBudget[]).filter(({ spec }) =>
    matchesSelector(spec.selector, pod.metadata.labels),
  )

const tooMany = (cause: string): Status =>
  failure(429, 'TooManyRequests', "Cannot evict pod as it would violate the pod's disruption budget.", {
    causes: [{ reason: 'DisruptionBudget', message: cause }],
  })

const needs = ({ metadata, status }: PodDisruptionBudget): string =>
  `The disruption budget ${metadata.name} needs ${status?.desiredHealthy ?? 0} healthy pods and has ${status?.currentHealthy ?? 0} currently`

const notYet = ({ metadata }: PodDisruptionBudget): Status =>
  failure(429, 'TooManyRequests', "Cannot evict pod as it would violate the pod's disruption budget.", {
    causes: [
      {
        reason: 'DisruptionBudget',
        message: `The disruption budget ${metadata.name} is still being processed by the server.`,
      },
    ],
    retryAfterSeconds: 10,
  })

function refusalBy(budget: PodDisruptionBudget, pod: Pod): Status | undefined {
  const { status, spec, metadata } = budget
  if (!isPodReady(pod) && spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return undefined
  if ((status?.observedGeneration ?? 0) < (metadata.generation ?? 0)) return notYet(budget)
  if (
    !isPodReady(pod) &&
    (status?.currentHealthy ?? 0) >= (status?.desiredHealthy ?? 0) &&
    (status?.desiredHealthy ?? 0) > 0
  )
    return undefined
  return (status?.disruptionsAllowed ?? 0) > 0 ? undefined : tooMany(needs(budget))
}

/** Decrements disruptionsAllowed and records the Pod in disruptedPods until the controller recalculates. */
function spent(budget: PodDisruptionBudget, pod: Pod, now: Millis): PodDisruptionBudget {
  const { status } = budget
  const disruptedPods = { ...status?.disruptedPods, [pod.metadata.name]: timestamp(now) }
  const left = { ...status, disruptionsAllowed: (status?.disruptionsAllowed ?? 0) - 1, disruptedPods }
  return { ...budget, status: withAllowance(budget, left, now) }
}

const counts = (budget: PodDisruptionBudget, pod: Pod): boolean =>
  isPodReady(pod) || budget.spec.unhealthyPodEvictionPolicy !== 'AlwaysAllow'

function charged(exchange: Exchange, budget: PodDisruptionBudget, pod: Pod, now: Millis): Exchange {
  if (isDryRun(exchange) || !counts(budget, pod)) return exchange
  const key = `${budget.metadata.namespace}/${budget.metadata.name}`
  const served = resourceNamed(BUDGETS)!.stored
  const [store] = put(exchange.store, indexRules, BUDGETS, key, spent(withOwnersSpelledOut(served, budget), pod, now))
  return { ...exchange, store }
}

const checkBudgets: Stage = (exchange, _server, at) => {
  const pod = exchange.old as Pod
  if (isIdle(pod)) return exchange
  const budgets = budgetsFor(exchange, pod)
  if (budgets.length > 1) return severalBudgets()
  const [budget] = budgets
  if (!budget) return exchange
  return refusalBy(budget, pod) ?? charged(exchange, budget, pod, at.now)
}

const severalBudgets = (): Status =>
  failure(500, '', 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.')

const checkName: Stage = (exchange) => {
  const asked = exchange.request.name ?? ''
  const name = bodyOf<Eviction>(exchange).metadata?.name || asked
  return name === asked ? exchange : badRequest('name in URL does not match name in Eviction object')
}

const DONE: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }

/** Adds the DisruptionTarget condition before the Pod is deleted. */
function withReason(exchange: Exchange, now: Millis): Exchange {
  const pod = exchange.old as Pod
  if (isDryRun(exchange) || pod.metadata.deletionTimestamp !== undefined) return exchange
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: timestamp(now),
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  }
  const others = pod.status?.conditions?.filter(({ type }) => type !== condition.type) ?? []
  const told = {
    ...withOwnersSpelledOut(exchange.served, pod),
    status: { ...pod.status, conditions: [...others, condition] },
  }
  const [store, old] = put(exchange.store, indexRules, 'pods', exchange.key!, asStored(exchange, told))
  return { ...exchange, store, old }
}

const readOptions: Stage = (exchange) => {
  const { deleteOptions: said } = bodyOf<Eviction>(exchange)
  if (!said) return exchange
  const read = deleteOptions(new Map(), said)
  if ('refused' in read) return read.refused
  const { request } = exchange
  return { ...exchange, request: { ...request, options: { ...request.options, ...read.options } } }
}

function evict(exchange: Exchange, server: ApiServer, at: AtServer): Exchange | Status {
  const checked = checkPreconditions(exchange, server, at)
  if (isStatus(checked)) return checked
  const removed = remove(withReason(checked, at.now), server, at)
  return isStatus(removed) ? removed : { ...removed, response: { code: 201, body: DONE } }
}

export const eviction: Door = {
  resources: ['pods'],
  subresource: 'eviction',
  plans: {
    create: [
      authorize,
      understand,
      readAs({ ...expecting('policy', 'v1', 'Eviction'), formerly: 'policy/v1beta1' }),
      guardDoor,
      checkName,
      readOptions,
      admit,
      find,
      checkBudgets,
      evict,
    ],
  },
}
