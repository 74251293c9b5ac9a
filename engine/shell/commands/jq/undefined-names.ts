/** The compile-time check for undefined functions and variables in a jq program. */
import type { Definition, Filter, Pattern } from './syntax.ts'

export interface UndefinedName {
  /** `foo/0`, `$x`. */
  readonly name: string
  readonly at: number
}

interface NameScope {
  readonly functions: ReadonlySet<string>
  readonly variables: ReadonlySet<string>
}

const variablesOf = (pattern: Pattern): readonly string[] => {
  if (pattern.is === 'variable') return [pattern.name]
  return pattern.is === 'list'
    ? pattern.items.flatMap(variablesOf)
    : pattern.fields.flatMap(({ value }) => variablesOf(value))
}

const withVariables = (scope: NameScope, names: readonly string[]): NameScope => ({
  ...scope,
  variables: new Set([...scope.variables, ...names]),
})

function definitionScope(definition: Definition, scope: NameScope): NameScope {
  const own = `${definition.name}/${definition.parameters.length}`
  const parameters = definition.parameters.map((name) => `${name.replace('$', '')}/0`)
  const names = definition.parameters.filter((name) => name.startsWith('$')).map((name) => name.slice(1))
  return withVariables({ ...scope, functions: new Set([...scope.functions, own, ...parameters]) }, names)
}

const isFilter = (value: unknown): value is Filter => typeof value === 'object' && value !== null && 'is' in value

/** The direct children of a filter. */
function innerFilters(filter: Filter): readonly Filter[] {
  return Object.values(filter).flatMap((value) => {
    if (isFilter(value)) return [value]
    if (!Array.isArray(value)) return []
    return value.flatMap((item) =>
      isFilter(item) ? [item] : typeof item === 'object' ? Object.values(item as object).filter(isFilter) : [],
    )
  })
}

/** `isBuiltIn` identifies the functions that need no definition. */
export function undefinedNames(
  filter: Filter,
  isBuiltIn: (name: string) => boolean,
  variables: readonly string[],
): readonly UndefinedName[] {
  const search = (inner: Filter, scope: NameScope): readonly UndefinedName[] => {
    const inside = (filters: readonly Filter[], childScope: NameScope) =>
      filters.flatMap((child) => search(child, childScope))
    if (inner.is === 'variable')
      return scope.variables.has(inner.name) ? [] : [{ name: `$${inner.name}`, at: inner.at }]
    if (inner.is === 'define') {
      const within = definitionScope(inner.definition, scope)
      const name = `${inner.definition.name}/${inner.definition.parameters.length}`
      const rest = { ...scope, functions: new Set([...scope.functions, name]) }
      return [...search(inner.definition.body, within), ...search(inner.rest, rest)]
    }
    if (inner.is === 'bind' || inner.is === 'reduce' || inner.is === 'foreach') {
      const { source, pattern, ...rest } = inner
      const bodies = innerFilters(rest as Filter)
      return [...search(source, scope), ...inside(bodies, withVariables(scope, variablesOf(pattern)))]
    }
    const unknown =
      inner.is === 'call' &&
      !scope.functions.has(`${inner.name}/${inner.args.length}`) &&
      !isBuiltIn(`${inner.name}/${inner.args.length}`)
    const own = unknown ? [{ name: `${inner.name}/${inner.args.length}`, at: inner.at }] : []
    return [...own, ...inside(innerFilters(inner), scope)]
  }
  return search(filter, { functions: new Set(), variables: new Set(['ENV', ...variables]) })
}
