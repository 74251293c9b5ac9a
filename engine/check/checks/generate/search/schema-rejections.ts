/** Says which fields of a generated custom resource the schema of its CustomResourceDefinition rejected. */
import { fieldText, type SchemaField } from '../space/field-schema.ts'
import type { Candidate } from './candidate.ts'
import type { ObjectSpace } from './object-space.ts'
import { fieldsAlong } from './validation-repairs.ts'

/** Empty if the metadata is invalid, because that is so under any schema. An error without a field belongs to the root. */
function rejectedFields({ root }: ObjectSpace, { answer }: Candidate): readonly SchemaField[] {
  const { outcome, status } = answer()
  const causes = outcome === 'invalid' ? (status?.details?.causes ?? []) : []
  const fields = causes.map(({ field = '' }) => fieldsAlong(root, field).at(-1)!)
  if (fields.some(({ path }) => path[0] === 'metadata')) return []
  // After some errors, the API server adds one without a field, to say that it skipped the CEL rules.
  return fields.some((field) => field !== root) ? fields.filter((field) => field !== root) : fields
}

/** Whether it was rejected only for values that `where` reads. The rule of a struct may also concern fields that the generator chose. */
export function hasRejectedValue(space: ObjectSpace, candidate: Candidate): boolean {
  const read = space.whereFields.filter(({ schema }) => schema.is !== 'struct').map(fieldText)
  const rejected = rejectedFields(space, candidate)
  return rejected.length > 0 && rejected.every((field) => read.includes(fieldText(field)))
}

export const isRejectedBySchema = (space: ObjectSpace, candidate: Candidate): boolean =>
  rejectedFields(space, candidate).length > 0
