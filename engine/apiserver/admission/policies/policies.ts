/**
 * Dynamic admission control. Mutating policies run first, then mutating webhooks, then reinvocation if the object
 * changed. Validating policies and webhooks run last.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/{reinvocation.go,plugin/policy,plugin/webhook}
 */
import { isStatus, type Status } from '../../../api/status.ts'
import type { Exchange } from '../../exchange.ts'
import type { AtServer } from '../../server.ts'
import { boundPolicies } from './bound.ts'
import { changedByPolicy } from './mutating.ts'
import { operationOf, toldOf } from './told.ts'
import { heldAgainstPolicies } from './validating.ts'
import { askedWebhook, webhooksIn } from './webhooks.ts'

export { converting } from './conversion.ts'

/** A mutating policy or webhook. */
interface Changer {
  /** When to reinvoke: after any mutation ('always'), or only after a later mutator's ('behind'). */
  readonly isAskedAgain: 'always' | 'behind' | undefined
  readonly change: (exchange: Exchange) => Exchange | Status
}

function changersFor(exchange: Exchange, at: AtServer): readonly Changer[] {
  const policies = boundPolicies(toldOf(exchange), 'mutating').map((bound) => ({
    isAskedAgain: bound.policy.spec.reinvocationPolicy === 'IfNeeded' ? ('always' as const) : undefined,
    change: (given: Exchange) => changedByPolicy(given, bound),
  }))
  const webhooks = webhooksIn(exchange.store, 'mutating').map((webhook) => ({
    isAskedAgain: webhook.reinvocationPolicy === 'IfNeeded' ? ('behind' as const) : undefined,
    change: (given: Exchange) => askedWebhook(given, webhook, true, at),
  }))
  return [...policies, ...webhooks]
}

interface Round {
  readonly exchange: Exchange
  /** The object after each mutator. */
  readonly left: readonly unknown[]
}

function round(begun: Exchange, changers: readonly Changer[]): Round | Status {
  const left: unknown[] = []
  let exchange = begun
  for (const { change } of changers) {
    const next = change(exchange)
    if (isStatus(next)) return next
    exchange = next
    left.push(exchange.object)
    if (exchange.refused) return { exchange, left }
  }
  return { exchange, left }
}

/** The mutating phase; Scale objects are not mutated. `fillIn` reinvokes the built-in mutating plugins. */
export function change(exchange: Exchange, fillIn: (exchange: Exchange) => Exchange | Status, at: AtServer) {
  if (hasOneRound(exchange)) return look(exchange, at)
  const changers = exchange.request.subresource === 'scale' ? [] : changersFor(exchange, at)
  const first = round(exchange, changers)
  if (isStatus(first) || first.exchange.refused) return isStatus(first) ? first : first.exchange
  if (first.exchange.object === exchange.object) return first.exchange
  const filled = fillIn(first.exchange)
  if (isStatus(filled)) return filled
  const again = changers.filter(
    ({ isAskedAgain }, index) =>
      isAskedAgain === 'always' || (isAskedAgain === 'behind' && first.left[index] !== filled.object),
  )
  const second = round(filled, again)
  return isStatus(second) ? second : second.exchange
}

/** The validating phase. */
export function look(exchange: Exchange, at: AtServer): Exchange | Status {
  const held = heldAgainstPolicies(exchange, toldOf(exchange))
  if (isStatus(held)) return held
  let current = held
  for (const webhook of webhooksIn(exchange.store, 'validating')) {
    if (current.refused) return current
    const next = askedWebhook(current, webhook, false, at)
    if (isStatus(next)) return next
    current = next
  }
  return current
}

/** Requests without an object to store (deletes, connects, reviews, bindings) are only validated. */
function hasOneRound(exchange: Exchange): boolean {
  const operation = operationOf(exchange)
  return operation === 'DELETE' || operation === 'CONNECT' || !exchange.object
}
