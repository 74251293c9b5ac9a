/**
 * `kubectl get`: prints objects as a table or in a structured format, and watches them with -w.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/get
 */
import { parseDuration } from '../../std/duration.ts'
import { goQuote } from '../../std/go-text.ts'
import { isList, type JsonObject, jsonAtPath } from '../../std/json-value.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { type Command, type CommandResult, continueWith, type Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { pathOf, type Resource } from '../discovery.ts'
import {
  aggregateErrors,
  combineErrors,
  isKubectlError,
  isNotFound,
  type KubectlError,
  kubectlError,
  usageError,
} from '../errors.ts'
import {
  ALL_NAMESPACES_FLAG,
  CHUNK_FLAG,
  FIELD_SELECTOR_FLAG,
  SELECTOR_FLAG,
  SUBRESOURCE_FLAG,
} from '../flag-groups.ts'
import { readFile } from '../paths.ts'
import { type CustomColumn, customCells, parseColumnFile, parseColumns } from '../printers/custom-columns.ts'
import {
  OUTPUT_FORMATS,
  PRINT_FLAGS,
  type Printer,
  printerFor,
  splitOutput,
  unknownFormat,
} from '../printers/output.ts'
import {
  alignStreamedRows,
  type Columns,
  isTable,
  plainColumns,
  type TableOptions,
  tableColumns,
  tableRows,
} from '../printers/server-table.ts'
import {
  FILENAME_FLAGS,
  filenameOptionsOf,
  getTarget,
  itemsOf,
  listObjects,
  namespaceOf,
  planTargets,
  type Target,
  type TargetPlan,
} from '../resource-builder.ts'
import { ACCEPT_TABLE, type RestRequest, writeStderr, writeStdout } from '../session.ts'
import { sortByField } from '../sort-by.ts'
import { pollWatch, type WatchCursor } from '../watch.ts'
import { followRaw, getRaw, type RawWatch } from './raw.ts'

const COLUMN_FORMATS = ['custom-columns', 'custom-columns-file']
const GET_FORMATS = [...OUTPUT_FORMATS, ...COLUMN_FORMATS, 'wide']

const isHumanReadable = ({ flags }: Invocation): boolean =>
  (flags.text('output') === '' && flags.text('template') === '') || flags.text('output') === 'wide'

/** One server response (an object, a list or a Table) and its resource type. */
interface FetchResult {
  readonly resource: Resource
  readonly object: JsonObject
}

interface FetchResults {
  readonly results: readonly FetchResult[]
  readonly errors: readonly KubectlError[]
  readonly single: boolean
}

function requestOptionsFor(invocation: Invocation): Partial<RestRequest> {
  const { flags } = invocation
  if (!flags.on('server-print') || !isHumanReadable(invocation)) return {}
  return { accept: ACCEPT_TABLE, ...(flags.text('sort-by') && { query: { includeObject: 'Object' } }) }
}

const chunkSizeOf = ({ flags }: Invocation): string | undefined =>
  flags.text('sort-by') || flags.number('chunk-size') === 0 ? undefined : String(flags.number('chunk-size'))

function fetchAll(invocation: Invocation, plan: TargetPlan): FetchResults {
  const { flags, session } = invocation
  const requestOptions = requestOptionsFor(invocation)
  const results: FetchResult[] = []
  const errors: KubectlError[] = plan.kind === 'targets' ? [...plan.errors] : []
  const take = (resource: Resource, object: JsonObject | KubectlError): void => {
    if (!isKubectlError(object)) results.push({ resource, object })
    else if (!(flags.on('ignore-not-found') && isNotFound(object))) errors.push(object)
  }
  if (plan.kind === 'listings')
    for (const listing of plan.listings)
      take(listing.resource, listObjects(session, listing, requestOptions, chunkSizeOf(invocation)))
  else
    for (const target of plan.targets)
      take(target.resource, getTarget(session, target, requestOptions, flags.text('subresource') || undefined))
  return { results, errors, single: plan.kind === 'targets' && plan.single }
}

