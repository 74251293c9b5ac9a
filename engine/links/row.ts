/** The form of the rows in the table of references, and the code that reads an object's edges with them. */
import { memoizeByString } from '../std/cache.ts'
import { isMap, jsonAtPath } from '../std/json-value.ts'
import { isByName, type NameEdge, type ObjectEdge, type ObjectReference, type SelectorEdge } from './edge.ts'
import { fieldAt, itemsAt, namespaceIn, rootFieldOf, stringAt, type UntypedField } from './fields.ts'

/** Reads something about the mapping that a row has found in the object `root`. */
export type Reader<Result> = (mapping: UntypedField, root: UntypedField) => Result

/** By default, the namespace is that of the referring object, and the name is the value of the row's `nameField`. */
export interface Target extends Pick<ObjectReference, 'kind' | 'group'> {
  readonly namespace?: string | undefined
  readonly name?: string
}

interface Place {
  /** The path of the mappings that the row describes, from those of the enclosing row. `*` is each item of a list. */
  readonly at?: string
  readonly when?: Reader<boolean>
}

export interface NameRow extends Place {
  readonly purpose: NameEdge['purpose']
  /** The field of the mapping that holds the name of the target. The default is `name`. */
  readonly nameField?: string
  readonly to: Target | Reader<Target>
  /** The rest of the edge, such as the port or the keys that are used. */
  readonly details?: Reader<Partial<NameEdge>>
}

interface SelectorRow extends Place {
  readonly selects: Reader<SelectorEdge | undefined>
}

interface RowGroup extends Place {
  readonly rows: readonly Row[]
}

export type Row = NameRow | SelectorRow | RowGroup

export const SERVICE: Target = { kind: 'Service', group: '' }
export const SECRET: Target = { kind: 'Secret', group: '' }

/** For a mapping whose field `namespace` may name another namespace. */
export const inNamedNamespace =
  (target: Target): Reader<Target> =>
  (mapping) => ({ ...target, namespace: stringAt(mapping, 'namespace') })

/** Whether the field of the mapping has its default value, or is not set. */
export const hasDefault = (mapping: UntypedField, field: string, value: string | undefined): boolean =>
  (stringAt(mapping, field) ?? value) === value

const stepsOf = memoizeByString((at: string): readonly string[] => at.split('.'))

function mappingsAt(field: UntypedField, steps: readonly string[], depth = 0): readonly UntypedField[] {
  const step = steps[depth]
  if (step === undefined) return isMap(field.value) ? [field] : []
  if (step === '*') return itemsAt(field).flatMap((item) => mappingsAt(item, steps, depth + 1))
  return jsonAtPath(field.value, step) ? mappingsAt(fieldAt(field, step), steps, depth + 1) : []
}

function nameEdge(row: NameRow, mapping: UntypedField, root: UntypedField): NameEdge | undefined {
  const { purpose, nameField = 'name', to, details } = row
  const name = stringAt(mapping, nameField)
  if (name === undefined) return undefined
  const stated = typeof to === 'function' ? to(mapping, root) : to
  if (stated.kind === '') return undefined
  const target = { name, ...stated, namespace: stated.namespace ?? namespaceIn(root) }
  return { purpose, path: [...mapping.path, nameField], target, ...details?.(mapping, root) }
}

/** The edges that the rows find in an object, which need not be valid. The paths of the rows begin at `start`. */
export function readEdges(rows: readonly Row[], object: unknown, start = rootFieldOf(object)): readonly ObjectEdge[] {
  const root = rootFieldOf(object)
  const edges: ObjectEdge[] = []
  const read = (row: Row, field: UntypedField): void => {
    for (const mapping of row.at ? mappingsAt(field, stepsOf(row.at)) : [field]) {
      if (row.when && !row.when(mapping, root)) continue
      if ('rows' in row) {
        for (const inner of row.rows) read(inner, mapping)
      } else {
        const edge = 'selects' in row ? row.selects(mapping, root) : nameEdge(row, mapping, root)
        if (edge) edges.push(edge)
      }
    }
  }
  read({ rows }, start)
  return edges
}

export const readNameEdges = (rows: readonly Row[], object: unknown, start?: UntypedField): readonly NameEdge[] =>
  readEdges(rows, object, start).filter(isByName)
