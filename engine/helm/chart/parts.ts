/**
 * Processes chart dependencies: which subcharts are enabled, their aliases, and the values that each one receives.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/v2/util/dependencies.go, pkg/chart/common/util/coalesce.go
 */
import type { Value, ValueMap } from '../../lang/go-template/values.ts'
import { isMap } from '../../lang/go-template/values.ts'
import type { Chart, Dependency } from './chart.ts'
import { copyOf, isTable, type Laying, layOver, layOverDefaults, merged, type Table, valueAt } from './tables.ts'
import { readConstraint, readVersion, satisfies } from './versions.ts'

const COALESCING: Laying = { keepsNulls: false }
const MERGING: Laying = { keepsNulls: true }

/** Copies `global` values into a subchart. The parent's values take precedence. */
function passGlobals(to: Table, from: Table): void {
  const [own, theirs] = [to.global ?? {}, from.global ?? {}]
  if (!isTable(own) || !isTable(theirs)) return
  to.global = merged(own, copyOf(theirs))
}

function laidOver(chart: Chart, over: Table, laying: Laying): Table {
  const names = chart.parts.map((part) => part.metadata.name)
  layOverDefaults(over, chart.values, names, laying)
  for (const part of chart.parts) {
    const { name } = part.metadata
    const inner = over[name] ?? {}
    if (!isTable(inner)) continue
    passGlobals(inner, over)
    over[name] = laidOver(part, inner, laying)
  }
  return over
}

/** Coalesces the user's values with the defaults of a chart and its subcharts. */
export const valuesOf = (chart: Chart, set: ValueMap): ValueMap => laidOver(chart, copyOf(set) as Table, COALESCING)

const isWanted = (wish: string | undefined, version: string): boolean => {
  const constraint = readConstraint(wish || '*')
  const found = readVersion(version)
  return constraint !== undefined && found !== undefined && satisfies(constraint, found)
}

const isMeant = ({ metadata }: Chart, { name, version }: Dependency): boolean =>
  metadata.name === name && isWanted(version, metadata.version)

const namedAs = (part: Chart, { alias }: Dependency): Chart =>
  alias ? { ...part, metadata: { ...part.metadata, name: alias } } : part

/** The first condition path that holds a boolean decides. Otherwise the tags do. */
function isEnabled({ condition = '', tags = [] }: Dependency, values: ValueMap, path: string): boolean {
  for (const place of condition.trim().split(',').filter(Boolean)) {
    const value = valueAt(values, path + place)
    if (typeof value === 'boolean') return value
  }
  const told = tags.map((tag) => valueAt(values, `tags.${tag}`))
  return told.includes(true) || !told.includes(false)
}

/** Removes disabled subcharts, and applies aliases and `import-values`. */
export function withWantedParts(chart: Chart, set: ValueMap, path = ''): Chart {
  const { dependencies } = chart.metadata
  if (!dependencies) return chart
  const unnamed = chart.parts.filter((part) => !dependencies.some((dependency) => isMeant(part, dependency)))
  const named = dependencies.flatMap((dependency) => {
    const part = chart.parts.find((one) => isMeant(one, dependency))
    return part ? [{ part: namedAs(part, dependency), dependency }] : []
  })
  const all = { ...chart, parts: [...unnamed, ...named.map(({ part }) => part)] }
  const values = valuesOf(all, set)
  // Helm disables by name, so a condition also applies to a subchart whose version does not match.
  const disabled = dependencies.filter((one) => !isEnabled(one, values, path)).map(({ alias, name }) => alias || name)
  const parts = all.parts
    .filter((part) => !disabled.includes(part.metadata.name))
    .map((part) => withWantedParts(part, values, `${path}${part.metadata.name}.`))
  const enabled = dependencies
    .map((one) => ({ ...one, name: one.alias || one.name, enabled: true }))
    .filter(({ name }) => !disabled.includes(name))
  return { ...withImports({ ...all, parts }), enabledDependencies: enabled }
}

const nested = (path: string, value: Value): Value =>
  path === '.' ? value : path.split('.').reduceRight<Value>((inner, key) => ({ [key]: inner }), value)

/** `import-values`: copies a subchart's values into its parent's. */
function withImports(chart: Chart): Chart {
  const dependencies = (chart.metadata.dependencies ?? []).filter((dependency) => dependency['import-values'])
  if (dependencies.length === 0) return chart
  const values = laidOver(chart, {}, MERGING)
  const imported: Table = {}
  for (const dependency of dependencies)
    for (const wish of dependency['import-values']!) {
      const [child, parent] =
        typeof wish === 'string'
          ? [`exports.${wish}`, '.']
          : [String((wish as ValueMap | null)?.child), String((wish as ValueMap | null)?.parent)]
      const found = valueAt(values, `${dependency.alias || dependency.name}.${child}`)
      if (isMap(found)) layOver(imported, nested(parent, copyOf(found)) as Table, MERGING)
    }
  return { ...chart, values: layOver(values, imported, MERGING) }
}

/** The dependencies that Chart.yaml declares and `charts/` lacks. */
export const missingParts = ({ metadata, parts }: Chart): readonly string[] =>
  (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !parts.some((part) => part.metadata.name === name))
