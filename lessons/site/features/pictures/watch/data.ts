/**
 * Compares the recent changes of ConfigMaps with what a client has received. The client is the user's shell: it appends
 * the responses to lists to `list.json`, and saves the events of a watch in `events.json`.
 */

import { storeOf } from '#engine/cluster/world.ts'
import { changesSince, compactedTo, type LoggedChange, listObjects } from '#engine/etcd/store.ts'
import { jsonAtPath, jsonListAt, jsonMapAt, jsonTextAt } from '#engine/std/json-value.ts'
import { unique } from '#engine/std/lists.ts'
import { parseYaml } from '#engine/std/yaml.ts'
import { homeFiles } from '../home-files.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'

export interface WatchedChange {
  readonly version: number
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly name: string
  readonly value: string
  /** How the client learned of it. A list shows only the last change of an object. */
  readonly delivery: 'list' | 'watch' | 'none'
}

/** A value is undefined where the object is absent. */
export interface CachedObject {
  readonly name: string
  readonly server: string | undefined
  readonly client: string | undefined
}

export interface Watched {
  readonly changes: readonly WatchedChange[]
  readonly objects: readonly CachedObject[]
}

const MAX_CHANGES = 5

const nameOf = (object: unknown): string => jsonTextAt(object, 'metadata', 'name')

const versionOf = (object: unknown): number => Number(jsonTextAt(object, 'metadata', 'resourceVersion'))

const dataOf = (object: unknown): string => Object.values(jsonMapAt(object, 'data')).join(', ')

const isShown = (name: string): boolean => name !== '' && name !== 'kube-root-ca.crt'

/** The API server writes each response or event on one line. */
const documentsOf = (text = ''): readonly unknown[] =>
  text.split('\n').flatMap((line) => {
    const result = parseYaml(line)
    return result.ok && !result.empty ? [result.value] : []
  })

/** The objects of the list, with the later events applied. */
function cacheOf(list: unknown, events: readonly unknown[]): ReadonlyMap<string, string> {
  const cache = new Map(jsonListAt(list, 'items').map((item) => [nameOf(item), dataOf(item)]))
  for (const event of events) {
    const object = jsonAtPath(event, 'object')
    if (versionOf(object) <= versionOf(list)) continue
    if (jsonTextAt(event, 'type') === 'DELETED') cache.delete(nameOf(object))
    else cache.set(nameOf(object), dataOf(object))
  }
  return cache
}

function describe(
  { revision, before, after }: LoggedChange,
  listed: readonly unknown[],
  events: readonly unknown[],
): WatchedChange {
  const name = nameOf(after ?? before)
  const isListed = listed.some((item) => versionOf(item) === revision)
  const isWatched = events.some((event) => versionOf(jsonAtPath(event, 'object')) === revision)
  return {
    version: revision,
    type: after ? (before ? 'MODIFIED' : 'ADDED') : 'DELETED',
    name,
    value: dataOf(after),
    delivery: isListed ? 'list' : isWatched ? 'watch' : 'none',
  }
}

/** `fields` lists ConfigMaps that are drawn first, also while they do not exist. */
export const pictureData: PictureData<Watched> = (world, _history, { fields }) => {
  const store = storeOf(world)
  const files = homeFiles(world)
  const lists = documentsOf(files.get('list.json')).filter((one) => jsonTextAt(one, 'kind') === 'ConfigMapList')
  if (lists.length === 0) return { data: undefined }
  const listed = lists.flatMap((list) => jsonListAt(list, 'items'))
  const events = documentsOf(files.get('events.json'))
  const changes = (changesSince(store, compactedTo(store), 'configmaps') ?? [])
    .filter(({ key, before, after }) => key.startsWith('default/') && isShown(nameOf(after ?? before)))
    .slice(-MAX_CHANGES)
    .map((change) => describe(change, listed, events))
  const cache = cacheOf(lists.at(-1), events)
  const stored = new Map(listObjects(store, 'configmaps', 'default').map((one) => [nameOf(one), dataOf(one)]))
  const existing = [...stored.keys(), ...cache.keys()].sort()
  const names = unique([...itemsOf(fields), ...existing]).filter(isShown)
  const objects = names.map((name) => ({ name, server: stored.get(name), client: cache.get(name) }))
  return { data: { changes, objects } }
}

export const inFigure: PictureInFigure<Watched> = {
  measures: ({ changes, objects }) => ({
    outdated: objects.filter(({ server, client }) => server !== client).length,
    events: changes.filter(({ delivery }) => delivery === 'watch').length,
    unseen: changes.filter(({ delivery }) => delivery === 'none').length,
  }),
}
