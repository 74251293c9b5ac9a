/**
 * Loads the files that a kustomization refers to and parses their resources. By default, only files in or below the
 * kustomization root can be loaded.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/loader/fileloader.go, api/resource/factory.go
 */

import { sizedCache } from '../../std/cache.ts'
import { goValue } from '../../std/go-value.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { isWithin } from '../../std/paths.ts'
import { type AliasUse, newAliasUse } from '../../std/yaml/decode.ts'
import { parseYaml, splitYaml } from '../../std/yaml.ts'
import type { Client, FileContent } from '../client.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../errors.ts'
import { absolutePath, joinPath, listFiles, readFile } from '../paths.ts'
import { emptyFieldsOf } from './empty-fields.ts'
import type { ChartOptions } from './helm-charts.ts'
import type { MergeSchema } from './merge-schema.ts'
import { newResource, type Resource } from './resource.ts'

/** Copies of remote content that were downloaded before the build. Null stands for a part that has none, and is left out. */
export interface LocalCopies {
  /** Some part is left out, so a patch, a replacement or a var may have nothing to refer to. */
  readonly isPartial: boolean
  /** The absolute path for a URL or a git address; undefined for any other entry. */
  readonly pathOf: (entry: string) => string | null | undefined
  /** The folder of the chart for an entry of `helmCharts` that has a `repo`. */
  readonly chartOf: (config: JsonObject) => string | null
  /** For a path in a copy, a client that cannot read outside that copy. */
  readonly clientIn: (path: string) => Client | undefined
}

export interface Loader {
  readonly client: Client
  readonly directory: string
  /** Whether files outside the root can be loaded (LoadRestrictionsNone). */
  readonly isFree: boolean
  /** If set, a file that the restrictions forbid is loaded, and this is called. */
  readonly onLeavingRoot?: (() => void) | undefined
  /** Set if Helm charts are enabled. */
  readonly charts?: ChartOptions | undefined
  /** The merge schema from the `openapi` field. */
  readonly schema?: MergeSchema | undefined
  readonly copies?: LocalCopies | undefined
}

/** The error for a missing path, which names its first missing component. */
export function missingPathError(client: Client, path: string): string {
  const parts = absolutePath(client, path).split('/').slice(1)
  const prefixes = parts.map((_, index) => `/${parts.slice(0, index + 1).join('/')}`)
  // The search starts at the file, because the checker may not read the folders above a repository.
  const lastExisting = prefixes.findLastIndex(
    (prefix) => listFiles(client, prefix) || readFile(client, prefix) !== undefined,
  )
  const missing = prefixes[lastExisting + 1] ?? prefixes.at(-1)
  return `evalsymlink failure on '${path}' : lstat ${missing}: no such file or directory`
}

export function loadFile(loader: Loader, path: string): FileContent | KubectlError {
  const { client, directory, isFree, onLeavingRoot, copies } = loader
  const copy = copies?.pathOf(path)
  if (copy) return readFile(copies?.clientIn(copy) ?? client, copy) ?? kubectlError(`'${path}' must resolve to a file`)
  const file = absolutePath(client, joinPath(directory, path))
  if (listFiles(client, file)) return kubectlError(`'${file}' must resolve to a file`)
  const content = readFile(client, file)
  if (content === undefined) return kubectlError(missingPathError(client, file))
  if (isFree || isWithin(file, directory)) return content
  if (!onLeavingRoot) return kubectlError(`security; file '${file}' is not in or below '${directory}'`)
  onLeavingRoot()
  return content
}

/** An object's type and metadata as Go prints them. */
function headText({ apiVersion = '', kind = '', metadata }: JsonObject): string {
  const { name = '', namespace = '', labels = {}, annotations = {} } = isMap(metadata) ? metadata : {}
  return `{{${String(apiVersion)} ${String(kind)}} {{${String(name)} ${String(namespace)}} ${goValue(labels)} ${goValue(annotations)}}}`
}

export const MALFORMED = 'MalformedYAMLError'

/** Returns a document's resources, expanding List kinds. */
function expandDocument(value: JsonValue): readonly Resource[] | KubectlError {
  if (!isMap(value) || !(value.metadata ?? value.kind ?? value.apiVersion))
    return kubectlError('missing Resource metadata')
  if (!value.kind) return kubectlError(`missing kind in object ${headText(value)}`)
  if (typeof value.kind === 'string' && value.kind.endsWith('List') && isList(value.items)) {
    const items = value.items.map(expandDocument)
    return items.find(isKubectlError) ?? (items as readonly (readonly Resource[])[]).flat()
  }
  return jsonAtPath(value, 'metadata', 'name')
    ? [newResource(value)]
    : kubectlError(`missing metadata.name in object ${headText(value)}`)
}

export function parseResources(
  text: string,
  file: string,
  aliases: AliasUse = newAliasUse(),
): readonly Resource[] | KubectlError {
  const all: Resource[] = []
  for (const part of splitYaml(text)) {
    // Unlike kubectl, kustomize adds no final newline, which changes a block scalar at the end of the file.
    const isUnterminated = !text.endsWith('\n') && text.endsWith(part.text.slice(0, -1))
    const parsed = parseYaml(isUnterminated ? part.text.slice(0, -1) : part.text, {
      keepsWords: true,
      refolds: true,
      aliases,
    })
    if (!parsed.ok) return kubectlError(`${MALFORMED}: yaml: ${parsed.problem.fullMessage} in File: ${file}`)
    if (parsed.empty || parsed.value === null) continue
    const found = expandDocument(parsed.value)
    if (isKubectlError(found)) return found
    const emptyFields = emptyFieldsOf(parsed.value, part.text)
    for (const resource of found) all.push(emptyFields.length > 0 ? { ...resource, emptyFields } : resource)
  }
  return all
}

/** In characters. It holds the CRDs of a few operators, which every cluster of a repository includes. */
const PARSED_FILES_GENERATION = 4_000_000

/** A value that an alias adds takes about as much memory as this much parsed text. */
const CHARACTERS_PER_VALUE = 16

const parsedFiles = sizedCache<string, { readonly resources: readonly Resource[]; readonly size: number }>(
  PARSED_FILES_GENERATION,
  ({ size }) => size,
)

/**
 * Like `parseResources`, for a text that many builds load. They get the same objects. Each build still reads the file.
 * `shared-files.long.test.ts` compares both modes.
 */
export function parseSharedResources(text: string, file: string): readonly Resource[] | KubectlError {
  const cached = parsedFiles.get(text)
  if (cached) return cached.resources
  const aliases = newAliasUse()
  const resources = parseResources(text, file, aliases)
  const size = text.length + aliases.nodes * CHARACTERS_PER_VALUE
  if (!isKubectlError(resources)) parsedFiles.set(text, { resources, size })
  return resources
}
