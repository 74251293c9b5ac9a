/**
 * Loads a Helm chart from its files: Chart.yaml, values, templates and subcharts.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/v2/loader
 */

import { fail } from '../../lang/go-template/errors.ts'
import { isMap, typed, type Value, type ValueMap } from '../../lang/go-template/values.ts'
import { type Budget, enforce, newBudget, spend } from '../../std/budget.ts'
import { goQuote } from '../../std/go-text.ts'
import { goFloat } from '../../std/go-value.ts'
import { isList, isMap as isTreeMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import { type AliasUse, newAliasUse } from '../../std/yaml/decode.ts'
import { parseYaml, splitYaml } from '../../std/yaml.ts'
import { fromJson } from '../functions/formats.ts'
import { mergeMaps } from './coalesce.ts'
import { globPattern } from './glob.ts'
import { CHART_VALUES, SUBCHART_DEPTH, SUBCHARTS, spendOnValues } from './limits.ts'
import { parseSemver } from './semver.ts'

/** File contents by path, relative to the chart's directory. */
export type Files = Readonly<Record<string, string>>

/** An entry of `dependencies` in Chart.yaml. */
export type Dependency = {
  readonly name: string
  readonly version?: string
  readonly repository?: string
  readonly condition?: string
  readonly tags?: readonly string[]
  readonly alias?: string
  readonly 'import-values'?: readonly JsonValue[]
}

/** The contents of Chart.yaml. */
export type Metadata = {
  readonly apiVersion: string
  readonly name: string
  readonly version: string
  readonly type?: string
  readonly description?: string
  readonly appVersion?: string
  readonly kubeVersion?: string
  readonly icon?: string
  readonly keywords?: readonly string[]
  readonly deprecated?: boolean
  readonly dependencies?: readonly Dependency[]
}

/** A loaded chart: its metadata, default values, templates, files and subcharts. */
export interface Chart {
  readonly metadata: Metadata
  /** All files of the chart. */
  readonly raw: Files
  readonly values: ValueMap
  readonly schema?: string
  /** Keyed by paths that start with `templates/`. */
  readonly templates: Files
  /** The remaining files, which templates read through `.Files`. */
  readonly files: Files
  readonly subcharts: readonly Chart[]
  /** `.Chart.Dependencies`, once conditions and aliases have been applied. */
  readonly enabledDependencies?: readonly Dependency[]
}

function readTable(text: string, context: string, aliases: AliasUse = newAliasUse()): JsonObject {
  const read = parseYaml(text, { allowsRepeated: true, aliases })
  if (!read.ok) return fail(`${context}: error converting YAML to JSON: yaml: ${read.problem.fullMessage}`)
  const { value } = read
  if (value === null) return {}
  const kind = isList(value) ? 'array' : typeof value
  return typeof value === 'object' && !isList(value)
    ? value
    : fail(
        `${context}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`,
      )
}

/** Parses a values file, merging its documents if there are several. */
export function readValues(text: string, context: string): ValueMap {
  const aliases = newAliasUse()
  return splitYaml(text)
    .map(
      (subchart) =>
        fromJson(readTable(subchart.text, `${context}: cannot unmarshal yaml document`, aliases)) as ValueMap,
    )
    .reduce<ValueMap>(mergeMaps, {})
}

const STRING_FIELDS = [
  'apiVersion',
  'name',
  'version',
  'type',
  'description',
  'appVersion',
  'kubeVersion',
  'icon',
  'home',
] as const

const wrongType = (file: string, value: JsonValue, field: string, type: string): never =>
  fail(
    `cannot load ${file}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${isList(value) ? 'array' : typeof value} into Go struct field Metadata.${field} of type ${type}`,
  )

/** Helm reads a number or a boolean in a string field as its text, so `appVersion: 1.10` is "1.1". */
function withStrings(table: JsonObject, keys: readonly string[], file: string): JsonObject {
  const entries = Object.entries(table).filter(([, value]) => value !== null)
  return Object.fromEntries(
    entries.map(([key, value]) => {
      if (!keys.includes(key)) return [key, value]
      if (typeof value === 'object') return wrongType(file, value, key, 'string')
      return [key, typeof value === 'number' && !Number.isInteger(value) ? goFloat(value, 21) : String(value)]
    }),
  )
}

function readDependency(value: JsonValue, file: string): JsonObject {
  if (value === null) return invalid('dependencies must not contain empty or null nodes')
  if (!isTreeMap(value)) return wrongType(file, value, 'dependencies', 'v2.Dependency')
  const dependency = withStrings(value, ['name', 'version', 'repository', 'condition', 'alias'], file)
  const notList = ['tags', 'import-values'].find((key) => key in dependency && !isList(dependency[key]))
  return notList ? wrongType(file, dependency[notList]!, `dependencies.${notList}`, '[]string') : dependency
}

function readMetadataFile(text: string, file: string): JsonObject {
  const table = withStrings(readTable(text, `cannot load ${file}`), STRING_FIELDS, file)
  const { dependencies } = table
  if (dependencies === undefined) return table
  if (!isList(dependencies)) return wrongType(file, dependencies, 'dependencies', '[]*v2.Dependency')
  return { ...table, dependencies: dependencies.map((dependency) => readDependency(dependency, file)) }
}

/** A chart with `apiVersion: v1` lists its dependencies in requirements.yaml. */
function readMetadata(text: string, requirements = ''): Metadata {
  const table = { ...readMetadataFile(text, 'Chart.yaml'), ...readMetadataFile(requirements, 'requirements.yaml') }
  return { ...(table as Metadata), apiVersion: String(table.apiVersion ?? 'v1') }
}

const invalid = (message: string): never => fail(`validation: ${message}`)

function validateMetadata({ name, version, type, dependencies = [] }: Metadata): void {
  if (!name) invalid('chart.metadata.name is required')
  if (name.includes('/') || name === '.' || name === '..') invalid(`chart.metadata.name ${goQuote(name)} is invalid`)
  if (!version) invalid('chart.metadata.version is required')
  if (!parseSemver(version)) invalid(`chart.metadata.version ${goQuote(version)} is invalid`)
  if (type && type !== 'application' && type !== 'library')
    invalid('chart.metadata.type must be application or library')
  enforce(SUBCHARTS, dependencies.length)
  const names = dependencies.map((dependency) => dependency.alias || dependency.name)
  const duplicate = names.find((one, at) => names.indexOf(one) !== at)
  if (duplicate !== undefined) invalid(`more than one dependency with name or alias ${goQuote(duplicate)}`)
}

/** What the loading of one chart has used so far. */
interface LoadBudget {
  readonly subcharts: Budget
  readonly values: Budget
}

/** Loads the subcharts in `charts/`, sorted by directory name. */
function loadSubcharts(files: Files, name: string, budget: LoadBudget, depth: number): readonly Chart[] {
  const folders = new Map<string, [string, string][]>()
  for (const [path, text] of Object.entries(files)) {
    const [prefix, folder] = /^charts\/([^/._][^/]*)\//.exec(path) ?? []
    if (prefix === undefined || folder === undefined) continue
    if (!folders.has(folder)) folders.set(folder, [])
    folders.get(folder)!.push([path.slice(prefix.length), text])
  }
  spend(budget.subcharts, folders.size)
  return [...folders.keys()].sort().map((folder) => {
    const inside: Files = Object.fromEntries(folders.get(folder)!)
    return inside['Chart.yaml'] === undefined
      ? fail(`error unpacking subchart ${folder} in ${name}: Chart.yaml file is missing`)
      : loadChartAt(inside, budget, depth + 1)
  })
}

const RESERVED_PATHS = /^(Chart\.(yaml|lock)|values\.yaml|values\.schema\.json)$|^(templates|charts)\//

/** Loads a chart from its files. Throws a `TemplateError` if it is invalid. */
export const loadChart = (files: Files): Chart =>
  loadChartAt(files, { subcharts: newBudget(SUBCHARTS), values: newBudget(CHART_VALUES) }, 0)

function loadChartAt(files: Files, budget: LoadBudget, depth: number): Chart {
  enforce(SUBCHART_DEPTH, depth)
  const raw: Files = Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, text.replace(/^\ufeff/, '')]),
  )
  const text = raw['Chart.yaml']
  if (text === undefined) return fail('Chart.yaml file is missing')
  const metadata = readMetadata(text, raw['requirements.yaml'])
  const values = readValues(raw['values.yaml'] ?? '', 'cannot load values.yaml')
  spendOnValues(budget.values, values)
  validateMetadata(metadata)
  const filesMatching = (accept: (path: string) => boolean): Files =>
    Object.fromEntries(Object.entries(raw).filter(([path]) => accept(path)))
  const schema = raw['values.schema.json']
  return {
    metadata,
    raw,
    values,
    ...(schema !== undefined && { schema }),
    templates: filesMatching((path) => path.startsWith('templates/')),
    files: filesMatching((path) => !RESERVED_PATHS.test(path)),
    subcharts: loadSubcharts(raw, metadata.name, budget, depth),
  }
}