function tableOptions({ flags }: Invocation, resource: Resource, withKind: boolean): TableOptions {
  const kind = resource.group ? `${resource.singular}.${resource.group}` : resource.singular
  return {
    wide: flags.text('output') === 'wide',
    noHeaders: flags.on('no-headers'),
    withNamespace: flags.on('all-namespaces') && resource.namespaced,
    kind: withKind || flags.on('show-kind') ? kind : '',
    showLabels: flags.on('show-labels'),
    labelColumns: flags.list('label-columns'),
  }
}

function sortTable({ session }: Invocation, table: JsonObject, field: string): JsonObject | KubectlError {
  const rows = sortByField(session, tableRows(table), (row) => row.object ?? null, field)
  return isKubectlError(rows) ? rows : { ...table, rows }
}

function columnsOf(invocation: Invocation, { resource, object }: FetchResult, options: TableOptions): Columns {
  const objects = isList(object.items) ? itemsOf(object, resource) : [object]
  return isTable(object)
    ? tableColumns(object, options)
    : plainColumns(objects, options, invocation.session.client.nowUnix)
}

/** Consecutive results of the same resource type share a table. */
function groupByType(results: readonly FetchResult[]): readonly (readonly FetchResult[])[] {
  const groups: FetchResult[][] = []
  for (const result of results) {
    const last = groups.at(-1)
    if (
      last &&
      last[0]!.resource.plural === result.resource.plural &&
      last[0]!.resource.group === result.resource.group
    )
      last.push(result)
    else groups.push([result])
  }
  return groups
}

function formatGroup(invocation: Invocation, group: readonly FetchResult[], withKind: boolean): string {
  const options = tableOptions(invocation, group[0]!.resource, withKind)
  const parts = group.map((result) => columnsOf(invocation, result, options)).filter(({ rows }) => rows.length > 0)
  const rows: (readonly string[])[] = []
  let headers = ''
  for (const part of parts) {
    if (!options.noHeaders && part.headers.join('\t') !== headers) rows.push(part.headers)
    headers = part.headers.join('\t')
    rows.push(...part.rows)
  }
  return alignRows(rows)
}

function sortResults(invocation: Invocation, results: readonly FetchResult[]): readonly FetchResult[] | KubectlError {
  const field = invocation.flags.text('sort-by')
  if (field === '') return results
  if (results.every(({ object }) => isTable(object))) {
    const sorted: FetchResult[] = []
    for (const result of results) {
      // A table that lacks the field is skipped silently. Unsortable values abort the command.
      const table = sortTable(invocation, result.object, field)
      if (!isKubectlError(table)) sorted.push({ ...result, object: table })
      else if (table.origin === 'exit') return table
    }
    return sorted
  }
  const flat = results.flatMap(({ resource, object }) =>
    (isList(object.items) ? itemsOf(object, resource) : [object]).map((item) => ({ resource, object: item })),
  )
  return sortByField(invocation.session, flat, ({ object }) => object, field)
}

function printTables(invocation: Invocation, { results, errors }: FetchResults): CommandResult {
  const { flags, session } = invocation
  const sorted = sortResults(invocation, results)
  if (isKubectlError(sorted)) return sorted
  const kinds = new Set(results.map(({ resource }) => `${resource.plural}.${resource.group}`))
  const texts = groupByType(sorted)
    .map((group) => formatGroup(invocation, group, kinds.size > 1))
    .filter((text) => text !== '')
  writeStdout(session, texts.join(flags.on('no-headers') ? '' : '\n'))
  if (texts.length === 0 && !flags.on('ignore-not-found') && errors.length === 0) {
    const isClusterWide = flags.on('all-namespaces') || results.some(({ resource }) => !resource.namespaced)
    writeStderr(
      session,
      isClusterWide ? 'No resources found\n' : `No resources found in ${namespaceOf(session)} namespace.\n`,
    )
  }
  return aggregateErrors(errors)
}

function customColumns({ flags, session }: Invocation): readonly CustomColumn[] | KubectlError {
  const [format, argument] = splitOutput(flags.text('output'), flags.text('template'))
  if (format === 'custom-columns') return parseColumns(argument)
  if (argument === '') return kubectlError('custom-columns format specified but no custom columns given')
  const content = readFile(session.client, argument)
  if (content === undefined)
    return kubectlError(`error reading template ${argument}, open ${argument}: no such file or directory`)
  return parseColumnFile(String(content))
}

