/**
 * Reads a dump: the output of `kubectl get -o json` or `-o yaml`, or the output or the files of `kubectl cluster-info dump`.
 *
 * A dump does not say which command wrote it. A list is taken to have all objects of a kind in a namespace if it has one of them, and says
 * nothing about other kinds and namespaces.
 */

import { strFromU8 } from 'fflate'
import { kindOfObject, servedKind } from '../../../api/schema-table.ts'
import { logKey, type Observation, type ObservedObject } from '../../../cluster/observed/observation.ts'
import { type Lookup, lookupKey } from '../../../etcd/coverage.ts'
import type { Limit } from '../../../std/budget.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonTextAt } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { parseYaml, splitYaml, YAML_LIMIT } from '../../../std/yaml.ts'
import { decodeText } from '../files/text.ts'
import { acceptObject, itemsOf, resourceOfKind } from './accept.ts'
import { logEnd } from './logs.ts'
import { withoutSecrets } from './masked.ts'

export interface DumpFile {
  /** With `/` between its folders. */
  readonly path: string
  readonly text: string
}

const DUMP_SIZE: Limit = { what: 'bytes in the files of a dump of a cluster', max: 268_435_456 }

export const MAX_DUMP_BYTES: number = DUMP_SIZE.max

export const isObjectFile = (path: string): boolean => /\.(json|ya?ml)$/i.test(path)

export const isLogFile = (path: string): boolean => /(^|\/)logs\.txt$/.test(path)

/** The dump cannot be used. The message names the file and the fix, and quotes nothing from it. */
interface DumpError extends Error {
  readonly isAboutDump: true
}

export const dumpError = (message: string): DumpError =>
  Object.assign(new Error(message), { isAboutDump: true } as const)

export const isDumpError = (thrown: unknown): thrown is DumpError => thrown instanceof Error && 'isAboutDump' in thrown

const WRITE_AGAIN = 'Write the dump again, for example with `kubectl get all,events -A -o json`'

/**
 * Parses the JSON documents of a file, in which the output of several commands may follow one another. A document ends
 * where a line that has only `}` is followed by one that begins with `{`.
 */
function jsonDocuments({ path, text }: DumpFile): readonly JsonValue[] {
  return text.split(/(?<=\n\})\s*\n(?=\{)/).map((part) => {
    try {
      return JSON.parse(part) as JsonValue
    } catch {
      throw dumpError(`${path} is not valid JSON, and may have been cut off. ${WRITE_AGAIN}`)
    }
  })
}

function yamlDocuments({ path, text }: DumpFile): readonly JsonValue[] {
  if (text.length > YAML_LIMIT)
    throw dumpError(`${path} has more than ${YAML_LIMIT} characters of YAML. Write it with \`-o json\` instead`)
  return splitYaml(text).map((part) => {
    const parsed = parseYaml(part.text)
    if (!parsed.ok)
      throw dumpError(`${path} is not valid YAML, in the document at line ${part.firstLine}. ${WRITE_AGAIN}`)
    return parsed.value
  })
}

const isKubernetesDocument = (value: JsonValue): value is JsonObject =>
  isMap(value) && typeof value.kind === 'string' && typeof value.apiVersion === 'string'

const isObjectList = (document: JsonObject): boolean =>
  String(document.kind).endsWith('List') && (isList(document.items) || document.items === null)

/**
 * Works out what an empty list shows to be absent. `kubectl cluster-info dump` writes such lists into a folder with the
 * name of their namespace, so an empty `shop/pods.json` says that `shop` has no Pods. The result is empty if the file
 * is not named for the list's kind.
 */
function emptyListLookups(list: JsonObject, path: string): readonly Lookup[] {
  const apiVersion = String(list.apiVersion)
  const kind = String(list.kind).replace(/List$/, '')
  const served = kindOfObject(apiVersion, kind)
  const [file = '', namespace] = path.split('/').toReversed()
  const isNamedForKind = file.replace(/-|\.\w+$/g, '') === served?.plural
  if (!isNamedForKind || (served.namespaced && namespace === undefined)) return []
  return [{ resource: resourceOfKind(apiVersion, kind), namespace: served.namespaced ? namespace : undefined }]
}

