/**
 * The commands that read releases: `helm list`, `status`, `history` and `get`.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd
 */

import { isKubectlError } from '../../kubectl/errors.ts'
import { type Columns, tableColumns } from '../../kubectl/printers/server-table.ts'
import { ACCEPT_TABLE, requestObject, writeStdout } from '../../kubectl/session.ts'
import { fail } from '../../lang/go-template/errors.ts'
import { toJson, type ValueMap } from '../../lang/go-template/values.ts'
import { compileRe2 } from '../../lang/regexp/lazy-re2.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { parseUnix } from '../../std/time.ts'
import { formatYaml } from '../../std/yaml.ts'
import { releaseResources } from '../action.ts'
import { coalesceTables, type Table } from '../chart/coalesce.ts'
import { type HelmCommand, type HelmContext, namespaceOf } from '../context.ts'
import { OUTPUT_FLAG } from '../flags.ts'
import { formatTime } from '../functions/dates.ts'
import { fromJson } from '../functions/formats.ts'
import { pathTo, type ResourceInfo } from '../kube-client.ts'
import { sourceText } from '../manifests.ts'
import { chartName, formatAnsicTime, formatGoTime, printAs, releaseData, releaseText } from '../print.ts'
import { getRelease, historyOf, listReleases, type Release } from '../storage.ts'
import { tableText } from '../table.ts'

const STATES = ['deployed', 'failed', 'superseded', 'uninstalled', 'uninstalling', 'pending'] as const

/** The last revision of each release. */
function latestOf(releases: readonly Release[]): readonly Release[] {
  const latest = new Map<string, Release>()
  for (const release of releases) {
    const key = `${release.namespace}/${release.name}`
    if ((latest.get(key)?.version ?? 0) < release.version) latest.set(key, release)
  }
  return [...latest.values()]
}

function matchesFilters({ flags }: HelmContext, { info, name }: Release): boolean {
  const states = STATES.filter((statusFlag) => flags.on(statusFlag))
  const pattern = compileRe2(flags.text('filter'))
  return (
    (states.length === 0 || states.some((statusFlag) => info.status.startsWith(statusFlag))) &&
    ('problem' in pattern || pattern.test(name))
  )
}

function compareReleases({ flags }: HelmContext, a: Release, b: Release): number {
  const [left, right] = flags.on('date') ? [a.info.last_deployed, b.info.last_deployed] : [a.name, b.name]
  const direction = flags.on('reverse') ? -1 : 1
  return left === right ? 0 : (left < right ? -1 : 1) * direction
}

function list(ctx: HelmContext): void {
  const { flags, session } = ctx
  const all = listReleases(ctx, flags.on('all-namespaces') ? undefined : namespaceOf(ctx), flags.text('selector'))
  const filter = compileRe2(flags.text('filter'))
  if ('problem' in filter) fail(filter.problem)
  const offset = flags.number('offset')
  const found = latestOf(all)
    .filter((release) => matchesFilters(ctx, release))
    .toSorted((a, b) => compareReleases(ctx, a, b))
    .slice(offset, offset + (flags.number('max') || all.length))
  if (flags.on('short') && flags.text('output') === 'table')
    return writeStdout(session, found.map(({ name }) => `${name}\n`).join(''))
  const format = flags.text('time-format')
  const rows = found.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: format
      ? formatTime(format, parseUnix(release.info.last_deployed)!)
      : formatGoTime(release.info.last_deployed),
    status: release.info.status,
    chart: chartName(release),
    app_version: release.chart.metadata.appVersion ?? '',
  }))
  const headings = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']
  const cells = rows.map((row) => Object.values(row))
  printAs(
    ctx,
    () => (flags.on('short') ? rows.map(({ name }) => name) : rows),
    () =>
      flags.on('no-headers') && cells.length === 0
        ? '\n'
        : tableText(flags.on('no-headers') ? cells : [headings, ...cells]),
  )
}

const tableOf = (columns: Columns): string => alignRows([columns.headers, ...columns.rows])

function fetchTable(
  ctx: HelmContext,
  path: string,
  query: Readonly<Record<string, string>> = {},
): JsonObject | undefined {
  const table = requestObject(ctx.session, {
    method: 'GET',
    path,
    accept: ACCEPT_TABLE,
    query: { includeObject: 'Object', ...query },
  })
  return isKubectlError(table) ? undefined : table
}

