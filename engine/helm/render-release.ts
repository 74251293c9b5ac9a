/**
 * Renders a release from a chart and the user's values, without installing it.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/action.go, pkg/cli/values/options.go
 */

import { discover, groupVersion, pathOf, resourceForKind } from '../kubectl/discovery.ts'
import { isKubectlError } from '../kubectl/errors.ts'
import { readFile } from '../kubectl/paths.ts'
import { functions } from '../lang/go-template/call.ts'
import { catchTemplateError, fail, isTemplateError, rejectInput } from '../lang/go-template/errors.ts'
import { isMap, METHODS, PRINTED, TYPE, type Value, type ValueMap } from '../lang/go-template/values.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import { type Chart, type Files, readValues } from './chart/chart.ts'
import { mergeMaps, type Table } from './chart/coalesce.ts'
import { coalesceValues, missingDependencies, processDependencies } from './chart/dependencies.ts'
import { type ReleaseOptions, type RenderEnvironment, render } from './chart/render.ts'
import { validateAgainstSchema } from './chart/schema.ts'
import { parseConstraint, parseSemver, satisfies } from './chart/semver.ts'
import { parseInto, parseLiteralInto, typedValue, type ValueParser } from './chart/strvals.ts'
import { type HelmContext, requestOrUndefined, toHelmError } from './context.ts'
import { fromJson } from './functions/formats.ts'
import { KNOWN_VERSIONS } from './known-versions.ts'
import { type DocumentCache, type Hook, type Manifest, sortManifests, sourceText } from './manifests.ts'
import { HELM_VERSION, KUBE_CLIENT_VERSION } from './version.ts'

function readText(ctx: HelmContext, path: string): string {
  const text = path.trim() === '-' ? ctx.session.client.stdin : readFile(ctx.session.client, path)
  return text === undefined ? fail(`open ${path}: no such file or directory`) : String(text)
}

/** Runs a function and prefixes the message of any `TemplateError`. */
export function withErrorPrefix<Result>(prefix: string, run: () => Result): Result {
  const result = catchTemplateError(run)
  return isTemplateError(result) ? fail(prefix + result.message, result) : result
}

/** Merges the values files in order, then applies the --set flags. */
export function mergeUserValues(ctx: HelmContext): ValueMap {
  const { flags } = ctx
  const files = flags.list('values').map((path) => readValues(readText(ctx, path), `failed to parse ${path}`))
  let table = files.reduce<ValueMap>(mergeMaps, {}) as Table
  for (const line of flags.list('set-json')) {
    if (line.trim().startsWith('{')) table = mergeMaps(table, jsonTable(line)) as Table
    else if (isTemplateError(catchTemplateError(() => parseInto(table, line, 'json'))))
      fail(`failed parsing --set-json data ${line}`)
  }
  const each = (name: string, parseValue: ValueParser): void => {
    for (const line of flags.list(name))
      withErrorPrefix(`failed parsing --${name} data: `, () => parseInto(table, line, parseValue))
  }
  each('set', typedValue)
  each('set-string', (text) => text)
  each('set-file', (path) => readText(ctx, path))
  for (const line of flags.list('set-literal'))
    withErrorPrefix('failed parsing --set-literal data: ', () => parseLiteralInto(table, line))
  return table
}

function jsonTable(line: string): ValueMap {
  try {
    return fromJson(parseStandardJson(line)) as ValueMap
  } catch {
    return fail(`failed parsing --set-json data JSON: ${line}`)
  }
}

const VERSION = /^v?(\d+)\.(\d+)/

/** Helm compares and prints a version without the suffix of its provider, such as `-eks-abc`. */
const withoutSuffix = (version: string): string => version.replace(/[-+].*/, '')

/** `onMiss` is called with each API that a template queries and that is not listed. */
export function capabilitiesWith(
  version: string,
  apiVersions: readonly string[],
  onMiss?: (name: string) => void,
): Value {
  const [, Major = '', Minor = ''] = VERSION.exec(version) ?? []
  const isListed = (name: string): boolean => {
    if (!apiVersions.includes(name)) onMiss?.(name)
    return apiVersions.includes(name)
  }
  const has = functions({ 'Has(string) bool': isListed })
  return {
    [TYPE]: '*common.Capabilities',
    KubeVersion: {
      [TYPE]: 'common.KubeVersion',
      [PRINTED]: withoutSuffix(version),
      [METHODS]: functions({ 'GitVersion() string': () => version, 'String() string': () => withoutSuffix(version) }),
      Version: version,
      Major,
      Minor,
    },
    APIVersions: Object.assign([...apiVersions], { [METHODS]: has, [TYPE]: 'common.VersionSet' }),
    HelmVersion: {
      [TYPE]: 'version.BuildInfo',
      Version: HELM_VERSION,
      GitCommit: '3e5ed4bb52cdc2b6984150f9ae4b97fd441b52f9',
      GitTreeState: 'clean',
      GoVersion: 'go1.26.3',
      KubeClientVersion: KUBE_CLIENT_VERSION,
    },
  }
}

