/**
 * Replays what a real API server made of objects: defaults, refusals, changes of created objects, rows of tables. Every request goes
 * through the HTTP door as a dry run, and the whole answer has to agree; what no two runs share (uids, times that the
 * server sets, generated suffixes, allocated addresses) is named in `normalise` below, and nothing else is forgiven.
 */
import { join } from 'node:path'
import { bringDescriptions } from '../../cli/descriptions.ts'
import { jsonPatch, type Operation } from '../../engine/api/json-patch.ts'
import type { KubeObject } from '../../engine/api/object.ts'
import type { ApiServer } from '../../engine/apiserver/server.ts'
import { EPOCH, parseUnix } from '../../engine/std/time.ts'
import { collectionOf, kindOfId, type StoredBase, storedBases } from './objects/bases.ts'
import { difference, guarded, normalise, refusalDifference, statusDifference, textOf } from './objects/compare.ts'
import { replayInTurn } from './objects/in-turn.ts'
import { replayPodSecurity } from './objects/pod-security.ts'
import {
  type Base,
  type DefaultsItem,
  expanded,
  type Fields,
  filesIn,
  type Item,
  type Json,
  type PatchedItem,
  readLines,
  type TableItem,
  written,
} from './objects/recording.ts'
import {
  ask,
  bodyOf,
  http,
  JSON_TYPE,
  NOW,
  PATCH_TYPE,
  readyServer,
  settled,
  warningsOf,
  withObject,
} from './objects/server.ts'
import { replayLimits, replayQos, replayQuotas } from './objects/sums.ts'
import type { Replay, ReplayedItem } from './replay.ts'

function compareDefaults(server: ApiServer, item: DefaultsItem): string | undefined {
  const request = expanded(item.request)
  const [, response] = ask(server, http('POST', `${item.path}?dryRun=All`, written(request), JSON_TYPE))
  const wrongStatus = statusDifference(item.status, response)
  if (wrongStatus) return wrongStatus
  const wrongWarnings = difference(item.warnings ?? [], warningsOf(response), '.warnings')
  if (wrongWarnings) return wrongWarnings
  const body = bodyOf(response)
  if (!item.stored) return refusalDifference(item, body, request)
  return difference(normalise(expanded(item.stored), request), normalise(body, request))
}

function* replayDefaults(directory: string, server: ApiServer): Iterable<ReplayedItem> {
  for (const name of ['defaults.jsonl', 'defaults-2.jsonl']) {
    const file = join(directory, name)
    for (const item of readLines<DefaultsItem>(file))
      yield guarded(item.id, 'defaults', () => compareDefaults(server, item))
  }
}

const DRY_RUN = 'dryRun=All'

/** Whoever writes an object says first what it is; the recordings keep their keys in the order of the alphabet. */
const asAuthored = ({ apiVersion, kind, ...rest }: Fields): Fields => ({ apiVersion, kind, ...rest })

function compareCreated(server: ApiServer, item: PatchedItem, base: Base): string | undefined {
  const request = jsonPatch(asAuthored(base.request), expanded(item.patch)) as Fields
  const query = item.query ? `${DRY_RUN}&${item.query.replace(/^&/, '')}` : `${DRY_RUN}&fieldValidation=Warn`
  const path = `${collectionOf(base.id, base.request)}?${query}`
  const [, response] = ask(server, http('POST', path, written(request), JSON_TYPE))
  const wrongStatus = statusDifference(item.status, response)
  if (wrongStatus) return wrongStatus
  if (item.body) return refusalDifference(item, bodyOf(response), request)
  const stored = jsonPatch(base.stored, expanded(item.stored_patch!)) as Fields
  return difference(normalise(stored, request), normalise(bodyOf(response), request))
}

const byId = (bases: readonly Base[]): ReadonlyMap<string, Base> => new Map(bases.map((base) => [base.id, base]))

/** Two requests made the real server break off: there is no answer to agree with. */
const isAnswered = ({ status }: Item): boolean => status !== 0

function* replayCreated(directory: string, server: ApiServer, area: string): Iterable<ReplayedItem> {
  const file = join(directory, 'bases.jsonl')
  const bases = byId(readLines<Base>(file))
  const items = filesIn(join(directory, area)).flatMap((path) => readLines<PatchedItem>(path))
  const stored = storedBases(server, items)
  for (const item of items) {
    const base = bases.get(item.base)
    if (!base || !isAnswered(item)) continue
    yield guarded(item.id, area, () => compareCreated(server, item, item.stored_patch ? stored(base) : base))
  }
}

