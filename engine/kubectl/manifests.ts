/**
 * Reads the manifests that `-f` names: files, directories, globs, URLs and standard input. Each object keeps its source
 * for error messages.
 *
 * Upstream: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
 */

import { decode } from '../api/decode.ts'
import { goQuote } from '../std/go-text.ts'
import { goJsonOf } from '../std/go-value.ts'
import { isList, isMap, type TreeMap } from '../std/tree.ts'
import { lettersFor } from '../std/ustar.ts'
import { parseYaml, splitYaml, type YamlPart } from '../std/yaml.ts'
import type { Client, FileContent } from './client.ts'
import { cleanPath, listFiles, readFile } from './paths.ts'
import { isRefusal, type Refusal, refuse } from './refusal.ts'
import { isWebAddress, readWebPage } from './web-page.ts'

export interface Manifest {
  readonly object: TreeMap
  /** `app/pod.yaml`, or STDIN. */
  readonly source: string
}

/** The objects that were read, and the errors for the rest. */
export interface Manifests {
  readonly manifests: readonly Manifest[]
  readonly refusals: readonly Refusal[]
}

export const FILE_EXTENSIONS = ['.json', '.yaml', '.yml']

const textOf = (content: FileContent): string => (typeof content === 'string' ? content : lettersFor(content))

function expandPattern(client: Client, pattern: string): readonly string[] {
  const slash = pattern.lastIndexOf('/')
  const directory = slash < 0 ? '.' : pattern.slice(0, slash)
  const last = pattern.slice(slash + 1)
  const test = new RegExp(
    `^${last
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replace(/\*/g, '[^/]*')
      .replace(/\?/g, '[^/]')}$`,
  )
  const names = (listFiles(client, directory) ?? []).filter((name) => test.test(name))
  return names.map((name) => (slash < 0 ? name : `${directory}/${name}`))
}

function filesIn(client: Client, directory: string, recursive: boolean): readonly string[] {
  return (listFiles(client, directory) ?? []).flatMap((name) => {
    const path = cleanPath(`${directory}/${name}`)
    if (listFiles(client, path)) return recursive ? filesIn(client, path, true) : []
    return FILE_EXTENSIONS.some((extension) => path.endsWith(extension)) ? [path] : []
  })
}

/** Expands one `-f` argument into files. */
function filesFor(client: Client, name: string, recursive: boolean): readonly string[] | Refusal {
  if (isWebAddress(name)) return [name]
  if (readFile(client, name) !== undefined) return [name]
  if (listFiles(client, name)) {
    const found = filesIn(client, name, recursive)
    return found.length > 0
      ? found
      : refuse(`error reading [${name}]: recognized file extensions are [${FILE_EXTENSIONS.join(' ')}]`)
  }
  const matches = /[*?[]/.test(name) ? expandPattern(client, name) : []
  if (matches.length === 0) return refuse(`the path ${goQuote(name)} does not exist`)
  return matches.flatMap((match) => (listFiles(client, match) ? filesIn(client, match, recursive) : [match]))
}

const LIST_KIND = /List$/

/** Expands a `List` into its items. */
function unpacked(object: TreeMap, source: string): readonly Manifest[] {
  const { kind, items } = object
  if (typeof kind !== 'string' || !LIST_KIND.test(kind) || !isList(items)) return [{ object, source }]
  return items.flatMap((item) => (isMap(item) ? unpacked(item, source) : []))
}

/** Go's name for the type of a JSON value. */
export function jsonKind(value: unknown): string {
  if (isList(value)) return 'array'
  return typeof value === 'boolean' ? 'bool' : typeof value
}

/** Validates a document before it is decoded, as `apply` does. */
export type Mapper = (object: unknown, source: string) => Refusal | undefined

export function decodeProblem(object: unknown, source: string): Refusal | undefined {
  const undecodable = (why: string): Refusal => refuse(`unable to decode ${goQuote(source)}: ${why}`)
  if (!isMap(object))
    return undecodable(`json: cannot unmarshal ${jsonKind(object)} into Go value of type unstructured.detector`)
  const { apiVersion, kind } = object
  if (!kind || typeof kind !== 'string') return undecodable(`Object 'Kind' is missing in '${goJsonOf(object)}'`)
  if (apiVersion !== undefined && typeof apiVersion !== 'string')
    return undecodable(
      `json: cannot unmarshal ${jsonKind(apiVersion)} into Go struct field metadataOnlyObject.TypeMeta.apiVersion of type string`,
    )
  const wrong = metadataProblem(object)
  return wrong === undefined ? undefined : undecodable(wrong)
}

const TYPE_META =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

/** The errors of commands that decode into typed objects, which must first read apiVersion and kind. */
export const typeMetaProblem: Mapper = (object, source) => {
  const wrong = (value: unknown, into: string): Refusal =>
    refuse(
      `unable to decode ${goQuote(source)}: couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go ${into}`,
    )
  if (!isMap(object)) return wrong(object, `value of type ${TYPE_META}`)
  const field = ['apiVersion', 'kind'].find((name) => object[name] !== undefined && typeof object[name] !== 'string')
  return field === undefined ? undefined : wrong(object[field], `struct field .${field} of type string`)
}

/** kubectl decodes the metadata of every object, whatever its kind. */
function metadataProblem({ metadata }: TreeMap): string | undefined {
  if (metadata === undefined) return undefined
  const { error } = decode({ metadata }, 'core.v1.ConfigMap', 'Ignore')
  return error?.replace('ConfigMap.metadata', 'metadataOnlyObject.metadata')
}

const JSON_PIECES = /"(?:[^"\\]|\\.)*"|[{}]/g