/** The Kubernetes version that `helm template` assumes. */
const DEFAULT_KUBE_VERSION = `${KUBE_CLIENT_VERSION}.0`

const defaultCapabilities = (ctx: HelmContext): Value => {
  const { flags } = ctx
  const kubeVersion = flags.names.includes('kube-version') ? flags.text('kube-version') : DEFAULT_KUBE_VERSION
  const extraVersions = flags.names.includes('api-versions') ? flags.list('api-versions') : []
  return capabilitiesWith(kubeVersion.startsWith('v') ? kubeVersion : `v${kubeVersion}`, [
    ...KNOWN_VERSIONS,
    ...extraVersions,
  ])
}

function clusterCapabilities(ctx: HelmContext): Value {
  const version = requestOrUndefined(ctx, { method: 'GET', path: '/version' })
  const resources = discover(ctx.session)
  if (isKubectlError(resources)) return fail(toHelmError(resources).message)
  const names = resources.flatMap((resource) => [groupVersion(resource), `${groupVersion(resource)}/${resource.kind}`])
  return capabilitiesWith(String(version?.gitVersion), [...new Set(names)])
}

function lookupObject(ctx: HelmContext, apiVersion: string, kind: string, namespace: string, name: string): Value {
  const resource = resourceForKind(ctx.session, apiVersion, kind)
  if (isKubectlError(resource) || !resource)
    return fail(`unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}`)
  const found = requestOrUndefined(ctx, {
    method: 'GET',
    path: pathOf(resource, namespace || undefined, name || undefined),
  })
  return found ? fromJson(found) : {}
}

export function renderEnvironmentOf(ctx: HelmContext, usesCluster: boolean): RenderEnvironment {
  const { client } = ctx.session
  return {
    draw: client.draw,
    nowUnix: client.nowUnix,
    capabilities: usesCluster ? clusterCapabilities(ctx) : defaultCapabilities(ctx),
    lookup: usesCluster ? (...args) => lookupObject(ctx, ...args) : () => ({}),
  }
}

export interface Rendered {
  readonly chart: Chart
  readonly manifests: readonly Manifest[]
  readonly hooks: readonly Hook[]
  readonly notes: string
  /** The output of each template, before it is split into documents. */
  readonly files: Files
}

export function checkDependencies(chart: Chart): void {
  const missing = missingDependencies(chart)
  if (missing.length > 0)
    fail(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    )
}

function checkKubeVersion({ metadata: { kubeVersion } }: Chart, capabilities: Value): void {
  const version = isMap(capabilities) && isMap(capabilities.KubeVersion) ? String(capabilities.KubeVersion.Version) : ''
  const constraint = kubeVersion ? parseConstraint(kubeVersion) : undefined
  const found = parseSemver(withoutSuffix(version))
  if (kubeVersion && !(constraint && found && satisfies(constraint, found)))
    fail(`chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${version}`)
}

const NOTES = 'NOTES.txt'

function notesIn(files: Files, chart: Chart, all: boolean): string {
  const own = `${chart.metadata.name}/templates/${NOTES}`
  const paths = Object.keys(files).filter((path) => (all ? path.endsWith(NOTES) : path === own))
  return paths.map((path) => files[path]!).join('\n')
}

export interface RenderOptions {
  readonly release: ReleaseOptions
  readonly values: ValueMap
  readonly environment: RenderEnvironment
  readonly withAllNotes?: boolean
  readonly skipsSchemaValidation?: boolean
  readonly documents?: DocumentCache | undefined
  /** Receives the rendered output if it is not valid YAML. */
  readonly onInvalidYaml?: (text: string) => void
}

export function renderRelease(loaded: Chart, options: RenderOptions): Rendered {
  const { release, values: supplied, environment, withAllNotes = false, skipsSchemaValidation = false } = options
  const chart = processDependencies(loaded, supplied)
  const values = coalesceValues(chart, supplied)
  const schemaErrors = skipsSchemaValidation ? '' : validateAgainstSchema(chart, values)
  if (schemaErrors)
    rejectInput(`values don't meet the specifications of the schema(s) in the following chart(s):\n${schemaErrors}`)
  checkKubeVersion(chart, environment.capabilities)
  const files = render(chart, values, release, environment)
  const objects = Object.fromEntries(Object.entries(files).filter(([path]) => !path.endsWith(NOTES)))
  const sorted = catchTemplateError(() => sortManifests(objects, options.documents))
  if (!isTemplateError(sorted)) return { chart, ...sorted, files: objects, notes: notesIn(files, chart, withAllNotes) }
  const texts = Object.entries(objects).filter(([, text]) => text.trim() !== '')
  options.onInvalidYaml?.(texts.map(([path, text]) => sourceText(path, text)).join(''))
  return fail(sorted.message)
}
