/** Decodes a subresource's body, whose kind differs from the resource's. */

import { managedAfterUpdate } from '../../api/apply/managed-fields.ts'
import { ownedShape } from '../../api/apply/shape.ts'
import type { Expected } from '../../api/decode-body.ts'
import { emptyValueOf } from '../../api/empty-value.ts'
import type { Draft } from '../../api/object.ts'
import { joinGroupVersion } from '../../api/schema-table.ts'
import { timestamp } from '../../std/time.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { managerOf } from '../stages/own.ts'
import { readSent } from './read-sent.ts'

export const readAs =
  (expected: Expected): Stage =>
  (exchange) => {
    const { request } = exchange
    return request.trusted ? { ...exchange, body: (request.body ?? {}) as Draft } : readSent(exchange, expected)
  }

/** Adds managedFields, which even unstored objects return. `zeroOverrides` adjusts the zero value used for the diff. */
export const ownBody =
  (expected: Expected, unsaid?: Draft): Stage =>
  (exchange, _server, at) => {
    const body = bodyOf<Draft & { readonly metadata?: Draft }>(exchange)
    const { group, version, type } = expected
    const who = {
      manager: managerOf(exchange.request),
      operation: 'Update',
      apiVersion: joinGroupVersion(group, version),
      subresource: exchange.request.subresource,
    } as const
    const versions = { old: { ...emptyValueOf(type), ...unsaid }, now: body, shape: ownedShape(type) }
    const managedFields = managedAfterUpdate([], versions, who, timestamp(at.now), undefined)
    const metadata = { ...body.metadata, ...(managedFields.length > 0 && { managedFields }) }
    return { ...exchange, body: { ...body, metadata } }
  }

export const bodyOf = <T>(exchange: Exchange): T => exchange.body as T

export const expecting = (group: string, version: string, kind: string): Expected => ({
  group,
  version,
  kind,
  type: `${group.split('.')[0] || 'core'}.${version}.${kind}`,
})