function columnPrinter(invocation: Invocation, columns: readonly CustomColumn[]): Printer {
  return {
    print: (object) => {
      const items = isList(object.items) ? (object.items as readonly JsonObject[]) : [object]
      const rows: (readonly string[])[] = invocation.flags.on('no-headers') ? [] : [columns.map(({ header }) => header)]
      for (const item of items) {
        const cells = customCells(columns, item)
        if (isKubectlError(cells)) {
          writeStdout(invocation.session, alignRows(rows))
          return cells
        }
        rows.push(cells)
      }
      writeStdout(invocation.session, alignRows(rows))
      return undefined
    },
  }
}

function genericPrinter(invocation: Invocation): Printer | KubectlError {
  const { flags, session } = invocation
  const [format] = splitOutput(flags.text('output'), flags.text('template'))
  if (COLUMN_FORMATS.includes(format)) {
    const columns = customColumns(invocation)
    return isKubectlError(columns) ? columns : columnPrinter(invocation, columns)
  }
  const isPlain = /^(json|k?yaml|name)$/i.test(format)
  if (flags.text('output') !== '' && !isPlain && !GET_FORMATS.includes(format))
    return unknownFormat(flags.text('output'), GET_FORMATS)
  return printerFor(session, flags, { formats: GET_FORMATS })
}

const listFor = (items: readonly JsonObject[]): JsonObject => ({
  apiVersion: 'v1',
  items,
  kind: 'List',
  metadata: { resourceVersion: '' },
})

function printGeneric(invocation: Invocation, { results, errors, single }: FetchResults): CommandResult {
  const items = results.flatMap(({ resource, object }) => (isList(object.items) ? itemsOf(object, resource) : [object]))
  if (errors.length > 0 && (single || results.length === 0)) return combineErrors(errors)
  if (results.length === 0 && invocation.flags.on('ignore-not-found')) return undefined
  const field = invocation.flags.text('sort-by')
  const sorted = field ? sortByField(invocation.session, items, (item) => item, field) : items
  if (isKubectlError(sorted)) return sorted
  const printer = genericPrinter(invocation)
  if (isKubectlError(printer)) return printer
  const object = single && sorted.length === 1 ? sorted[0]! : listFor(sorted)
  const error = printer.print(object)
  return combineErrors(error ? [error] : errors)
}

/** The state of a watch. Column widths only grow from one event to the next. */
interface WatchState {
  readonly cursor: WatchCursor
  readonly resource: Resource
  readonly widths: readonly number[]
  readonly headers: string
  /** The deadline from --request-timeout. */
  readonly until?: number
  /** The first event of a single-object watch repeats the object that was already printed. */
  readonly skipFirst: boolean
}

const isWatching = ({ flags }: Invocation): boolean => flags.on('watch') || flags.on('watch-only')

function printWatchEvent(
  invocation: Invocation,
  watched: WatchState,
  type: string,
  object: JsonObject,
): WatchState | KubectlError {
  const { flags, session } = invocation
  const withEvents = flags.on('output-watch-events')
  if (!isHumanReadable(invocation)) {
    const printer = genericPrinter(invocation)
    if (isKubectlError(printer)) return printer
    const error = printer.print(withEvents ? { object, type } : object)
    return error ?? watched
  }
  const columns = columnsOf(
    invocation,
    { resource: watched.resource, object },
    tableOptions(invocation, watched.resource, false),
  )
  const withEventColumn = (row: readonly string[], mark: string): readonly string[] =>
    withEvents ? [mark, ...row] : row
  const headers = columns.headers.join('\t')
  const rows = [
    ...(flags.on('no-headers') || headers === watched.headers || columns.rows.length === 0
      ? []
      : [withEventColumn(columns.headers, 'EVENT')]),
    ...columns.rows.map((row) => withEventColumn(row, type)),
  ]
  const [text, widths] = alignStreamedRows(rows, watched.widths)
  writeStdout(session, text)
  return { ...watched, widths, headers: columns.rows.length === 0 ? watched.headers : headers }
}

