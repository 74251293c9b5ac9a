/**
 * Dynamic admission control. Mutating policies run first, then mutating webhooks, then reinvocation if the object
 * changed. Validating policies and webhooks run last.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/{reinvocation.go,plugin/policy,plugin/webhook}
 */
import { isStatus, type Status } from '../../../api/status.ts'
import type { RequestContext } from '../../request-context.ts'
import type { ServerContext } from '../../server.ts'
import { admissionAttributesOf, operationOf } from './attributes.ts'
import { runMutatingPolicy } from './mutating.ts'
import { boundPolicies } from './policy-bindings.ts'
import { runValidatingPolicies } from './validating.ts'
import { runWebhook, webhooksIn } from './webhooks.ts'

export { withConversionWebhook } from './conversion-webhook.ts'

/** A mutating policy or webhook. */
interface Mutator {
  /** When to reinvoke: after any mutation ('always'), or only after a later mutator's ('behind'). */
  readonly reinvocation: 'always' | 'behind' | undefined
  readonly change: (ctx: RequestContext) => RequestContext | Status
}

function mutatorsFor(ctx: RequestContext, at: ServerContext): readonly Mutator[] {
  const policies = boundPolicies(admissionAttributesOf(ctx), 'mutating').map((bound) => ({
    reinvocation: bound.policy.spec.reinvocationPolicy === 'IfNeeded' ? ('always' as const) : undefined,
    change: (input: RequestContext) => runMutatingPolicy(input, bound),
  }))
  const webhooks = webhooksIn(ctx.store, 'mutating').map((webhook) => ({
    reinvocation: webhook.reinvocationPolicy === 'IfNeeded' ? ('behind' as const) : undefined,
    change: (input: RequestContext) => runWebhook(input, webhook, true, at),
  }))
  return [...policies, ...webhooks]
}

interface PassResult {
  readonly exchange: RequestContext
  /** The object after each mutator. */
  readonly left: readonly unknown[]
}

function runPass(initial: RequestContext, mutators: readonly Mutator[]): PassResult | Status {
  const left: unknown[] = []
  let ctx = initial
  for (const { change: runMutatingAdmission } of mutators) {
    const next = runMutatingAdmission(ctx)
    if (isStatus(next)) return next
    ctx = next
    left.push(ctx.object)
    if (ctx.refused) return { exchange: ctx, left }
  }
  return { exchange: ctx, left }
}

/** The mutating phase; Scale objects are not mutated. `fillIn` reinvokes the built-in mutating plugins. */
export function runMutatingAdmission(
  ctx: RequestContext,
  fillIn: (ctx: RequestContext) => RequestContext | Status,
  at: ServerContext,
) {
  if (skipsMutation(ctx)) return runValidatingAdmission(ctx, at)
  const mutators = ctx.request.subresource === 'scale' ? [] : mutatorsFor(ctx, at)
  const first = runPass(ctx, mutators)
  if (isStatus(first) || first.exchange.refused) return isStatus(first) ? first : first.exchange
  if (first.exchange.object === ctx.object) return first.exchange
  const filled = fillIn(first.exchange)
  if (isStatus(filled)) return filled
  const reinvoked = mutators.filter(
    ({ reinvocation }, index) =>
      reinvocation === 'always' || (reinvocation === 'behind' && first.left[index] !== filled.object),
  )
  const second = runPass(filled, reinvoked)
  return isStatus(second) ? second : second.exchange
}

/** The validating phase. */
export function runValidatingAdmission(ctx: RequestContext, at: ServerContext): RequestContext | Status {
  const validated = runValidatingPolicies(ctx, admissionAttributesOf(ctx))
  if (isStatus(validated)) return validated
  let current = validated
  for (const webhook of webhooksIn(ctx.store, 'validating')) {
    if (current.refused) return current
    const next = runWebhook(current, webhook, false, at)
    if (isStatus(next)) return next
    current = next
  }
  return current
}

/** Requests without an object to store (deletes, connects, reviews, bindings) are only validated. */
function skipsMutation(ctx: RequestContext): boolean {
  const operation = operationOf(ctx)
  return operation === 'DELETE' || operation === 'CONNECT' || !ctx.object
}