const PLAIN_TABLE = {
  wide: false,
  noHeaders: false,
  withNamespace: false,
  kind: '',
  showLabels: false,
  labelColumns: [],
}

const KINDS_WITH_SELECTOR = ['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job']

function relatedPods(ctx: HelmContext, { resource, namespace, object }: ResourceInfo): JsonObject | undefined {
  const labels = jsonAtPath(object, 'spec', 'selector', 'matchLabels')
  if (!KINDS_WITH_SELECTOR.includes(resource.kind) || !isMap(labels)) return undefined
  const labelSelector = Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
  return fetchTable(ctx, `/api/v1/namespaces/${namespace}/pods`, { labelSelector })
}

/** The RESOURCES section: a table for each kind, and the Pods that the workloads select. */
function resourcesText(ctx: HelmContext, release: Release): string {
  const sections = new Map<string, string>()
  const add = (title: string, table: JsonObject | undefined): void => {
    if (table) sections.set(title, (sections.get(title) ?? '') + tableOf(tableColumns(table, PLAIN_TABLE)))
  }
  const items = releaseResources(ctx, release)
  for (const item of items) add(`${item.resource.version}/${item.resource.kind}`, fetchTable(ctx, pathTo(item)))
  for (const item of items) add('v1/Pod(related)', relatedPods(ctx, item))
  return [...sections].map(([title, text]) => `==> ${title}\n${text}\n`).join('')
}

function status(ctx: HelmContext): void {
  const release = getRelease(ctx, namespaceOf(ctx), ctx.args[0]!, ctx.flags.number('revision'))
  printAs(
    ctx,
    () => releaseData(release),
    () => releaseText(release, { resources: resourcesText(ctx, release) }),
  )
}

function history(ctx: HelmContext): void {
  const found = historyOf(ctx, namespaceOf(ctx), ctx.args[0]!).slice(-ctx.flags.number('max'))
  const rows = found.map((release) => ({
    revision: release.version,
    updated: release.info.last_deployed,
    status: release.info.status,
    chart: chartName(release),
    app_version: release.chart.metadata.appVersion ?? '',
    description: release.info.description,
  }))
  const headings = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION']
  const cells = rows.map((row) => Object.values({ ...row, updated: formatAnsicTime(row.updated) }).map(String))
  printAs(
    ctx,
    () => rows,
    () => tableText([headings, ...cells]),
  )
}

const requestedRelease = (ctx: HelmContext): Release =>
  getRelease(ctx, namespaceOf(ctx), ctx.args[0]!, ctx.flags.number('revision'))

/** The chart's default values, coalesced with the user-supplied ones. */
function computedValues({ chart, config = {} }: Release): JsonValue {
  const overrides = fromJson(config) as Table
  return toJson(coalesceTables({ ...overrides }, fromJson(chart.values) as ValueMap as Table, { keepsNulls: false }))
}

function getValues(ctx: HelmContext): void {
  const release = requestedRelease(ctx)
  const values = ctx.flags.on('all') ? computedValues(release) : (release.config ?? null)
  const heading = ctx.flags.on('all') ? 'COMPUTED VALUES:' : 'USER-SUPPLIED VALUES:'
  printAs(
    ctx,
    () => values,
    () => `${heading}\n${formatYaml(values)}`,
  )
}

const hooksText = ({ hooks = [] }: Release): string =>
  hooks.map((hook) => `${sourceText(hook.path, hook.manifest)}`).join('')

function getAll(ctx: HelmContext): void {
  const release = requestedRelease(ctx)
  const supplied = `USER-SUPPLIED VALUES:\n${formatYaml(release.config ?? null)}\n`
  const computed = `COMPUTED VALUES:\n${formatYaml(computedValues(release))}\n`
  writeStdout(
    ctx.session,
    releaseText(release, { withChart: true, extraText: supplied + computed, withManifest: true }),
  )
}