/** The server sends column definitions only in the first Table of a watch, so they are restored here. */
function withDefinitions(object: JsonObject, cursor: WatchCursor): JsonObject {
  if (!isTable(object) || (isList(object.columnDefinitions) && object.columnDefinitions.length > 0)) return object
  return { ...object, columnDefinitions: cursor.definitions ?? [] }
}

function startWatching(invocation: Invocation, plan: TargetPlan): CommandResult {
  const { flags } = invocation
  const count = plan.kind === 'listings' ? plan.listings.length : plan.targets.length
  if (plan.kind === 'targets' && count > 1) {
    const { errors } = fetchAll(invocation, plan)
    if (errors.length > 0) return combineErrors(errors)
  }
  if (count !== 1 || (plan.kind === 'targets' && plan.fromFiles && plan.targets.length > 1))
    return kubectlError('you may only specify a single resource type')
  const { results, errors } = fetchAll(invocation, plan)
  if (errors.length > 0) return combineErrors(errors)
  if (results.length === 0) return undefined
  const { resource, object } = results[0]!
  const isListing = plan.kind === 'listings'
  const target = plan.kind === 'targets' ? (plan.targets[0] as Target) : undefined
  const listing = plan.kind === 'listings' ? plan.listings[0]! : undefined
  const version = isListing ? String(jsonAtPath(object, 'metadata', 'resourceVersion') ?? '0') : '0'
  const fieldSelector = target ? `metadata.name=${target.name}` : (listing?.fieldSelector ?? '')
  const cursor: WatchCursor = {
    path: pathOf(resource, target ? target.namespace || undefined : listing?.namespace),
    query: {
      ...(fieldSelector && { fieldSelector }),
      ...(listing?.labelSelector && { labelSelector: listing.labelSelector }),
      ...requestOptionsFor(invocation).query,
    },
    accept: requestOptionsFor(invocation).accept ?? 'application/json',
    resourceVersion: version,
    ...(isTable(object) && { definitions: object.columnDefinitions as JsonObject[] }),
  }
  let watched: WatchState | KubectlError = { cursor, resource, widths: [], headers: '', skipFirst: !isListing }
  if (!flags.on('watch-only')) {
    const shown = isListing && !isHumanReadable(invocation) ? itemsOf(object, resource) : [object]
    for (const item of shown) {
      watched = printWatchEvent(invocation, watched, 'ADDED', item)
      if (isKubectlError(watched)) return watched
    }
  }
  return continueWatch(invocation, watched)
}

/** The value of --request-timeout, which also ends a watch. */
function requestTimeoutOf({ flags }: Invocation): number {
  const text = flags.text('request-timeout')
  const parsed = /^\d+$/.test(text) ? Number(text) * 1000 : parseDuration(text)
  return typeof parsed === 'number' && parsed > 0 ? parsed : Number.MAX_SAFE_INTEGER
}

function continueWatch(invocation: Invocation, before: WatchState): CommandResult {
  const batch = pollWatch(invocation.session, before.cursor)
  if (isKubectlError(batch)) return batch
  let watched: WatchState = { ...before, cursor: batch.cursor }
  for (const { type, object } of batch.events) {
    if (type === 'BOOKMARK') continue
    if (watched.skipFirst) {
      watched = { ...watched, skipFirst: false }
      continue
    }
    const next = printWatchEvent(invocation, watched, type, withDefinitions(object, watched.cursor))
    if (isKubectlError(next)) return next
    watched = next
  }
  const { now } = invocation.session.client
  const until = before.until ?? now + requestTimeoutOf(invocation)
  return now >= until ? undefined : continueWith({ watched: { ...watched, until } }, Math.min(1000, until - now))
}

