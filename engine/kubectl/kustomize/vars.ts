/**
 * The deprecated `vars` field: expands `$(NAME)` to a field of another resource. Replacements supersede it.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/accumulator/refvartransformer.go
 */
import { type Limit, newBudget, spend } from '../../std/budget.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../errors.ts'
import { type FieldSpec, updateFieldSpecs } from './field-spec.ts'
import { sourceValue } from './replacements.ts'
import { formatResId, groupVersionIn, type Resource } from './resource.ts'

function unresolvedVarError(name: string, kind: JsonObject, fieldPath: string, error: KubectlError): KubectlError {
  const variable = `var '{${name} ${formatResId(kind, {}).split('/')[0]} {${fieldPath}}}'`
  return error.origin === 'kubectl' && error.message.startsWith('fieldPath')
    ? kubectlError(`field specified in ${variable} not found in corresponding resource`)
    : kubectlError(`${variable} cannot be mapped to a field in the set of known resources`)
}

function resolveVars(
  all: readonly Resource[],
  variables: readonly JsonObject[],
): ReadonlyMap<string, JsonValue> | KubectlError {
  const values = new Map<string, JsonValue>()
  for (const { name, objref, fieldref } of variables) {
    const fieldPath = jsonAtPath(fieldref, 'fieldpath') ?? jsonAtPath(fieldref, 'fieldPath') ?? 'metadata.name'
    const { apiVersion, ...target } = isMap(objref) ? objref : {}
    const kind = { ...groupVersionIn(String(apiVersion ?? '')), ...target }
    const value = sourceValue(all, { ...kind, fieldPath: String(fieldPath).replace(/\[(\d+)\]/g, '.$1') })
    if (isKubectlError(value)) return unresolvedVarError(String(name), kind, String(fieldPath), value)
    values.set(String(name), value)
  }
  return values
}

/** For a build that lacks some of its resources: leaves out the vars that have no value, and the resources that use them. */
export function withoutUnresolvedVars(
  all: readonly Resource[],
  variables: readonly JsonObject[],
): { readonly resources: readonly Resource[]; readonly variables: readonly JsonObject[] } {
  const resolvable = (among: readonly Resource[]): readonly JsonObject[] =>
    variables.filter((variable) => !isKubectlError(resolveVars(among, [variable])))
  const known = resolvable(all)
  if (known.length === variables.length) return { resources: all, variables }
  const unknown = variables.filter((variable) => !known.includes(variable)).map(({ name }) => `$(${name})`)
  const usesUnknown = (text: string): boolean => unknown.some((reference) => text.includes(reference))
  return withoutUnresolvedVars(
    all.filter(({ object }) => !usesUnknown(goJsonOf(object))),
    known,
  )
}

const EXPANDED_VARS: Limit = { what: 'characters that kustomize vars add', max: 32_000_000 }

export interface Expanded {
  readonly resources: readonly Resource[]
  /** The vars that were never referenced. */
  readonly unused: readonly string[]
}

/** Expands vars. A string that consists of a single var takes the value with its type, and `$$` becomes `$`. */
export function expandVars(
  all: readonly Resource[],
  variables: readonly JsonObject[],
  specs: readonly FieldSpec[],
): Expanded | KubectlError {
  const values = resolveVars(all, variables)
  if (isKubectlError(values)) return values
  const unused = new Set(values.keys())
  const added = newBudget(EXPANDED_VARS)
  const valueOf = (name: string): JsonValue | undefined => {
    unused.delete(name)
    spend(added, String(values.get(name) ?? '').length)
    return values.get(name)
  }
  const expand = (text: JsonValue): JsonValue => {
    if (typeof text !== 'string') return text
    const [, only] = /^\$\(([^)]+)\)$/.exec(text) ?? []
    if (only !== undefined) return valueOf(only) ?? text
    return text.replace(/\$\$|\$\(([^)]+)\)/g, (whole, name?: string) =>
      name === undefined ? '$' : String(valueOf(name) ?? whole),
    )
  }
  const change = (value: JsonValue | undefined): JsonValue | undefined => {
    if (isList(value)) return value.map(expand)
    if (isMap(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, expand(item)]))
    return value === undefined ? value : expand(value)
  }
  const resources = values.size === 0 ? all : all.map((item) => updateFieldSpecs(item, specs, change))
  return { resources, unused: [...unused] }
}
