/**
 * The `crds` field: derives transformer configuration from OpenAPI definitions whose `x-kubernetes-*` extensions mark
 * names, label selectors, annotations and object references.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/accumulator/loadconfigfromcrds.go
 */
import { isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import type { FieldSpec } from './fields.ts'
import { loadFile, type Root } from './files.ts'
import type { Reference } from './references.ts'
import type { Settings } from './settings.ts'

/** The transformer configuration that one field contributes. */
type Found = Partial<Record<'commonAnnotations' | 'commonLabels' | 'namePrefix', FieldSpec>> & {
  readonly nameReference?: Reference
}

const NOTES = {
  'x-kubernetes-annotation': 'commonAnnotations',
  'x-kubernetes-label-selector': 'commonLabels',
  'x-kubernetes-identity': 'namePrefix',
} as const

function foundAt(field: TreeMap, kind: string, path: readonly string[]): readonly Found[] {
  const place = (...more: readonly string[]): FieldSpec => ({ kind, path: [...path, ...more].join('/'), create: false })
  const notes = Object.entries(NOTES).flatMap(([note, list]) => (note in field ? [{ [list]: place() }] : []))
  const [version, target] = ['api-version', 'kind'].map((part) => field[`x-kubernetes-object-ref-${part}`])
  if (typeof version !== 'string' || typeof target !== 'string') return notes
  const name = String(field['x-kubernetes-object-ref-name-key'] ?? 'name')
  return [...notes, { nameReference: { to: { kind: target, version }, at: [place(name)] } }]
}

const fieldsOf = (definition: Tree | undefined): TreeMap => {
  const fields = treeAt(definition, 'Schema', 'properties') ?? treeAt(definition, 'schema', 'properties')
  return isMap(fields) ? fields : {}
}

function foundIn(all: TreeMap, name: string, kind: string, path: readonly string[]): readonly Found[] {
  return Object.entries(fieldsOf(all[name])).flatMap(([key, field]) => {
    if (!isMap(field)) return []
    const here = [...path, key]
    const link = field.$ref
    return [...foundAt(field, kind, here), ...(typeof link === 'string' ? foundIn(all, link, kind, here) : [])]
  })
}

const isKind = (definition: Tree): boolean =>
  ['kind', 'apiVersion', 'metadata'].every((field) => field in fieldsOf(definition))

export function definedSettings(root: Root, path: string): Partial<Settings> | Refusal {
  const text = loadFile(root, path)
  if (isRefusal(text)) return text
  const parsed = parseYaml(String(text))
  if (!parsed.ok || !isMap(parsed.value)) return refuse(`unable to parse open API definition from '${path}'`)
  const all = parsed.value
  const found = Object.keys(all)
    .filter((name) => isKind(all[name]!))
    .flatMap((name) => foundIn(all, name, name.slice(name.lastIndexOf('.') + 1), []))
  const list = <Name extends keyof Found>(name: Name) =>
    found.flatMap((one) => one[name] ?? []) as NonNullable<Found[Name]>[]
  return {
    commonAnnotations: list('commonAnnotations'),
    commonLabels: list('commonLabels'),
    namePrefix: list('namePrefix'),
    nameReference: list('nameReference'),
  }
}
