/**
 * The commands that read releases: `helm list`, `status`, `history` and `get`.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd
 */
import { type Columns, tableColumns } from '../../kubectl/printers/server-table.ts'
import { isRefusal } from '../../kubectl/refusal.ts'
import { ACCEPT_TABLE, ask, say } from '../../kubectl/session.ts'
import { toTree, type ValueMap } from '../../lang/go-template/values.ts'
import { goPattern } from '../../lang/regexp/go-pattern.ts'
import { alignRows } from '../../std/table.ts'
import { parseUnix } from '../../std/time.ts'
import { isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import { layOver, type Table } from '../chart/tables.ts'
import { itemsFor } from '../errand.ts'
import { OUTPUT_FLAG } from '../flags.ts'
import { formatTime } from '../functions/dates.ts'
import { fromJson } from '../functions/formats.ts'
import { sourceText } from '../manifests.ts'
import { type Item, pathTo } from '../objects.ts'
import { atText, chartName, printAs, releaseData, releaseText, whenText } from '../print.ts'
import { historyOf, type Release, releaseOf, releasesIn } from '../releases.ts'
import { tableText } from '../table.ts'
import { type HelmCommand, namespaceOf, type Work } from '../work.ts'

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

function isAsked({ flags }: Work, { info, name }: Release): boolean {
  const states = STATES.filter((state) => flags.on(state))
  const pattern = goPattern(flags.text('filter'))
  return (
    (states.length === 0 || states.some((state) => info.status.startsWith(state))) &&
    (!(pattern instanceof RegExp) || pattern.test(name))
  )
}

function order({ flags }: Work, a: Release, b: Release): number {
  const [left, right] = flags.on('date') ? [a.info.last_deployed, b.info.last_deployed] : [a.name, b.name]
  const turned = flags.on('reverse') ? -1 : 1
  return left === right ? 0 : (left < right ? -1 : 1) * turned
}

function list(work: Work): void {
  const { flags, session } = work
  const all = releasesIn(work, flags.on('all-namespaces') ? undefined : namespaceOf(work), flags.text('selector'))
  const offset = flags.number('offset')
  const found = latestOf(all)
    .filter((release) => isAsked(work, release))
    .toSorted((a, b) => order(work, a, b))
    .slice(offset, offset + (flags.number('max') || all.length))
  if (flags.on('short') && flags.text('output') === 'table')
    return say(session, found.map(({ name }) => `${name}\n`).join(''))
  const format = flags.text('time-format')
  const rows = found.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: format ? formatTime(format, parseUnix(release.info.last_deployed)!) : atText(release.info.last_deployed),
    status: release.info.status,
    chart: chartName(release),
    app_version: release.chart.metadata.appVersion ?? '',
  }))
  const headings = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']
  const cells = rows.map((row) => Object.values(row))
  printAs(
    work,
    () => (flags.on('short') ? rows.map(({ name }) => name) : rows),
    () =>
      flags.on('no-headers') && cells.length === 0
        ? '\n'
        : tableText(flags.on('no-headers') ? cells : [headings, ...cells]),
  )
}

const tableOf = (columns: Columns): string => alignRows([columns.headers, ...columns.rows])

function asked(work: Work, path: string, query: Readonly<Record<string, string>> = {}): TreeMap | undefined {
  const table = ask(work.session, {
    method: 'GET',
    path,
    accept: ACCEPT_TABLE,
    query: { includeObject: 'Object', ...query },
  })
  return isRefusal(table) ? undefined : table
}

const PLAIN = { wide: false, noHeaders: false, withNamespace: false, kind: '', showLabels: false, labelColumns: [] }

const SELECTING = ['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job']

function relatedPods(work: Work, { resource, namespace, object }: Item): TreeMap | undefined {
  const labels = treeAt(object, 'spec', 'selector', 'matchLabels')
  if (!SELECTING.includes(resource.kind) || !isMap(labels)) return undefined
  const labelSelector = Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
  return asked(work, `/api/v1/namespaces/${namespace}/pods`, { labelSelector })
}

/** The RESOURCES section: a table for each kind, and the Pods that the workloads select. */
function resourcesText(work: Work, release: Release): string {
  const sections = new Map<string, string>()
  const add = (title: string, table: TreeMap | undefined): void => {
    if (table) sections.set(title, (sections.get(title) ?? '') + tableOf(tableColumns(table, PLAIN)))
  }
  const items = itemsFor(work, release)
  for (const item of items) add(`${item.resource.version}/${item.resource.kind}`, asked(work, pathTo(item)))
  for (const item of items) add('v1/Pod(related)', relatedPods(work, item))
  return [...sections].map(([title, text]) => `==> ${title}\n${text}\n`).join('')
}

