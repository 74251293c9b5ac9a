/**
 * Admission attributes and the AdmissionRequest that policies and webhooks receive.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/{attributes.go,plugin/webhook/request/admissionreview.go}
 */

import type { Draft, KubeObject } from '../../../api/object.ts'
import { scaleOf } from '../../../api/scale.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { splitGroupVersion } from '../../../api/schema-table.ts'
import { expandCompactForm } from '../../compact-form.ts'
import { type Options, withAuthenticatedGroup } from '../../request.ts'
import type { RequestContext } from '../../request-context.ts'
import { apiVersionOf } from '../../resources.ts'
import { userInfo } from '../../subresources/self-subject-review.ts'
import { withExpandedManagedFields } from '../../versions.ts'
import { connectOptionsOf, isConnect } from './connect-options.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'

export interface AdmissionAttributes {
  readonly ctx: RequestContext
  readonly operation: Operation
  readonly subresource: string
  readonly object: Draft | undefined
  readonly old: Draft | undefined
}

export function operationOf({ request, object, old }: RequestContext): Operation {
  if (isConnect({ request })) return 'CONNECT'
  if (request.verb === 'delete' || request.verb === 'deletecollection') return 'DELETE'
  return old && object ? 'UPDATE' : 'CREATE'
}

/** Drops metadata fields that have no value yet. */
function withoutBlanks(object: KubeObject): Draft {
  const metadata = Object.entries(object.metadata).filter(([, value]) => value !== '' && value !== undefined)
  return { ...object, metadata: Object.fromEntries(metadata) }
}

/** Expands compact fields. Names derived from the uid are skipped while there is no uid. */
const expandObject = ({ served }: RequestContext, object: KubeObject): KubeObject =>
  withExpandedManagedFields(served, object.metadata.uid ? expandCompactForm(object) : object)

function objectIn(ctx: RequestContext, object: KubeObject | undefined): Draft | undefined {
  if (!object) return undefined
  const expanded = expandObject(ctx, object)
  return ctx.request.subresource === 'scale' ? scaleOf(expanded, ctx.served) : withoutBlanks(expanded)
}

/** An unconditional update takes the stored resourceVersion. */
function withStoredVersion(object: KubeObject | undefined, old: KubeObject | undefined): KubeObject | undefined {
  if (!object || !old || object.metadata.resourceVersion) return object
  return { ...object, metadata: { ...object.metadata, resourceVersion: old.metadata.resourceVersion } }
}

/** For subresources with their own body kind, the body is the admitted object. */
function bodyIn(ctx: RequestContext): Draft {
  if (isConnect(ctx)) return connectOptionsOf(ctx)
  const { request, body } = ctx
  const { namespace, name } = request
  const metadata = { name, ...(namespace && { namespace }), ...(body?.metadata as object) }
  return { ...body, metadata } as Draft
}

export function admissionAttributesOf(ctx: RequestContext): AdmissionAttributes {
  const operation = operationOf(ctx)
  const subresource = ctx.request.subresource ?? ''
  if (operation === 'DELETE') return { ctx, operation, subresource, object: undefined, old: objectIn(ctx, ctx.old) }
  if (!ctx.object) return { ctx, operation, subresource, object: bodyIn(ctx), old: undefined }
  const object = objectIn(ctx, withStoredVersion(ctx.object, ctx.old))
  return { ctx, operation, subresource, object, old: objectIn(ctx, ctx.old) }
}

const optionsOf = ({ dryRun, fieldManager, fieldValidation, ...rest }: Options): Draft => ({
  ...(dryRun && { dryRun: ['All'] }),
  ...(fieldManager && { fieldManager }),
  ...(fieldValidation && { fieldValidation }),
  ...(rest.gracePeriodSeconds !== undefined && { gracePeriodSeconds: rest.gracePeriodSeconds }),
  ...(rest.preconditions && { preconditions: rest.preconditions }),
  ...(rest.propagationPolicy && { propagationPolicy: rest.propagationPolicy }),
})

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' } as const

interface TypeMeta {
  readonly kind?: string
  readonly apiVersion?: string
}

function kindOf(object: TypeMeta | undefined) {
  const [version, group] = splitGroupVersion(object?.apiVersion ?? 'v1')
  return { group, version, kind: object?.kind ?? '' }
}

const resourceOf = ({ group, version, plural }: ServedKind) => ({ group, version, resource: plural })

/** Empty for deletecollection. */
export const requestNameOf = ({ ctx, object }: AdmissionAttributes): string => {
  const { name } = (object?.metadata ?? {}) as { readonly name?: string }
  return name ?? ctx.request.name ?? ''
}

/** The object's name in error messages. */
export function displayNameOf({ ctx, object }: AdmissionAttributes): string {
  const { name, generateName } = (object?.metadata ?? {}) as { readonly name?: string; readonly generateName?: string }
  return ctx.request.name || name || generateName || 'Unknown'
}

/** Builds the AdmissionRequest in the matched version. */
export function buildAdmissionRequest(attrs: AdmissionAttributes, matched: ServedKind): Draft {
  const { ctx, operation, subresource, object, old } = attrs
  const { request, served } = ctx
  const objects = inVersion(attrs, matched)
  return {
    kind: kindOf(objects.object ?? objects.old),
    resource: resourceOf(matched),
    ...(subresource && { subResource: subresource }),
    requestKind: kindOf(object ?? old),
    requestResource: resourceOf(served),
    ...(subresource && { requestSubResource: subresource }),
    ...(requestNameOf(attrs) && { name: requestNameOf(attrs) }),
    ...(request.namespace && { namespace: request.namespace }),
    operation,
    userInfo: userInfo(withAuthenticatedGroup(request.user)),
    object: objects.object ?? null,
    oldObject: objects.old ?? null,
    dryRun: request.options?.dryRun === true,
    options:
      operation === 'CONNECT'
        ? null
        : { kind: OPTIONS[operation], apiVersion: 'meta.k8s.io/v1', ...optionsOf(request.options ?? {}) },
  }
}

type VersionedObjects = Pick<AdmissionAttributes, 'object' | 'old'>

/** Converts objects of the resource's own kind to the matched version. */
export function inVersion(attrs: AdmissionAttributes, matched: ServedKind): VersionedObjects {
  const { ctx, object, old } = attrs
  const { strategy } = ctx.resource
  const apiVersion = apiVersionOf(matched)
  const converted = (input: Draft | undefined): Draft | undefined => {
    if (!input || input.kind !== matched.kind || input.apiVersion === apiVersion) return input
    const stored = strategy.toStored ? strategy.toStored(input as KubeObject) : input
    return (strategy.fromStored?.(stored as KubeObject, apiVersion) ?? { ...stored, apiVersion }) as Draft
  }
  return { object: converted(object), old: converted(old) }
}
