/**
 * Pipeline stages for a request whose body has another kind than the resource, such as an Eviction for a Pod. The body
 * of a trusted request, which comes from a built-in component, is used without decoding.
 */

import { managedAfterUpdate } from '../../api/apply/managed-fields.ts'
import { ownedShape } from '../../api/apply/shape.ts'
import type { ExpectedKind } from '../../api/decode-body.ts'
import type { Draft } from '../../api/object.ts'
import { joinGroupVersion } from '../../api/schema-table.ts'
import { zeroValueOf } from '../../api/zero-value.ts'
import { timestamp } from '../../std/time.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { managerOf } from '../stages/field-manager.ts'
import { decodeExternalBody } from './decode-external-body.ts'

export const decodeBodyAs =
  (expected: ExpectedKind): Stage =>
  (ctx) => {
    const { request } = ctx
    return request.trusted ? { ...ctx, body: (request.body ?? {}) as Draft } : decodeExternalBody(ctx, expected)
  }

/** Adds managedFields, which even unstored objects return. `zeroOverrides` adjusts the zero value used for the diff. */
export const trackBodyFields =
  (expected: ExpectedKind, zeroOverrides?: Draft): Stage =>
  (ctx, _server, env) => {
    const body = bodyOf<Draft & { readonly metadata?: Draft }>(ctx)
    const { group, version, type } = expected
    const manager = {
      manager: managerOf(ctx.request),
      operation: 'Update',
      apiVersion: joinGroupVersion(group, version),
      subresource: ctx.request.subresource,
    } as const
    const versions = { old: { ...zeroValueOf(type), ...zeroOverrides }, updated: body, shape: ownedShape(type) }
    const managedFields = managedAfterUpdate([], versions, manager, timestamp(env.now), undefined)
    const metadata = { ...body.metadata, ...(managedFields.length > 0 && { managedFields }) }
    return { ...ctx, body: { ...body, metadata } }
  }

export const bodyOf = <T>(ctx: RequestContext): T => ctx.body as T

export const expectedKind = (group: string, version: string, kind: string): ExpectedKind => ({
  group,
  version,
  kind,
  type: `${group.split('.')[0] || 'core'}.${version}.${kind}`,
})
