/**
 * Limits on a JSON patch. Each `copy` can double a document, and each `add` can nest it more deeply.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go, apiserver/pkg/server/config.go
 */

import type { Limit } from '../std/budget.ts'
import { isExactNumber } from '../std/exact-number.ts'
import { stringifyJson } from '../std/int64.ts'
import { DOCUMENT_DEPTH } from '../std/json.ts'

export const PATCH_OPERATIONS: Limit = { what: 'operations in a JSON patch', max: 10_000 }

export const PATCH_COPIED_BYTES: Limit = { what: 'bytes that a JSON patch copies', max: 3_145_728 }

/** The levels of objects and lists in a value. */
function depthOf(value: unknown): number {
  if (typeof value !== 'object' || value === null || isExactNumber(value)) return 0
  let deepest = 0
  for (const inner of Object.values(value)) deepest = Math.max(deepest, depthOf(inner))
  return deepest + 1
}

/** Returns a function that accounts for one operation and its value. It returns the limit that is exceeded, if any. */
export function patchGuard(): (op: string | undefined, path: string | undefined, value: unknown) => Limit | undefined {
  let copied = 0
  return (op, path, value) => {
    if (op === 'copy') copied += stringifyJson(value ?? null).length
    if (copied > PATCH_COPIED_BYTES.max) return PATCH_COPIED_BYTES
    const depth = (path ?? '').split('/').length - 1 + depthOf(value)
    return depth > DOCUMENT_DEPTH.max ? DOCUMENT_DEPTH : undefined
  }
}