/** Splits concatenated JSON objects, such as the output of `jq`. */
function objectsIn(part: YamlPart): readonly YamlPart[] {
  if (!/^\s*\{/.test(part.text)) return [part]
  const objects: YamlPart[] = []
  let [depth, from] = [0, 0]
  for (const { 0: piece, index } of part.text.matchAll(JSON_PIECES)) {
    depth += piece === '{' ? 1 : piece === '}' ? -1 : 0
    if (depth > 0 || piece !== '}') continue
    objects.push({ ...part, text: part.text.slice(from, index + 1) })
    from = index + 1
  }
  return part.text.slice(from).trim() === '' ? objects : [part]
}

/** Reads the documents of a YAML or JSON stream. */
export function readStream(text: string, source: string, check: Mapper): Manifests {
  const manifests: Manifest[] = []
  const refusals: Refusal[] = []
  for (const part of splitYaml(text).flatMap(objectsIn)) {
    if (part.onSeparatorLine !== undefined) {
      refusals.push(refuse(`error parsing ${source}: invalid Yaml document separator: ${part.onSeparatorLine}`))
      break
    }
    const parsed = parseYaml(part.text, { allowsRepeated: true })
    if (!parsed.ok) {
      refusals.push(refuse(`error parsing ${source}: error converting YAML to JSON: yaml: ${parsed.problem.says}`))
      break
    }
    if (parsed.empty || parsed.value === null) continue
    const invalid = check(parsed.value, source)
    if (invalid) {
      refusals.push(invalid)
      break
    }
    const problem = decodeProblem(parsed.value, source)
    if (problem) refusals.push(problem)
    else manifests.push(...unpacked(parsed.value as TreeMap, source))
  }
  return { manifests, refusals }
}

export interface ManifestOptions {
  readonly recursive: boolean
  readonly check?: Mapper
}

function contentOf(client: Client, file: string): FileContent | Refusal {
  if (file === '-') return client.stdin ?? ''
  return isWebAddress(file) ? readWebPage(client, file) : readFile(client, file)!
}

/** Reads all `-f` arguments in order. A missing path fails the whole command. */
export function readManifests(client: Client, names: readonly string[], options: ManifestOptions): Manifests | Refusal {
  const check = options.check ?? (() => undefined)
  const all: Manifests[] = []
  const files: string[] = []
  for (const name of names) {
    const found = name === '-' ? ['-'] : filesFor(client, name, options.recursive)
    if (isRefusal(found)) return found
    files.push(...found)
  }
  for (const file of files) {
    const content = contentOf(client, file)
    if (isRefusal(content)) return content
    all.push(readStream(textOf(content), file === '-' ? 'STDIN' : file, check))
  }
  return { manifests: all.flatMap((one) => one.manifests), refusals: all.flatMap((one) => one.refusals) }
}