/** A built-in kind in a version that has been removed has other fields, so it counts as not read. */
function hasKnownVersion(object: JsonObject): boolean {
  const apiVersion = jsonTextAt(object, 'apiVersion')
  const kind = jsonTextAt(object, 'kind')
  return kindOfObject(apiVersion, kind) !== undefined || !servedKind(resourceOfKind(apiVersion, kind))
}

/**
 * Returns the objects of a document, and in `answered` the kinds and namespaces of which it has all objects. A single
 * object shows no such thing, and nor does one page of a longer list, which has `metadata.continue`.
 */
function readDocument(document: JsonObject, path: string): Pick<Observation, 'objects' | 'answered'> {
  const items = isObjectList(document) ? itemsOf(document) : [document]
  const objects = items.filter(hasKnownVersion).map((item): ObservedObject => {
    const accepted = acceptObject(item)
    if (typeof accepted === 'string') throw dumpError(`${path}: ${accepted}. ${WRITE_AGAIN}`)
    return accepted
  })
  if (!isObjectList(document) || jsonTextAt(document, 'metadata', 'continue')) return { objects, answered: [] }
  if (items.length === 0) return { objects, answered: emptyListLookups(document, path) }
  const lists = objects.map(({ resource, object }) => ({ resource, namespace: object.metadata.namespace }))
  return { objects, answered: distinctBy(lists, lookupKey) }
}

/**
 * Matches one container's log, and captures the container, the namespace, the Pod and the text. A section without its
 * END line ends with the file, so that no text is searched twice.
 */
const LOG_SECTION =
  /^==== START logs for container (\S+) of pod ([^\s/]+)\/(\S+) ====\r?\n(.*?)(?:==== END logs for container[^\n]*|(?!.))/gms

/** Without `--output-directory`, `kubectl cluster-info dump` prints the logs between its lists. */
export const hasLogSections = (text: string): boolean => /^==== START logs for container /m.test(text)

/**
 * Decodes a file of a dump. Undefined for binary data. A program may have written anything to its log, so a file with
 * logs never counts as binary.
 */
export function dumpFileText(path: string, bytes: Uint8Array): string | undefined {
  if (isLogFile(path)) return strFromU8(bytes)
  const text = decodeText(bytes)
  if (text !== undefined) return text
  const raw = strFromU8(bytes)
  return hasLogSections(raw) ? raw : undefined
}

function documentsIn({ path, text }: DumpFile): readonly JsonValue[] {
  const file = { path, text: text.replace(LOG_SECTION, '') }
  return /^\s*[{[]/.test(file.text) ? jsonDocuments(file) : yamlDocuments(file)
}

const logsIn = ({ text }: DumpFile): readonly (readonly [string, string])[] =>
  Array.from(text.matchAll(LOG_SECTION), ([, container, namespace, pod, log]) => [
    logKey(namespace, pod!, container!),
    logEnd(log!),
  ])

const isFromCluster = ({ object }: ObservedObject): boolean =>
  'status' in object || object.metadata.resourceVersion !== undefined

/**
 * Reads the objects and the logs of a dump, and masks their secrets. It throws a `DumpError` if a file is invalid, or
 * if the files have no object that comes from a cluster.
 *
 * A dump does not record when it was written, so ages are measured from the latest time that it mentions.
 *
 * @param readsLogs Whether to keep the logs in the files.
 */
export function observationOfDump(files: readonly DumpFile[], readsLogs = true): Observation {
  const read = files
    .filter(({ path }) => !isLogFile(path))
    .flatMap((file) =>
      documentsIn(file)
        .filter(isKubernetesDocument)
        .map((document) => readDocument(document, file.path)),
    )
  const objects = read.flatMap((one) => one.objects)
  const subject = files.length === 1 ? files[0]!.path : 'the dump'
  if (objects.length === 0) throw dumpError(`${subject} has no Kubernetes objects. ${WRITE_AGAIN}`)
  if (!objects.some(isFromCluster))
    throw dumpError(`${subject} has manifests without a status, and is no dump. Use \`kubefold check\` for manifests`)
  const logFiles = files.filter(({ path, text }) => readsLogs && (isLogFile(path) || hasLogSections(text)))
  const logs = logFiles.length > 0 ? Object.fromEntries(logFiles.flatMap(logsIn)) : undefined
  return withoutSecrets({ objects, answered: read.flatMap((one) => one.answered), logs })
}
