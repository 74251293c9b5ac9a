/**
 * Applies mutations from policies and webhooks. The result is decoded and defaulted like a request body.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go
 */
import type { FieldValidation } from '../../../api/decode.ts'
import { decodeAs } from '../../../api/decode-body.ts'
import { jsonPatch, type Operation } from '../../../api/json-patch.ts'
import type { Draft, KubeObject } from '../../../api/object.ts'
import type { Status } from '../../../api/status.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import type { RequestContext } from '../../request-context.ts'
import { internalError } from '../../status-errors.ts'
import type { AdmissionAttributes } from './attributes.ts'

/** Replaces the object if it changed, and clears `trusted`, so that even a built-in component's request is validated. */
export function withMutatedObject(
  { ctx, object }: AdmissionAttributes,
  draft: Draft,
  mode: FieldValidation,
): RequestContext | Status {
  if (jsonEquals(object, draft)) return ctx
  const { resource, served, request } = ctx
  const { object: read, error } = decodeAs(served, draft, mode)
  if (error !== undefined) return internalError(error)
  const { managedFields } = ctx.object!.metadata
  const { managedFields: _mutated, ...metadata } = (read.metadata ?? {}) as Draft
  const decoded = { ...read, metadata: { ...metadata, ...(managedFields && { managedFields }) } } as KubeObject
  const { trusted: _, ...untrusted } = request
  return { ...ctx, request: untrusted, object: resource.strategy.defaults?.(decoded) ?? decoded }
}

const OPERATIONS = ['add', 'copy', 'move', 'remove', 'replace', 'test']

const lastSegment = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The error message of upstream's JSON patch library. */
function patchErrorOf({ op = '', path = '', from = '' }: Operation): string {
  const missing = (description: string) =>
    `Unable to remove nonexistent key: ${lastSegment(description)}: missing value`
  if (op === 'remove') return `error in remove for path: '${path}': ${missing(path)}`
  if (op === 'move') return `error in move for path: '${lastSegment(from)}': ${missing(from)}`
  if (op === 'add' && /^\d+$/.test(lastSegment(path)))
    return `error in add for path: '${path}': Unable to access invalid index: ${lastSegment(path)}: invalid index referenced`
  if (op === 'replace') return `replace operation does not apply: doc is missing path: ${path}: missing value`
  if (op === 'test') return `testing value ${path} failed: test failed`
  if (op === 'add') return `add operation does not apply: doc is missing path: "${path}": missing value`
  return `error in ${op} for path: '${from}': missing value`
}

/** Returns the patched object or an error message. */
export function applyAdmissionPatch(object: Draft, operations: readonly Operation[]): Draft | string {
  let patched: unknown = object
  for (const operation of operations) {
    if (!OPERATIONS.includes(operation.op ?? '')) return `Unexpected kind: ${operation.op}`
    patched = jsonPatch(patched, [operation])
    if (patched === undefined) return patchErrorOf(operation)
  }
  return patched as Draft
}
