/**
 * Renders a release from a chart and the user's values, without installing it.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/action.go, pkg/cli/values/options.go
 */
import { discover, groupVersion, pathOf, resourceForKind } from '../kubectl/discovery.ts'
import { readFile } from '../kubectl/paths.ts'
import { isRefusal } from '../kubectl/refusal.ts'
import { functions } from '../lang/go-template/call.ts'
import { fail, isFault, orFault } from '../lang/go-template/fault.ts'
import { isMap, METHODS, PRINTED, TYPE, type Value, type ValueMap } from '../lang/go-template/values.ts'
import { type Chart, type Files, readValues } from './chart/chart.ts'
import { missingParts, valuesOf, withWantedParts } from './chart/parts.ts'
import { type ReleaseFacts, render, type Surroundings } from './chart/render.ts'
import { problemsWith } from './chart/schema.ts'
import { type Meaning, setInto, setLiterally, typedValue } from './chart/set.ts'
import { merged, type Table } from './chart/tables.ts'
import { readConstraint, readVersion, satisfies } from './chart/versions.ts'
import { fromJson } from './functions/formats.ts'
import { KNOWN_VERSIONS } from './known-versions.ts'
import { type Hook, type Manifest, sortManifests, sourceText } from './manifests.ts'
import { faultOf, find, type Work } from './work.ts'

function readText(work: Work, path: string): string {
  const text = path.trim() === '-' ? work.session.client.stdin : readFile(work.session.client, path)
  return text === undefined ? fail(`open ${path}: no such file or directory`) : String(text)
}

/** Runs a function and prefixes the message of any fault. */
export function within<Result>(words: string, run: () => Result): Result {
  const result = orFault(run)
  return isFault(result) ? fail(words + result.fault, result) : result
}

/** Merges the values files in order, then applies the --set flags. */
export function valuesGiven(work: Work): ValueMap {
  const { flags } = work
  const files = flags.list('values').map((path) => readValues(readText(work, path), `failed to parse ${path}`))
  let table = files.reduce<ValueMap>(merged, {}) as Table
  for (const line of flags.list('set-json')) {
    if (line.trim().startsWith('{')) table = merged(table, jsonTable(line)) as Table
    else if (isFault(orFault(() => setInto(table, line, 'json')))) fail(`failed parsing --set-json data ${line}`)
  }
  const each = (name: string, meaning: Meaning): void => {
    for (const line of flags.list(name)) within(`failed parsing --${name} data: `, () => setInto(table, line, meaning))
  }
  each('set', typedValue)
  each('set-string', (text) => text)
  each('set-file', (path) => readText(work, path))
  for (const line of flags.list('set-literal'))
    within('failed parsing --set-literal data: ', () => setLiterally(table, line))
  return table
}

function jsonTable(line: string): ValueMap {
  try {
    return fromJson(JSON.parse(line)) as ValueMap
  } catch {
    return fail(`failed parsing --set-json data JSON: ${line}`)
  }
}

const VERSION = /^v?(\d+)\.(\d+)/

export function capabilitiesWith(version: string, apiVersions: readonly string[]): Value {
  const [, Major = '', Minor = ''] = VERSION.exec(version) ?? []
  const has = functions({ 'Has(string) bool': (name: string) => apiVersions.includes(name) })
  return {
    [TYPE]: '*common.Capabilities',
    KubeVersion: {
      [TYPE]: 'common.KubeVersion',
      [PRINTED]: version,
      [METHODS]: functions({ 'GitVersion() string': () => version, 'String() string': () => version }),
      Version: version,
      Major,
      Minor,
    },
    APIVersions: Object.assign([...apiVersions], { [METHODS]: has, [TYPE]: 'common.VersionSet' }),
    HelmVersion: {
      [TYPE]: 'version.BuildInfo',
      Version: 'v4.2.0',
      GitCommit: '3e5ed4bb52cdc2b6984150f9ae4b97fd441b52f9',
      GitTreeState: 'clean',
      GoVersion: 'go1.26.3',
      KubeClientVersion: 'v1.36',
    },
  }
}