function getMetadata(ctx: HelmContext): void {
  const release = requestedRelease(ctx)
  const { metadata } = release.chart
  const fields = {
    name: release.name,
    chart: metadata.name,
    version: metadata.version,
    appVersion: metadata.appVersion ?? '',
    namespace: release.namespace,
    revision: release.version,
    status: release.info.status,
    deployedAt: formatTime('2006-01-02T15:04:05Z', parseUnix(release.info.last_deployed)!),
    applyMethod: 'server-side apply',
  }
  const names = [
    'NAME',
    'CHART',
    'VERSION',
    'APP_VERSION',
    'NAMESPACE',
    'REVISION',
    'STATUS',
    'DEPLOYED_AT',
    'APPLY_METHOD',
  ]
  const lines = Object.values(fields).map((value, at) => `${names[at]}: ${value}\n`)
  printAs(
    ctx,
    () => fields,
    () => lines.join(''),
  )
}

const REVISION = { revision: { kind: 'int', help: 'the revision; defaults to the latest' } } as const

const getSubcommand = (
  name: string,
  short: string,
  run: (ctx: HelmContext) => void,
  extraFlags: HelmCommand['flags'] = {},
): HelmCommand => ({
  name,
  usage: 'RELEASE_NAME',
  short,
  argCount: [1, 1],
  flags: { ...REVISION, ...extraFlags },
  run,
})

const GET: readonly HelmCommand[] = [
  getSubcommand('all', 'download all information for a named release', getAll, {
    template: {
      kind: 'string',
      help: 'a template for the output',
      notModelled: 'use one of the other commands, and jq',
    },
  }),
  getSubcommand('hooks', 'download all hooks for a named release', (ctx) =>
    writeStdout(ctx.session, `${hooksText(requestedRelease(ctx))}\n`),
  ),
  getSubcommand('manifest', 'download the manifest for a named release', (ctx) =>
    writeStdout(ctx.session, `${requestedRelease(ctx).manifest}\n`),
  ),
  getSubcommand('metadata', 'fetch metadata for a given release', getMetadata, OUTPUT_FLAG),
  getSubcommand('notes', 'download the notes for a named release', (ctx) => {
    const { notes } = requestedRelease(ctx).info
    if (notes) writeStdout(ctx.session, `NOTES:\n${notes}\n`)
  }),
  getSubcommand('values', 'download the values file for a named release', getValues, {
    ...OUTPUT_FLAG,
    all: { kind: 'bool', short: 'a', help: 'include the default values of the chart' },
  }),
]

const statusFlag = (name: string): HelmCommand['flags'][string] => ({
  kind: 'bool',
  help: `only releases that are ${name}`,
})

export const INSPECT_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'list',
    aliases: ['ls'],
    usage: '',
    short: 'list releases',
    argCount: [0, 0],
    flags: {
      ...OUTPUT_FLAG,
      ...Object.fromEntries(STATES.map((name) => [name, statusFlag(name)])),
      'all-namespaces': { kind: 'bool', short: 'A', help: 'list releases in all namespaces' },
      date: { kind: 'bool', short: 'd', help: 'the oldest first' },
      filter: { kind: 'string', short: 'f', help: 'only names that match this regular expression' },
      max: { kind: 'int', short: 'm', default: '256', help: 'the maximum number of releases' },
      'no-headers': { kind: 'bool', help: 'without headings' },
      offset: { kind: 'int', help: 'the number of releases to skip' },
      reverse: { kind: 'bool', short: 'r', help: 'reverse the sort order' },
      selector: { kind: 'string', short: 'l', help: 'filter by a label selector on the release Secrets' },
      short: { kind: 'bool', short: 'q', help: 'names only' },
      'time-format': { kind: 'string', help: 'the time format, as a Go layout' },
    },
    run: list,
  },
  {
    name: 'status',
    usage: 'RELEASE_NAME',
    short: 'display the status of the named release',
    argCount: [1, 1],
    flags: { ...OUTPUT_FLAG, ...REVISION },
    run: status,
  },
  {
    name: 'history',
    aliases: ['hist'],
    usage: 'RELEASE_NAME',
    short: 'fetch release history',
    argCount: [1, 1],
    flags: { ...OUTPUT_FLAG, max: { kind: 'int', default: '256', help: 'the maximum number of revisions' } },
    run: history,
  },
  {
    name: 'get',
    usage: '',
    short: 'download extended information of a named release',
    argCount: [0, 0],
    flags: {},
    commands: GET,
  },
]