function validateOptions({ args, flags, path, session }: Invocation): KubectlError | undefined {
  const output = flags.text('output')
  const raw = flags.text('raw')
  if (raw) {
    if (args.length > 0) return kubectlError('arguments may not be passed when --raw is specified')
    if (flags.on('watch') || flags.on('watch-only') || flags.text('selector'))
      return kubectlError(
        '--raw may not be specified with other flags that filter the server request or alter the output',
      )
    if (output) return kubectlError('--raw and --output are mutually exclusive')
    return raw.startsWith('/')
      ? undefined
      : kubectlError(`--raw must be a valid URL path: parse ${goQuote(raw)}: invalid URI for request`)
  }
  const watches = flags.on('watch') || flags.on('watch-only')
  if (args.length === 0 && flags.list('filename').length === 0 && !flags.text('kustomize') && !watches) {
    writeStderr(
      session,
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    )
    return usageError(
      path,
      'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
    )
  }
  if (flags.on('show-labels') && output !== '' && output !== 'wide')
    return kubectlError(`--show-labels option cannot be used with ${output} printer`)
  if (flags.list('label-columns').length > 0 && output.startsWith('custom-columns'))
    return kubectlError(`--label-columns option cannot be used with ${output} printer`)
  return flags.on('output-watch-events') && !watches
    ? kubectlError('--output-watch-events option can only be used with --watch or --watch-only')
    : undefined
}

function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const error = validateOptions(invocation)
  if (error) return error
  if (flags.text('raw')) return getRaw(invocation, flags.text('raw'))
  if (flags.text('sort-by') && isWatching(invocation))
    writeStderr(
      session,
      flags.on('watch')
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
        : 'warning: --watch-only requested, --sort-by will be ignored\n',
    )
  const plan = planTargets(session, {
    args,
    ...filenameOptionsOf(flags),
    labelSelector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    allNamespaces: flags.on('all-namespaces'),
    typeMeansAll: true,
    bulkError: flags.text('subresource') ? 'subresource cannot be used when bulk resources are specified' : '',
  })
  if (isKubectlError(plan)) return plan
  if (isWatching(invocation)) return startWatching(invocation, plan)
  const results = fetchAll(invocation, plan)
  return isHumanReadable(invocation) ? printTables(invocation, results) : printGeneric(invocation, results)
}

export const getCommand: Command = {
  name: 'get',
  usage:
    '[(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags]',
  short: 'Display one or many resources',
  group: 'Basic Commands (Intermediate)',
  help: 'Print objects as a table, or in another format with -o. Select them by type, name or selector.',
  examples: ['kubectl get pods', 'kubectl get deployment web -o yaml', 'kubectl get pods -l app=web -w'],
  flags: {
    ...PRINT_FLAGS,
    ...ALL_NAMESPACES_FLAG,
    ...CHUNK_FLAG,
    ...FIELD_SELECTOR_FLAG,
    ...FILENAME_FLAGS('A file, directory or - that names the objects.'),
    'ignore-not-found': { kind: 'bool', help: 'Do not treat a missing object as an error.' },
    'label-columns': { kind: 'stringSlice', short: 'L', help: 'Labels to show as columns.' },
    'no-headers': { kind: 'bool', help: 'Omit the header row.' },
    output: {
      kind: 'string',
      short: 'o',
      help: 'Output format: json, yaml, kyaml, name, go-template, go-template-file, template, templatefile, jsonpath, jsonpath-as-json, jsonpath-file, custom-columns, custom-columns-file, wide.',
    },
    'output-watch-events': { kind: 'bool', help: 'With -w, show what kind of change each line is.' },
    raw: { kind: 'string', help: 'A raw API path to request.' },
    ...SELECTOR_FLAG,
    'server-print': { kind: 'bool', default: 'true', help: 'Let the server decide on the columns.' },
    'show-kind': { kind: 'bool', help: 'Put the kind before each name.' },
    'show-labels': { kind: 'bool', help: 'Show all labels in the last column.' },
    'sort-by': { kind: 'string', help: "Sort by a field, such as '{.metadata.name}'." },
    ...SUBRESOURCE_FLAG,
    watch: { kind: 'bool', short: 'w', help: 'List the objects, then watch for changes.' },
    'watch-only': { kind: 'bool', help: 'Watch for changes without listing first.' },
  },
  run,
  resume: (invocation, progress) =>
    'raw' in progress
      ? followRaw(invocation, progress.raw as RawWatch)
      : continueWatch(invocation, (progress as { watched: WatchState }).watched),
  complete: typeThenNames,
}
