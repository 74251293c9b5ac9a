/**
 * Decodes an external client's body or patch result, and reports unknown and duplicate fields according to
 * fieldValidation.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch}.go, pkg/runtime/serializer
 */
import type { FieldValidation } from '../../api/decode.ts'
import { decodeAs, decodeBody, kindChange } from '../../api/decode-body.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import { patchedText } from '../../api/patched-text.ts'
import { isStatus, type Status } from '../../api/status.ts'
import type { Pod } from '../../api/types.generated.ts'
import { invalid as invalidField } from '../../api/validate/field-errors.ts'
import { syncPodIps } from '../../kinds/core/pod/pod-ips.ts'
import { goValue } from '../../std/go-value.ts'
import { type RequestContext, type Stage, withWarnings } from '../request-context.ts'
import { apiVersionOf } from '../resources.ts'
import { badRequest, invalid, unknownError } from '../status-errors.ts'
import { isPod } from '../versions.ts'
import { formatGvk } from './apply.ts'
import { dedupOwnerReferences } from './dedup-owner-references.ts'

const validationOf = ({ request }: RequestContext): FieldValidation => request.options?.fieldValidation ?? 'Warn'

/** Rejects, warns about or ignores strict decoding errors. */
function applyFieldValidation(ctx: RequestContext, object: Draft, errors: readonly string[]): RequestContext | Status {
  const validation = validationOf(ctx)
  if (validation === 'Strict' && errors.length > 0) return badRequest(strictMessage(ctx, errors))
  const decoded = { ...ctx, object: object as KubeObject }
  return validation === 'Ignore' ? decoded : withWarnings(decoded, errors)
}

const YAML_LINE = /^line \d+: /

/** Duplicate YAML keys get their own heading. */
function strictMessage({ served }: RequestContext, errors: readonly string[]): string {
  const formatted = errors.map((strictError) =>
    YAML_LINE.test(strictError) ? `yaml: unmarshal errors:\n  ${strictError}` : strictError,
  )
  const cannot = `${served.kind} in version "${served.version}" cannot be handled as a ${served.kind}`
  return `${cannot}: strict decoding error: ${formatted.join(', ')}`
}

function decodeRequestBody(ctx: RequestContext): RequestContext | Status {
  const { request, served } = ctx
  const body = request.text === undefined ? { value: request.body ?? {} } : { text: request.text }
  const validation = validationOf(ctx) === 'Ignore' ? 'Ignore' : 'Warn'
  const decoded = decodeBody(body, served, validation)
  if ('problem' in decoded) return badRequest(decoded.problem)
  return applyFieldValidation(ctx, decoded.object, [...(request.mistakes ?? []), ...decoded.strictErrors])
}

const GO_KINDS: Readonly<Record<string, string>> = { array: 'slice', object: 'map', number: 'int64' }

/** Upstream decodes strategic patches with the unstructured converter, whose messages differ. */
function conversionText(error: string): string {
  if (error.startsWith('illegal base64')) return `error decoding from json: ${error}`
  const found = /^json: cannot unmarshal (\w+)(?: (\S+))? into .* of type (\S+)$/.exec(error)
  if (!found) return error
  const [, jsonType = '', number = '', type = ''] = found
  const kind = GO_KINDS[jsonType] ?? jsonType
  if (type.startsWith('[]')) return `cannot restore slice from ${kind}`
  if (type.startsWith('map[')) return `cannot restore map from ${kind}`
  if (number.includes('.')) return `cannot convert float64 to ${type}`
  // Go could convert an integer to a rune, so the converter rejects this case explicitly.
  if (jsonType === 'number' && type === 'string') return 'cannot convert int64 to string'
  return type.includes('.') ? `cannot restore struct from: ${kind}` : `unrecognized type: ${type}`
}

/** The error for an applied object that was merged but cannot be converted to its type. */
function applyConversionError({ metadata }: KubeObject, kind: string, error: string): Status {
  const where = `${metadata.namespace ?? ''}/${metadata.name}; ${kind}`
  return unknownError(
    `failed to convert new object (${where}) to proper version: unable to convert unstructured object to ${kind}: ${error}`,
  )
}

function patchError({ request, served }: RequestContext, body: Draft, error: string): Status {
  if (request.patchType === 'apply' && !error.startsWith('strict'))
    return applyConversionError(body as KubeObject, formatGvk(apiVersionOf(served), served.kind), conversionText(error))
  const [value, text] =
    request.patchType === 'strategic'
      ? [goValue(request.body), conversionText(error)]
      : [patchedText(body, served.custom ? undefined : served.type, request.body ?? {}), error]
  return invalid({ group: '', kind: '' }, '', [invalidField('patch', value, text)])
}

/** A patch cannot change the kind. A strategic patch ignores the attempt. */
const changeOfKind = ({ request, served }: RequestContext, body: Draft): string | undefined =>
  request.patchType === 'strategic' || served.custom ? undefined : kindChange(body, served)

function ofOwnKind(body: Draft, served: RequestContext['served']): Draft {
  const apiVersion = apiVersionOf(served)
  const { kind } = served
  return (body.kind === kind && body.apiVersion === apiVersion) || served.custom ? body : { ...body, apiVersion, kind }
}

/** Errors are attributed to the patch and show the whole patched object. */
function decodePatchResult(ctx: RequestContext, draft: Draft): RequestContext | Status {
  const change = changeOfKind(ctx, draft)
  if (change !== undefined) return patchError(ctx, draft, change)
  const body = ofOwnKind(draft, ctx.served)
  const validation = validationOf(ctx)
  const { object, strictErrors, error } = decodeAs(ctx.served, body, validation === 'Ignore' ? 'Ignore' : 'Warn')
  if (error !== undefined) return patchError(ctx, body, error)
  const { patchType, mistakes: errors = [] } = ctx.request
  const unknown = patchType === 'strategic' ? strictErrors.toSorted() : strictErrors
  const warnings = validation === 'Ignore' ? [] : [...(patchType === 'apply' ? [] : errors), ...unknown]
  if (validation === 'Strict' && warnings.length > 0)
    return patchError(ctx, body, `strict decoding error: ${warnings.join(', ')}`)
  return withWarnings({ ...ctx, object: object as KubeObject }, warnings)
}

/** Only custom resources get this far with the wrong kind. */
function checkKind(ctx: RequestContext): RequestContext | Status {
  const { kind, metadata } = ctx.object!
  const { group, kind: expected } = ctx.served
  if (kind === expected) return ctx
  return invalid({ group, kind }, metadata.name ?? '', [invalidField('kind', kind, `must be ${expected}`)])
}

const syncPodAddresses = (ctx: RequestContext): RequestContext =>
  isPod(ctx.object!) ? { ...ctx, object: syncPodIps(ctx.object as Pod) } : ctx

export const decode: Stage = (ctx) => {
  const decoded = ctx.body ? decodePatchResult(ctx, ctx.body) : decodeRequestBody(ctx)
  const checked = isStatus(decoded) ? decoded : checkKind(decoded)
  return isStatus(checked) ? checked : dedupOwnerReferences(syncPodAddresses(checked))
}
