/**
 * Validates metadata with the generic rules and the rest with the kind's rules. All errors are reported together.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/{create,update}.go (BeforeCreate, BeforeUpdate)
 */

import type { MetadataRules } from '../../api/meta-validation.ts'
import { metadataProblems } from '../../api/meta-validation.ts'
import { pathSegment } from '../../api/path-segment.ts'
import type { Problem } from '../../api/problem.ts'
import { isStatus } from '../../api/status.ts'
import { dnsSubdomain } from '../../api/validate/formats.ts'
import { refuseEscalation } from '../escalation.ts'
import { type Exchange, objectOf, type Stage, warned } from '../exchange.ts'
import { kindContext } from '../kind-context.ts'
import { invalid } from '../refusals.ts'
import type { Resource } from '../resources.ts'
import { lookAsSent } from './as-sent.ts'
import { updateProblems } from './metadata-looks.ts'

function metadataRules(resource: Resource): MetadataRules {
  const { metadataLast, nameFormat, plainFinalizers } = resource.strategy
  return {
    namespaced: resource.namespaced,
    name: metadataLast ? pathSegment : (nameFormat ?? dnsSubdomain),
    plainFinalizers: metadataLast ?? plainFinalizers ?? false,
  }
}

const NONE: readonly Problem[] = []

const refusing = (exchange: Exchange, problems: readonly Problem[]): ReturnType<Stage> =>
  problems.length > 0
    ? invalid(exchange.resource.refusedAs, objectOf(exchange).metadata.name ?? '', problems)
    : exchange

/** Subresource writes produce no warnings. */
function withWarnings(exchange: Exchange): Exchange {
  if (exchange.request.subresource) return exchange
  const warnings = exchange.resource.strategy.warnings?.(exchange.object as never, exchange.old as never)
  return warnings ? warned(exchange, warnings) : exchange
}

function looked(exchange: Exchange, problems: readonly Problem[]): ReturnType<Stage> {
  const result = refusing(exchange, problems)
  return result === exchange ? withWarnings(exchange) : result
}

/** The RBAC escalation check runs before validation. */
const permitted =
  (validate: Stage): Stage =>
  (exchange, server, at) => {
    const result = refuseEscalation(exchange, server, at)
    return isStatus(result) ? result : validate(exchange, server, at)
  }

export const validateCreate = permitted((exchange, _server, at) => {
  const { resource } = exchange
  const rules = resource.strategy
  const object = objectOf(exchange)
  const own = lookAsSent(exchange, (sent) => rules.validate?.(sent as never) ?? NONE)
  if (rules.metadataLast && own.length > 0) return refusing(exchange, own)
  const before = rules.validateFirst?.(object as never, kindContext(exchange, at)) ?? NONE
  return looked(exchange, [...before, ...metadataProblems(object.metadata, metadataRules(resource)), ...own])
})

export const validateUpdate = permitted((exchange, _server, at) => {
  const { resource, request } = exchange
  const { validateFirst, validateUpdate: look, metadataLast } = resource.strategy
  const object = objectOf(exchange)
  const old = exchange.old!
  const door = request.subresource ?? ''
  const own = lookAsSent(exchange, (sent) => look?.(sent as never, old as never, door) ?? NONE)
  if (metadataLast && own.length > 0) return refusing(exchange, own)
  const before = validateFirst?.(object as never, kindContext(exchange, at), door) ?? NONE
  return looked(exchange, [...before, ...updateProblems(exchange, object, old, metadataRules(resource), own)])
})
