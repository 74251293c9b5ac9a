/**
 * Decodes an external client's body or patch result, and reports unknown and duplicate fields according to fieldValidation. `served` is the
 * kind in the requested API version.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch}.go, pkg/runtime/serializer
 */

import type { FieldValidation } from '../../api/decode.ts'
import { decodeAs, decodeBody, type ExpectedKind, kindChange } from '../../api/decode-body.ts'
import { isMap } from '../../api/merge-patch.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import { patchedText } from '../../api/patched-text.ts'
import { joinGroupVersion } from '../../api/schema-table.ts'
import { isStatus, type Status } from '../../api/status.ts'
import type { Pod } from '../../api/types.generated.ts'
import { invalid as invalidField } from '../../api/validate/field-errors.ts'
import { syncPodIps } from '../../kinds/core/pod/pod-ips.ts'
import { goValue } from '../../std/go-value.ts'
import { parsePlainJson } from '../../std/json.ts'
import { getOwn } from '../../std/own.ts'
import { type RequestContext, type Stage, withWarnings } from '../request-context.ts'
import { apiVersionOf } from '../resources.ts'
import { badRequest, invalid, unknownError } from '../status-errors.ts'
import { isPod } from '../versions.ts'
import { formatGvk } from './apply.ts'
import { checkCustomType, expectedKindOfPatched } from './custom-type.ts'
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
  return applyFieldValidation(ctx, decoded.object, [...(request.strictErrors ?? []), ...decoded.strictErrors])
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
function applyConversionError({ metadata }: Partial<KubeObject>, kind: string, error: string): Status {
  const where = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}; ${kind}`
  return unknownError(
    `failed to convert new object (${where}) to proper version: unable to convert unstructured object to ${kind}: ${error}`,
  )
}

const textOf = ({ request }: RequestContext, { custom, type }: ExpectedKind, body: Draft): string =>
  patchedText(body, custom ? undefined : type, request.body ?? {})

function patchError(ctx: RequestContext, expected: ExpectedKind, body: Draft, error: string): Status {
  const { request, served } = ctx
  if (request.patchType === 'apply' && !error.startsWith('strict'))
    return applyConversionError(
      request.body as KubeObject,
      formatGvk(apiVersionOf(served), served.kind),
      conversionText(error),
    )
  const [value, text] =
    request.patchType === 'strategic'
      ? [goValue(request.body), conversionText(error)]
      : [textOf(ctx, expected, body), error]
  return invalid({ group: '', kind: '' }, '', [invalidField('patch', value, text)])
}

/** Resets the kind and apiVersion of a patched built-in object to the expected ones. */
function ofOwnKind(body: Draft, { group, version, kind, custom }: ExpectedKind): Draft {
  const apiVersion = joinGroupVersion(group, version)
  return (body.kind === kind && body.apiVersion === apiVersion) || custom ? body : { ...body, apiVersion, kind }
}

/** Puts back the nulls that decoding pruned. */
function withNulls(decoded: unknown, applied: unknown): unknown {
  if (Array.isArray(decoded) && Array.isArray(applied)) return decoded.map((item, i) => withNulls(item, applied[i]))
  if (!isMap(decoded) || !isMap(applied)) return decoded
  const nulls = Object.entries(applied).filter(([, value]) => value === null)
  const fields = Object.entries(decoded).map(([name, value]) => [
    name,
    name === 'metadata' ? value : withNulls(value, getOwn(applied, name)),
  ])
  return Object.fromEntries([...nulls, ...fields])
}

/** Unknown fields are reported in the order of the patched text. */
function inTextOrder(
  ctx: RequestContext,
  expected: ExpectedKind,
  body: Draft,
  errors: readonly string[],
): readonly string[] {
  if (errors.length < 2 || ctx.request.patchType === 'apply') return errors
  if (ctx.request.patchType === 'strategic') return errors.toSorted()
  return decodeAs(expected, parsePlainJson(textOf(ctx, expected, body)), 'Warn').strictErrors
}

/**
 * Errors are attributed to the patch and show the whole patched object. A patch cannot change the kind, and a strategic
 * patch ignores the attempt.
 */
export function decodePatchResult(ctx: RequestContext, expected: ExpectedKind, draft: Draft): RequestContext | Status {
  const { patchType, strictErrors: errors = [] } = ctx.request
  const change = patchType === 'strategic' ? undefined : kindChange(draft, expected, () => textOf(ctx, expected, draft))
  if (change !== undefined) return patchError(ctx, expected, draft, change)
  const body = ofOwnKind(draft, expected)
  const validation = validationOf(ctx)
  const { object, strictErrors, error } = decodeAs(expected, body, validation === 'Ignore' ? 'Ignore' : 'Warn')
  if (error !== undefined) return patchError(ctx, expected, body, error)
  const unknown = inTextOrder(ctx, expected, body, strictErrors)
  const warnings = validation === 'Ignore' ? [] : [...(patchType === 'apply' ? [] : errors), ...unknown]
  if (validation === 'Strict' && warnings.length > 0)
    return patchError(ctx, expected, body, `strict decoding error: ${warnings.join(', ')}`)
  // Upstream does not prune the nulls of an applied custom resource, so validation rejects them.
  const result = expected.custom && patchType === 'apply' ? withNulls(object, body) : object
  return withWarnings({ ...ctx, object: result as KubeObject }, warnings)
}

const syncPodAddresses = (ctx: RequestContext): RequestContext =>
  isPod(ctx.object!) ? { ...ctx, object: syncPodIps(ctx.object as Pod) } : ctx

export const decode: Stage = (ctx) => {
  const decoded = ctx.body
    ? decodePatchResult(ctx, expectedKindOfPatched(ctx, ctx.body), ctx.body)
    : decodeRequestBody(ctx)
  const checked = isStatus(decoded) ? decoded : checkCustomType(decoded)
  return isStatus(checked) || checked.rejection ? checked : dedupOwnerReferences(syncPodAddresses(checked))
}
