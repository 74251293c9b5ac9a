/**
 * The deprecated `vars` field: expands `$(NAME)` to a field of another resource. Replacements supersede it.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/accumulator/refvartransformer.go
 */
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import { atPlaces, type FieldSpec } from './fields.ts'
import { sourceValue } from './replacements.ts'
import { groupVersionIn, identityText, type Resource } from './resource.ts'

function unmapped(name: string, kind: TreeMap, fieldPath: string, refusal: Refusal): Refusal {
  const variable = `var '{${name} ${identityText(kind, {}).split('/')[0]} {${fieldPath}}}'`
  return refusal.by === 'kubectl' && refusal.message.startsWith('fieldPath')
    ? refuse(`field specified in ${variable} not found in corresponding resource`)
    : refuse(`${variable} cannot be mapped to a field in the set of known resources`)
}

function valuesOf(all: readonly Resource[], variables: readonly TreeMap[]): ReadonlyMap<string, Tree> | Refusal {
  const values = new Map<string, Tree>()
  for (const { name, objref, fieldref } of variables) {
    const fieldPath = treeAt(fieldref, 'fieldpath') ?? treeAt(fieldref, 'fieldPath') ?? 'metadata.name'
    const { apiVersion, ...target } = isMap(objref) ? objref : {}
    const kind = { ...groupVersionIn(String(apiVersion ?? '')), ...target }
    const value = sourceValue(all, { ...kind, fieldPath })
    if (isRefusal(value)) return unmapped(String(name), kind, String(fieldPath), value)
    values.set(String(name), value)
  }
  return values
}

export interface Expanded {
  readonly resources: readonly Resource[]
  /** The vars that were never referenced. */
  readonly unused: readonly string[]
}

/** Expands vars. A string that consists of a single var takes the value with its type. */
export function withVariables(
  all: readonly Resource[],
  variables: readonly TreeMap[],
  places: readonly FieldSpec[],
): Expanded | Refusal {
  const values = valuesOf(all, variables)
  if (isRefusal(values)) return values
  const unused = new Set(values.keys())
  const valueOf = (name: string): Tree | undefined => {
    unused.delete(name)
    return values.get(name)
  }
  const expand = (text: Tree): Tree => {
    if (typeof text !== 'string') return text
    const [, only] = /^\$\(([^)]+)\)$/.exec(text) ?? []
    if (only !== undefined) return valueOf(only) ?? text
    return text.replace(/\$\(([^)]+)\)/g, (whole, name: string) => String(valueOf(name) ?? whole))
  }
  const change = (value: Tree | undefined): Tree | undefined => {
    if (isList(value)) return value.map(expand)
    if (isMap(value)) return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, expand(one)]))
    return value === undefined ? value : expand(value)
  }
  const resources = values.size === 0 ? all : all.map((one) => atPlaces(one, places, change))
  return { resources, unused: [...unused] }
}
