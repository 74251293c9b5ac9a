/** fast-check arbitraries for the edits of an object. */
import fc, { type Arbitrary } from 'fast-check'
import { type Edit, groupedByField } from '../space/edit.ts'
import { exampleKeysOf } from '../space/examples.ts'
import { childField, ITEM, isWritable, type SchemaField, type Step } from '../space/field-schema.ts'
import { editsOf } from '../space/near-misses.ts'
import { isEphemeral, type ObjectSpace } from './object-space.ts'

const MAX_DEPTH = 12
const MAX_EDITS = 3

/** Unlike `fc.constantFrom`, it takes a list of any length. */
export const itemOf = <Item>(items: readonly Item[]): Arbitrary<Item> =>
  fc.nat(items.length - 1).map((index) => items[index]!)

export function childFieldsOf(field: SchemaField): readonly SchemaField[] {
  const { schema } = field
  if (schema.is === 'scalar') return []
  if (schema.is === 'list') return [childField(field, ITEM)!]
  const steps: readonly Step[] = schema.is === 'map' ? exampleKeysOf(field) : [...schema.fields().keys()]
  return steps
    .map((step) => childField(field, step)!)
    .filter((child) => (isWritable(child) || child.path.join() === 'metadata') && !isEphemeral(child))
}

/** An edit of any field in the schema. */
const anyEdit = (root: SchemaField): Arbitrary<Edit> =>
  fc.array(fc.nat(), { minLength: MAX_DEPTH, maxLength: MAX_DEPTH }).chain((choices) => {
    let field = root
    for (const choice of choices) {
      const children = childFieldsOf(field)
      field = children[choice % children.length] ?? field
    }
    return itemOf(editsOf(field))
  })

/** Each field is equally likely, however many values it has. */
const editAmong = (edits: readonly Edit[]): Arbitrary<Edit> => itemOf(groupedByField(edits)).chain(itemOf)

/** A few edits, most of them of the fields that `where` or a policy reads. */
export function randomEdits({ root, allEdits }: ObjectSpace): Arbitrary<readonly Edit[]> {
  const read = allEdits.length > 0 ? [{ weight: 2, arbitrary: editAmong(allEdits) }] : []
  return fc.array(fc.oneof(...read, { weight: 1, arbitrary: anyEdit(root) }), { minLength: 1, maxLength: MAX_EDITS })
}

export const sample = <Value>(arbitrary: Arbitrary<Value>, seed: number, count: number): readonly Value[] =>
  fc.sample(arbitrary, { seed, numRuns: count, unbiased: true })

export const shuffled = <Item>(items: readonly Item[], seed: number): readonly Item[] =>
  sample(fc.shuffledSubarray([...items], { minLength: items.length }), seed, 1)[0]!