/** The Kubernetes version that `helm template` assumes. */
const USUAL = 'v1.36.0'

const aloneWith = (work: Work): Value => {
  const { flags } = work
  const wanted = flags.names.includes('kube-version') ? flags.text('kube-version') : USUAL
  const more = flags.names.includes('api-versions') ? flags.list('api-versions') : []
  return capabilitiesWith(wanted.startsWith('v') ? wanted : `v${wanted}`, [...KNOWN_VERSIONS, ...more])
}

function clusterWith(work: Work): Value {
  const version = find(work, { method: 'GET', path: '/version' })
  const resources = discover(work.session)
  if (isRefusal(resources)) return fail(faultOf(resources).fault)
  const names = resources.flatMap((resource) => [groupVersion(resource), `${groupVersion(resource)}/${resource.kind}`])
  return capabilitiesWith(String(version?.gitVersion), [...new Set(names)])
}

function lookedUp(work: Work, apiVersion: string, kind: string, namespace: string, name: string): Value {
  const resource = resourceForKind(work.session, apiVersion, kind)
  if (isRefusal(resource) || !resource)
    return fail(`unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}`)
  const found = find(work, { method: 'GET', path: pathOf(resource, namespace || undefined, name || undefined) })
  return found ? fromJson(found) : {}
}

export function surroundingsOf(work: Work, asksCluster: boolean): Surroundings {
  const { client } = work.session
  return {
    draw: client.draw,
    nowUnix: client.nowUnix,
    capabilities: asksCluster ? clusterWith(work) : aloneWith(work),
    lookup: asksCluster ? (...asked) => lookedUp(work, ...asked) : () => ({}),
  }
}

export interface Rendered {
  readonly chart: Chart
  readonly manifests: readonly Manifest[]
  readonly hooks: readonly Hook[]
  readonly notes: string
}

export function checkParts(chart: Chart): void {
  const missing = missingParts(chart)
  if (missing.length > 0)
    fail(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    )
}

function checkVersion({ metadata: { kubeVersion } }: Chart, capabilities: Value): void {
  const version = isMap(capabilities) && isMap(capabilities.KubeVersion) ? String(capabilities.KubeVersion.Version) : ''
  const constraint = kubeVersion ? readConstraint(kubeVersion) : undefined
  const found = readVersion(version)
  if (kubeVersion && !(constraint && found && satisfies(constraint, found)))
    fail(`chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${version}`)
}

const NOTES = 'NOTES.txt'

function notesIn(files: Files, chart: Chart, all: boolean): string {
  const own = `${chart.metadata.name}/templates/${NOTES}`
  const paths = Object.keys(files).filter((path) => (all ? path.endsWith(NOTES) : path === own))
  return paths.map((path) => files[path]!).join('\n')
}

export interface Wish {
  readonly release: ReleaseFacts
  readonly values: ValueMap
  readonly surroundings: Surroundings
  readonly withAllNotes?: boolean
  readonly isUnchecked?: boolean
  /** Receives the rendered output if it is not valid YAML. */
  readonly onUnreadable?: (text: string) => void
}

export function rendered(whole: Chart, wish: Wish): Rendered {
  const { release, values: given, surroundings, withAllNotes = false, isUnchecked = false } = wish
  const chart = withWantedParts(whole, given)
  const values = valuesOf(chart, given)
  const problems = isUnchecked ? '' : problemsWith(chart, values)
  if (problems) fail(`values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`)
  checkVersion(chart, surroundings.capabilities)
  const files = render(chart, values, release, surroundings)
  const objects = Object.fromEntries(Object.entries(files).filter(([path]) => !path.endsWith(NOTES)))
  const sorted = orFault(() => sortManifests(objects))
  if (!isFault(sorted)) return { chart, ...sorted, notes: notesIn(files, chart, withAllNotes) }
  const texts = Object.entries(objects).filter(([, text]) => text.trim() !== '')
  wish.onUnreadable?.(texts.map(([path, text]) => sourceText(path, text)).join(''))
  return fail(sorted.fault)
}
