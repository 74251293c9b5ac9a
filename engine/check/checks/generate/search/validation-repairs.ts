/** The edits that may make an invalid object valid: those at and around the fields that the API server's errors name. */
import type { Status } from '../../../../api/status.ts'
import { isUntyped } from '../../../../conditions/schema/field-schema.ts'
import type { Edit } from '../space/edit.ts'
import { childField, ITEM, isWritable, type SchemaField } from '../space/field-schema.ts'
import { editsOf } from '../space/near-misses.ts'
import { childFieldsOf } from './random-edits.ts'

/** Texts in the formats that validation most often asks for. */
const FORMATS = ['example.com/example', '/data', '192.0.2.1', 'https://example.com', '1h', '2030-01-01T00:00:00Z']

/** The fields along a path such as `spec.ports[0].name` or `data[tls.crt]`, as far as the schema knows them. */
export function fieldsAlong(root: SchemaField, path: string): readonly SchemaField[] {
  const fields = [root]
  for (const { 0: name, 1: key, index } of path.matchAll(/\[([^\]]*)]|[^.[]+/g)) {
    const parent = fields.at(-1)!
    // The errors of a custom resource write a key without brackets, although it may have dots.
    const isLastKey =
      key === undefined &&
      parent.schema.is === 'map' &&
      parent.schema.item.is === 'scalar' &&
      !isUntyped(parent.schema.item)
    if (isLastKey) return [...fields, childField(parent, path.slice(index))!]
    const child = childField(parent, parent.schema.is === 'list' ? ITEM : (key ?? name))
    if (!child) break
    fields.push(child)
  }
  return fields
}

export function validationRepairs(root: SchemaField, { details }: Status): readonly Edit[] {
  const [field = root, parent = root] = fieldsAlong(root, details?.causes?.[0]?.field ?? '').toReversed()
  const formats = FORMATS.map((text): Edit => ({ field, change: () => text }))
  const around = [field, ...childFieldsOf(field), ...childFieldsOf(parent)].flatMap((one) => editsOf(one))
  return [...around, ...(field.schema.is === 'scalar' ? formats : [])].filter(
    (edit) => isWritable(edit.field) && edit.growsAt === undefined,
  )
}
