/**
 * Names the fields that `generate` can vary in the objects of a kind, such as `spec.containers[].image`. Each is a path into the schema
 * of that kind, together with the schema at its end.
 */
import { type FieldSchema, isUntyped } from '../../../../conditions/schema/field-schema.ts'

/** The step of a path that stands for an item of a list. */
export const ITEM = 0

export type Step = string | typeof ITEM

/** A place in the objects of a kind, such as `spec.containers[].image`. */
export interface SchemaField {
  readonly path: readonly Step[]
  readonly schema: FieldSchema
}

/** Undefined if the schema has no such field. */
export function childField({ path, schema }: SchemaField, step: Step): SchemaField | undefined {
  const found = (inner: FieldSchema | undefined) => inner && { path: [...path, step], schema: inner }
  if (isUntyped(schema)) return found(schema)
  if (step === ITEM) return schema.is === 'list' ? found(schema.item) : undefined
  if (schema.is === 'struct') return found(schema.fields().get(step))
  return schema.is === 'map' ? found(schema.item) : undefined
}

/** `spec.containers[].image` */
export const fieldText = ({ path }: Pick<SchemaField, 'path'>): string =>
  path.map((step, index) => (step === ITEM ? '[]' : `${index === 0 ? '' : '.'}${step}`)).join('')

/** The last name in the path. */
export const fieldName = ({ path }: SchemaField): string => path.findLast((step) => step !== ITEM) ?? ''

const WRITTEN_METADATA: readonly Step[] = [
  'name',
  'generateName',
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
]

/** Whether a client chooses the field when it creates an object of a given kind in a given namespace. */
export function isWritable({ path: [first, second] }: SchemaField): boolean {
  if (first === 'metadata') return second !== undefined && WRITTEN_METADATA.includes(second)
  return first !== undefined && first !== 'apiVersion' && first !== 'kind' && first !== 'status'
}