function status(work: Work): void {
  const release = releaseOf(work, namespaceOf(work), work.args[0]!, work.flags.number('revision'))
  printAs(
    work,
    () => releaseData(release),
    () => releaseText(release, { resources: resourcesText(work, release) }),
  )
}

function history(work: Work): void {
  const found = historyOf(work, namespaceOf(work), work.args[0]!).slice(-work.flags.number('max'))
  const rows = found.map((release) => ({
    revision: release.version,
    updated: release.info.last_deployed,
    status: release.info.status,
    chart: chartName(release),
    app_version: release.chart.metadata.appVersion ?? '',
    description: release.info.description,
  }))
  const headings = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION']
  const cells = rows.map((row) => Object.values({ ...row, updated: whenText(row.updated) }).map(String))
  printAs(
    work,
    () => rows,
    () => tableText([headings, ...cells]),
  )
}

const askedFor = (work: Work): Release =>
  releaseOf(work, namespaceOf(work), work.args[0]!, work.flags.number('revision'))

/** The chart's default values, coalesced with the user-supplied ones. */
function allValues({ chart, config = {} }: Release): Tree {
  const over = fromJson(config) as Table
  return toTree(layOver({ ...over }, fromJson(chart.values) as ValueMap as Table, { keepsNulls: false }))
}

function getValues(work: Work): void {
  const release = askedFor(work)
  const values = work.flags.on('all') ? allValues(release) : (release.config ?? null)
  const heading = work.flags.on('all') ? 'COMPUTED VALUES:' : 'USER-SUPPLIED VALUES:'
  printAs(
    work,
    () => values,
    () => `${heading}\n${formatYaml(values)}`,
  )
}

const hooksText = ({ hooks = [] }: Release): string =>
  hooks.map((hook) => `${sourceText(hook.path, hook.manifest)}`).join('')

function getAll(work: Work): void {
  const release = askedFor(work)
  const supplied = `USER-SUPPLIED VALUES:\n${formatYaml(release.config ?? null)}\n`
  const computed = `COMPUTED VALUES:\n${formatYaml(allValues(release))}\n`
  say(work.session, releaseText(release, { withChart: true, more: supplied + computed, withManifest: true }))
}

function getMetadata(work: Work): void {
  const release = askedFor(work)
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
    work,
    () => fields,
    () => lines.join(''),
  )
}

const REVISION = { revision: { kind: 'int', help: 'the revision; defaults to the latest' } } as const

const getting = (
  name: string,
  short: string,
  run: (work: Work) => void,
  more: HelmCommand['flags'] = {},
): HelmCommand => ({
  name,
  usage: 'RELEASE_NAME',
  short,
  takes: [1, 1],
  flags: { ...REVISION, ...more },
  run,
})

const GET: readonly HelmCommand[] = [
  getting('all', 'download all information for a named release', getAll, {
    template: {
      kind: 'string',
      help: 'a template for the output',
      notModelled: 'use one of the other commands, and jq',
    },
  }),
  getting('hooks', 'download all hooks for a named release', (work) =>
    say(work.session, `${hooksText(askedFor(work))}\n`),
  ),
  getting('manifest', 'download the manifest for a named release', (work) =>
    say(work.session, `${askedFor(work).manifest}\n`),
  ),
  getting('metadata', 'fetch metadata for a given release', getMetadata, OUTPUT_FLAG),
  getting('notes', 'download the notes for a named release', (work) => {
    const { notes } = askedFor(work).info
    if (notes) say(work.session, `NOTES:\n${notes}\n`)
  }),
  getting('values', 'download the values file for a named release', getValues, {
    ...OUTPUT_FLAG,
    all: { kind: 'bool', short: 'a', help: 'include the default values of the chart' },
  }),
]

const state = (name: string): HelmCommand['flags'][string] => ({ kind: 'bool', help: `only releases that are ${name}` })

export const LOOK_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'list',
    aliases: ['ls'],
    usage: '',
    short: 'list releases',
    takes: [0, 0],
    flags: {
      ...OUTPUT_FLAG,
      ...Object.fromEntries(STATES.map((name) => [name, state(name)])),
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
    takes: [1, 1],
    flags: { ...OUTPUT_FLAG, ...REVISION },
    run: status,
  },
  {
    name: 'history',
    aliases: ['hist'],
    usage: 'RELEASE_NAME',
    short: 'fetch release history',
    takes: [1, 1],
    flags: { ...OUTPUT_FLAG, max: { kind: 'int', default: '256', help: 'the maximum number of revisions' } },
    run: history,
  },
  {
    name: 'get',
    usage: '',
    short: 'download extended information of a named release',
    takes: [0, 0],
    flags: {},
    commands: GET,
  },
]