const changed = (base: StoredBase, patch: readonly Operation[]): Fields =>
  jsonPatch(base.stored, expanded(patch)) as Fields

/** Written by the server's own controllers after the base was recorded and before the request; no request through this door can. */
const OF_CONTROLLER = /^\/status\/conditions/

const meanwhile = ({ subresource, patch, stored_patch }: PatchedItem): readonly Operation[] =>
  subresource && patch.some(({ path }) => path?.startsWith('/status'))
    ? []
    : (stored_patch ?? []).filter(({ path }) => OF_CONTROLLER.test(path ?? ''))

function compareUpdate(server: ApiServer, item: PatchedItem, base: StoredBase): string | undefined {
  const object = changed(base, meanwhile(item)) as unknown as KubeObject
  const filled = settled(withObject(server, object), object)
  const door = item.subresource ? `/${item.subresource}` : ''
  const path = `${base.path}/${object.metadata.name}${door}?${DRY_RUN}`
  const [, response] = ask(filled, http('PATCH', path, written(expanded(item.patch)), PATCH_TYPE))
  const wrongStatus = statusDifference(item.status, response)
  if (wrongStatus) return wrongStatus
  const asked: Fields = { base: base.stored, patch: item.patch }
  if (item.body) return refusalDifference(item, bodyOf(response), asked)
  const expected = item.answer ?? changed(base, item.stored_patch!)
  return difference(normalise(expected, asked), normalise(bodyOf(response), asked))
}

function* replayUpdates(directory: string, server: ApiServer): Iterable<ReplayedItem> {
  const file = join(directory, 'update-bases.jsonl')
  const bases = byId(readLines<Base>(file))
  const items = filesIn(join(directory, 'updates')).flatMap((path) => readLines<PatchedItem>(path))
  const stored = storedBases(server, items)
  for (const item of items) {
    const base = bases.get(item.base)
    if (!base || !isAnswered(item)) continue
    yield guarded(item.id, 'updates', () => compareUpdate(server, item, stored(base)))
  }
}

const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'

interface Table {
  readonly columnDefinitions: readonly Fields[]
  readonly rows: readonly { readonly cells: readonly Json[] }[]
}

const tableAt = (server: ApiServer, path: string, now: number): Table =>
  bodyOf(ask(server, { method: 'GET', path, headers: { accept: TABLE }, body: '' }, now)[1]) as unknown as Table

function compareColumns(server: ApiServer, item: TableItem): string | undefined {
  const [apiVersion, kind] = kindOfId(item.kind ?? item.id.slice('columns '.length))
  const { columnDefinitions } = tableAt(server, collectionOf(`${apiVersion}/${kind}`, {}), NOW)
  const columns = columnDefinitions?.map(({ description: _said, ...column }) => column)
  return difference(item.columns, columns)
}

/** The recorder looked at its clock before it asked; the answer came within a moment. */
const MOMENT = 150

function compareRow(server: ApiServer, item: TableItem): string | undefined {
  const object = item.object!
  const filled = withObject(server, object)
  const path = `${collectionOf(item.id, object as unknown as Fields)}/${object.metadata.name}`
  const now = parseUnix(item.at!)! - EPOCH
  const [asked, answered] = [now, now + MOMENT].map((instant) =>
    tableAt(filled, path, instant).rows?.map(({ cells }) => cells),
  )
  const expected = item.rows!.map(({ cells }) => cells)
  return textOf(expected) === textOf(answered) ? undefined : difference(expected, asked)
}

/** Lists are of objects that were not written down, so there is nothing to list. */
function* replayTables(directory: string, server: ApiServer): Iterable<ReplayedItem> {
  const file = join(directory, 'tables.jsonl')
  for (const item of readLines<TableItem>(file)) {
    if (item.columns) yield guarded(item.id, 'tables', () => compareColumns(server, item))
    else if (item.object && item.rows) yield guarded(item.id, 'tables', () => compareRow(server, item))
  }
}

const AREAS: Readonly<Record<string, (directory: string, server: ApiServer, area: string) => Iterable<ReplayedItem>>> =
  {
    defaults: replayDefaults,
    validation: replayCreated,
    accepted: replayCreated,
    updates: replayUpdates,
    tables: replayTables,
    conversations: replayInTurn,
    services: replayInTurn,
    'pod-security': replayPodSecurity,
    qos: replayQos,
    'limit-ranges': replayLimits,
    quotas: replayQuotas,
  }

export const replayObjects: Replay = function* (directory, isWanted = () => true) {
  bringDescriptions()
  const ready = readyServer()
  for (const [area, replay] of Object.entries(AREAS)) if (isWanted(area)) yield* replay(directory, ready, area)
}
