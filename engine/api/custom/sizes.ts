/**
 * Maximum value sizes for CEL cost estimation. Without a schema limit, the bound is the request size limit.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/{common/schemas,types,limits}.go
 */
import { ITEMS, KEYS, type Place } from '../../lang/cel/cost.ts'
import { remembered } from '../../std/remembered.ts'
import { fieldsIn } from '../expressions/schema-type.ts'
import { itemSchema, othersSchema, type Schema } from './inside.ts'

const REQUEST_BYTES = 3 * 1024 * 1024

/** Without the quotes or brackets around it. */
const WHOLE_REQUEST = REQUEST_BYTES - 2

/** The minimum serialised size of each type, in bytes. */
const LEAST: Readonly<Record<string, number>> = { string: 2, boolean: 4, integer: 1, number: 1, array: 2, object: 2 }

const LEAST_OF_FORMATS: Readonly<Record<string, number>> = { duration: 3, date: 12, 'date-time': 21 }

const MOST_OF_FORMATS: Readonly<Record<string, number>> = { duration: 32, date: 12, 'date-time': 32 }

/** Counts required fields that have no default. */
const leastOfFields = ({ properties = {}, required = [] }: Schema): number =>
  Object.entries(properties)
    .filter(([name, { default: filled }]) => required.includes(name) && filled === undefined)
    .reduce((sum, [name, schema]) => sum + name.length + leastBytes(schema) + 4, 0)

const leastBytes = remembered((schema: Schema): number => {
  const { type = '', format = '' } = schema
  if (schema['x-kubernetes-int-or-string']) return 1
  const least = (type === 'string' && LEAST_OF_FORMATS[format]) || (LEAST[type] ?? 0)
  return type === 'object' && !othersSchema(schema) ? least + leastOfFields(schema) : least
})

/** How many copies of a value fit in one request. */
export const mostTimes = (schema: Schema): number => Math.floor(REQUEST_BYTES / (leastBytes(schema) + 1))

const limit = (most: number): number => Math.max(most, 0)

/** A character takes at most four bytes. */
function mostLetters({ format = '', maxLength, enum: words }: Schema): number {
  if (MOST_OF_FORMATS[format]) return MOST_OF_FORMATS[format]
  if (maxLength !== undefined) return limit(maxLength) * (format === 'byte' ? 1 : 4)
  return words ? Math.max(...words.map((word) => String(word).length)) : WHOLE_REQUEST
}

function mostInside(schema: Schema): number {
  const { type, maxItems, maxProperties } = schema
  if (schema['x-kubernetes-int-or-string']) return WHOLE_REQUEST
  if (type === 'string') return mostLetters(schema)
  const [items, others] = [itemSchema(schema), othersSchema(schema)]
  if (type === 'array' && items) return limit(maxItems ?? Math.floor(WHOLE_REQUEST / (leastBytes(items) + 1)))
  if (type === 'object' && others) return limit(maxProperties ?? Math.floor(WHOLE_REQUEST / (leastBytes(others) + 6)))
  return 0
}

/** The size estimates of a value and its children. */
export const longestOf = remembered((schema: Schema): Place => {
  const fields = fieldsIn(schema)
  const inner = itemSchema(schema) ?? othersSchema(schema)
  const inside = (step: string) => {
    if (step === KEYS) return inner && { most: 0, inside: () => undefined }
    const found = step === ITEMS ? inner : fields.get(step)?.[0]
    return found && longestOf(found)
  }
  return { most: mostInside(schema), inside }
})