/** The files under `crds/` of the chart and its subcharts. They are installed first and never upgraded. */
export function crdFilesOf(chart: Chart, path = chart.metadata.name): readonly (readonly [string, string])[] {
  const own = Object.entries(chart.files)
    .filter(([name]) => /^crds\/.*\.(ya?ml|json)$/.test(name))
    .map(([name, text]) => [`${path}/${name}`, text] as const)
  return [
    ...own,
    ...chart.subcharts.flatMap((subchart) => crdFilesOf(subchart, `${path}/charts/${subchart.metadata.name}`)),
  ]
}

interface IgnoreRule {
  readonly pattern: ReturnType<typeof globPattern>
  readonly negates: boolean
  readonly onlyFolders: boolean
  readonly wholePath: boolean
}

function parseIgnoreRule(line: string): IgnoreRule {
  const rule = line.replace(/^!/, '').replace(/\/$/, '')
  return {
    pattern: globPattern(rule.replace(/^\//, '').replace(/[{}]/g, '\\$&')),
    negates: line.startsWith('!'),
    onlyFolders: line.endsWith('/'),
    wholePath: rule.includes('/'),
  }
}

/** Builds a predicate for the paths that `.helmignore` excludes. */
export function parseHelmignore(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = text.split('\n').map((line) => line.trim())
  const rules = [...lines.filter((line) => line !== '' && !line.startsWith('#')), 'templates/.?*'].map(parseIgnoreRule)
  return (path, isFolder) => {
    for (const { pattern, negates, onlyFolders, wholePath } of rules) {
      const matches = pattern?.matches(wholePath ? path : path.slice(path.lastIndexOf('/') + 1))
      if (negates && (!matches || (onlyFolders && !isFolder))) return true
      if (!negates && matches && (!onlyFolders || isFolder)) return true
    }
    return false
  }
}

export const isLibrary = ({ metadata }: Chart): boolean => metadata.type?.toLowerCase() === 'library'

/** The `.Chart` object of templates, with zero values for missing fields. */
export function metadataValue({ metadata, enabledDependencies }: Chart, isRoot: boolean): Value {
  const fields = fromJson({ ...metadata, dependencies: enabledDependencies ?? [] }) as ValueMap
  const text = (key: string): Value => fields[key] ?? ''
  const list = (key: string): readonly Value[] => (Array.isArray(fields[key]) ? (fields[key] as readonly Value[]) : [])
  return {
    APIVersion: text('apiVersion'),
    Annotations: typed(
      Object.fromEntries(
        Object.entries(isMap(fields.annotations) ? fields.annotations : {}).map(([key, value]) => [
          key,
          String(value ?? ''),
        ]),
      ),
      'map[string]string',
    ),
    AppVersion: text('appVersion'),
    Condition: text('condition'),
    Dependencies: list('dependencies').map(capitalized),
    Deprecated: fields.deprecated ?? false,
    Description: text('description'),
    Home: text('home'),
    Icon: text('icon'),
    IsRoot: isRoot,
    Keywords: list('keywords'),
    KubeVersion: text('kubeVersion'),
    Maintainers: list('maintainers').map(capitalized),
    Name: text('name'),
    Sources: list('sources'),
    Tags: text('tags'),
    Type: text('type'),
    Version: text('version'),
  }
}

const capitalized = (value: Value): Value =>
  isMap(value)
    ? Object.fromEntries(
        Object.entries(value).map(([key, item]) => [
          key === 'url' ? 'URL' : key[0]!.toUpperCase() + key.slice(1),
          item,
        ]),
      )
    : value

/** The chart and its subcharts at any depth. */
export const allCharts = (chart: Chart): readonly Chart[] => [chart, ...chart.subcharts.flatMap(allCharts)]
