/**
 * Maps protobuf field numbers to schema fields. An embedded Go struct is inlined in JSON but is a nested message in
 * protobuf. The mapping for one message type is called its plan.
 */

import type { Field, ObjectType, TypeName } from '../../api/schema.ts'
import { typeOf } from '../../api/schema-table.ts'
import { memoizeByString } from '../../std/cache.ts'

export type MessagePart =
  | { readonly number: number; readonly name: string; readonly field: Field }
  | { readonly number: number; readonly embedded: MessagePlan }

/** Sorted by field number. */
export type MessagePlan = readonly MessagePart[]

/** The number of an embedded struct in the struct that holds it. */
const EMBEDDED_NUMBERS: Readonly<Record<string, number>> = {
  LocalObjectReference: 1,
  EphemeralContainerCommon: 1,
  ProbeHandler: 1,
  PersistentVolumeSource: 2,
  VolumeSource: 2,
  IngressRuleValue: 2,
  Rule: 2,
  RuleWithOperations: 2,
  'DeviceClassConfiguration DeviceConfiguration': 1,
  'DeviceClaimConfiguration DeviceConfiguration': 2,
  'DeviceAllocationConfiguration DeviceConfiguration': 3,
}

function embeddedNumber(owner: string, name: string): number {
  const number = EMBEDDED_NUMBERS[`${owner} ${name}`] ?? EMBEDDED_NUMBERS[name]
  if (number === undefined) throw new Error(`${owner} embeds ${name} under a number that is not known`)
  return number
}

/** Groups a struct's fields into its own and those of each embedded struct. */
function planOf(
  owner: string,
  fields: readonly (readonly [path: readonly string[], name: string, field: Field])[],
): MessagePlan {
  const parts: MessagePart[] = []
  const inner = new Map<string, (readonly [readonly string[], string, Field])[]>()
  for (const [[first, ...rest], name, field] of fields) {
    if (first === undefined) parts.push({ number: field.number, name, field })
    else inner.set(first, [...(inner.get(first) ?? []), [rest, name, field]])
  }
  for (const [name, own] of inner) parts.push({ number: embeddedNumber(owner, name), embedded: planOf(name, own) })
  return parts.sort((one, other) => one.number - other.number)
}

const TYPE_META_FIELDS = ['apiVersion', 'kind']

/** A top-level object keeps kind and apiVersion in the envelope, so their field numbers are reused in the message. */
const hasTypeMeta = (fields: ObjectType['fields']): boolean =>
  Object.entries(fields).some(
    ([name, { number }]) => number === fields.kind?.number && !TYPE_META_FIELDS.includes(name),
  )

function fieldsInMessage({ fields }: ObjectType): readonly (readonly [name: string, field: Field])[] {
  const isHead = hasTypeMeta(fields) ? (name: string) => TYPE_META_FIELDS.includes(name) : () => false
  return Object.entries(fields).filter(([name, { number }]) => number > 0 && !isHead(name))
}

export const messagePlan = memoizeByString((name: TypeName): MessagePlan => {
  const type = typeOf(name)
  const fields = fieldsInMessage(type).map(([field, rest]) => [rest.embedded?.split('.') ?? [], field, rest] as const)
  return planOf(type.goName, fields)
})
