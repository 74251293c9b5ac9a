/**
 * Validates metadata with the generic rules and the rest with the kind's rules. All errors are reported together. In a
 * kind's strategy, `metadataLast` means that metadata is validated only if the kind's own rules pass.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/{create,update}.go (BeforeCreate, BeforeUpdate)
 */

import type { FieldError } from '../../api/field-error.ts'
import type { MetadataRules } from '../../api/meta-validation.ts'
import { validateObjectMeta } from '../../api/meta-validation.ts'
import { pathSegment } from '../../api/path-segment.ts'
import { isStatus } from '../../api/status.ts'
import { inReportedOrder } from '../../api/validate/declarative.ts'
import { dnsSubdomain } from '../../api/validate/formats.ts'
import { lazyPart } from '../../std/part.ts'
import { kindContext } from '../kind-context.ts'
import { rejectEscalation } from '../rbac-escalation.ts'
import { objectOf, type RequestContext, type Stage, withWarnings } from '../request-context.ts'
import type { Resource } from '../resources.ts'
import { invalid } from '../status-errors.ts'
import { validateAsSent } from './as-sent.ts'
import { validateMetadataOnUpdate } from './validate-metadata-update.ts'

function metadataRules(resource: Resource): MetadataRules {
  const { metadataLast, nameFormat, plainFinalizers } = resource.strategy
  return {
    namespaced: resource.namespaced,
    name: metadataLast ? pathSegment : (nameFormat ?? dnsSubdomain),
    plainFinalizers: metadataLast ?? plainFinalizers ?? false,
  }
}

const NONE: readonly FieldError[] = []

/** Like custom resources, these kinds have no declarative validation, so the server reports their errors as they are. */
const ONLY_HANDWRITTEN = ['customresourcedefinitions.apiextensions.k8s.io', 'apiservices.apiregistration.k8s.io']

function rejectIfInvalid(ctx: RequestContext, errors: readonly FieldError[]): ReturnType<Stage> {
  if (errors.length === 0) return ctx
  const { resource, served } = ctx
  const causes = served.custom || ONLY_HANDWRITTEN.includes(resource.name) ? errors : inReportedOrder(errors)
  return invalid(resource.errorKind, objectOf(ctx).metadata.name ?? '', causes)
}

/** Of the subresources, only `status` has warnings. */
function addStrategyWarnings(ctx: RequestContext): RequestContext {
  const { subresource } = ctx.request
  if (subresource && subresource !== 'status') return ctx
  const { strategy } = ctx.resource
  const warnings = subresource ? strategy.statusWarnings?.(objectOf(ctx)) : strategy.warnings?.(objectOf(ctx), ctx.old)
  return warnings ? withWarnings(ctx, warnings) : ctx
}

function finishValidation(ctx: RequestContext, errors: readonly FieldError[]): ReturnType<Stage> {
  const result = rejectIfInvalid(ctx, errors)
  return result === ctx ? addStrategyWarnings(ctx) : result
}

/** The RBAC escalation check runs before validation. */
const afterEscalationCheck =
  (validate: Stage): Stage =>
  (ctx, server, env) => {
    const result = rejectEscalation(ctx, server, env)
    return isStatus(result) ? result : validate(ctx, server, env)
  }

export const validateCreate = afterEscalationCheck((ctx, _server, env) => {
  const { resource } = ctx
  const rules = resource.strategy
  const object = objectOf(ctx)
  const kindErrors = validateAsSent(ctx, (sent) => rules.validate?.(sent) ?? NONE)
  if (rules.metadataLast && kindErrors.length > 0) return rejectIfInvalid(ctx, kindErrors)
  const before = rules.validateFirst?.(object, kindContext(ctx, env)) ?? NONE
  return finishValidation(ctx, [
    ...before,
    ...validateObjectMeta(object.metadata, metadataRules(resource)),
    ...kindErrors,
  ])
})

const claimStatusAuthorization = lazyPart<typeof import('../claim-status-authorization.ts')>('extras')

export const validateUpdate = afterEscalationCheck((ctx, server, env) => {
  const { resource, request } = ctx
  const { validateFirst, validateUpdate: validateKindUpdate, metadataLast } = resource.strategy
  const object = objectOf(ctx)
  const old = ctx.old!
  const subresource = request.subresource ?? ''
  const kindErrors = validateAsSent(ctx, (sent) => validateKindUpdate?.(sent, old, subresource) ?? NONE)
  if (metadataLast && kindErrors.length > 0) return rejectIfInvalid(ctx, kindErrors)
  const before = validateFirst?.(object, kindContext(ctx, env), subresource) ?? NONE
  const isClaimStatus = resource.name === 'resourceclaims.resource.k8s.io' && subresource === 'status'
  return finishValidation(ctx, [
    ...before,
    ...(isClaimStatus ? claimStatusAuthorization().authorizeClaimStatus(ctx, server.store) : NONE),
    ...validateMetadataOnUpdate(ctx, object, old, metadataRules(resource), kindErrors),
  ])
})
