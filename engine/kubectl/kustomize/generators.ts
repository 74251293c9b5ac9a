/**
 * The ConfigMap, Secret and IAM policy generators. ConfigMap and Secret names end in a content hash, so a change
 * triggers a rollout of the workloads that use them.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/generators, api/hasher
 */
import { goQuote } from '../../std/go-text.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { isList, isMap, type TreeMap, treeAt, withTreeAt } from '../../std/tree.ts'
import { base64Of, contentHash, type Entry, literalEntry } from '../commands/create/files.ts'
import { addressOf } from '../go-types.ts'
import { baseName } from '../paths.ts'
import { isRefusal, type Refusal, refuse, withContext } from '../refusal.ts'
import { loadFile, type Root } from './files.ts'
import { identityOf, kindOf, newResource, type Resource, renamed, withObject } from './resource.ts'
import { hadIdentity } from './selection.ts'

const textsIn = (value: unknown): readonly string[] => (isList(value) ? value.map(String) : [])

const withoutQuotes = (entry: Entry): Entry =>
  typeof entry.content === 'string' ? { ...entry, content: entry.content.replace(/^(["'])(.*)\1$/s, '$2') } : entry

function gathered(
  sources: readonly string[],
  what: string,
  read: (source: string) => readonly Entry[] | Refusal,
): readonly Entry[] | Refusal {
  const entries: Entry[] = []
  for (const source of sources) {
    const found = read(source)
    if (isRefusal(found)) return withContext(found, `loading KV pairs: ${what} [${sources.join(' ')}]: `)
    entries.push(...found)
  }
  return entries
}

/** Parses `key=path`, or a bare path whose base name is the key. */
function fileEntry(root: Root, source: string): readonly Entry[] | Refusal {
  const [first = '', second] = source.split('=')
  if (source.split('=').length > 2) return refuse(`source ${goQuote(source)} key name or file path contains '='`)
  if (second !== undefined && first === '')
    return refuse(`missing key name for file path ${goQuote(second)} in source ${goQuote(source)}`)
  if (second === '') return refuse(`missing file path for key name ${goQuote(first)} in source ${goQuote(source)}`)
  const content = loadFile(root, second ?? source)
  return isRefusal(content) ? content : [{ key: second === undefined ? baseName(source) : first, content }]
}

/** Reads an env file. Unlike kubectl, kustomize does not validate the variable names. */
function lineEntries(root: Root, path: string): readonly Entry[] | Refusal {
  const content = loadFile(root, path)
  if (isRefusal(content)) return content
  const lines = String(content)
    .replace(/^\ufeff/, '')
    .split('\n')
    .map((line) => line.replace(/\r$/, '').trimStart())
  return lines.flatMap((line) => {
    const [key = '', ...rest] = line.split('=')
    return key === '' || line.startsWith('#') ? [] : [{ key, content: rest.join('=') }]
  })
}

function entriesOf(root: Root, generator: TreeMap): readonly Entry[] | Refusal {
  const envs = [...textsIn(generator.envs), ...(generator.env ? [String(generator.env)] : [])]
  const parts = [
    gathered(envs, 'env source files:', (source) => lineEntries(root, source)),
    gathered(textsIn(generator.literals), 'literal sources', (source) => {
      const entry = literalEntry(source)
      return isRefusal(entry) ? entry : [withoutQuotes(entry)]
    }),
    gathered(textsIn(generator.files), 'file sources:', (source) => fileEntry(root, source)),
  ]
  return parts.find(isRefusal) ?? (parts as readonly (readonly Entry[])[]).flat()
}

/** kustomize breaks base64 into lines of 70 characters, and the name hash covers the line breaks. */
const wrapped = (base64: string): string => (base64.length < 70 ? base64 : base64.replace(/.{1,70}/g, '$&\n'))

function dataOf(kind: string, entries: readonly Entry[]): TreeMap {
  const isSecret = kind === 'Secret'
  const texts = entries.filter(({ content }) => isSecret || typeof content === 'string')
  const others = entries.filter((entry) => !texts.includes(entry))
  const table = (of: readonly Entry[], isEncoded: boolean): TreeMap =>
    Object.fromEntries(of.map(({ key, content }) => [key, isEncoded ? wrapped(base64Of(content)) : String(content)]))
  return {
    ...((isSecret || texts.length > 0) && { data: table(texts, isSecret) }),
    ...(others.length > 0 && { binaryData: table(others, true) }),
  }
}

/** Merges a generator's options with the global generatorOptions. */
export function optionsOf(all: unknown, own: unknown): TreeMap {
  const [general, special] = [all, own].map((options) => (isMap(options) ? options : {})) as [TreeMap, TreeMap]
  const both = (field: string): TreeMap => ({ ...(general[field] as TreeMap), ...(special[field] as TreeMap) })
  const either = (field: string): boolean => general[field] === true || special[field] === true
  return {
    disableNameSuffixHash: either('disableNameSuffixHash'),
    immutable: either('immutable'),
    labels: both('labels'),
    annotations: both('annotations'),
  }
}

/** A generator's resources and its `behavior`: create, merge or replace. */
export interface Made {
  readonly made: readonly Resource[]
  readonly behavior: string
}

function generated(root: Root, kind: string, generator: TreeMap): Resource | Refusal {
  if (!generator.name) return refuse('a configmap must have a name')
  const entries = entriesOf(root, generator)
  if (isRefusal(entries)) return entries
  const twice = entries.find(({ key }, index) => entries.findIndex((other) => other.key === key) < index)
  if (twice) return refuse(`configmap ${generator.name} illegally repeats the key \`${twice.key}\``)
  const options = optionsOf(undefined, generator.options)
  const { labels, annotations } = options as Readonly<Record<'labels' | 'annotations', TreeMap>>
  const metadata = {
    name: String(generator.name ?? ''),
    ...(generator.namespace && { namespace: generator.namespace }),
    ...(Object.keys(labels).length > 0 && { labels }),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  }
  const object = {
    apiVersion: 'v1',
    kind,
    metadata,
    ...dataOf(kind, entries),
    ...(kind === 'Secret' && { type: generator.type ?? 'Opaque' }),
    ...(options.immutable === true && { immutable: true }),
  }
  return newResource(object, options.disableNameSuffixHash !== true)
}

const MERGED = [['metadata', 'labels'], ['metadata', 'annotations'], ['data'], ['binaryData']] as const

/** Merges a generated resource into the base's, or replaces its data. */
function merged(base: Resource, { object, isHashed, origin }: Resource, behavior: string): Resource {
  const keepsData = behavior === 'merge'
  const next = MERGED.reduce((tree: TreeMap, path) => {
    const [before, more] = [treeAt(base.object, ...path), treeAt(object, ...path)]
    const isKept = keepsData || path.length > 1
    const value = { ...(isKept ? (before as TreeMap) : {}), ...(more as TreeMap) }
    return before === undefined && more === undefined ? tree : (withTreeAt(tree, path, value) as TreeMap)
  }, base.object)
  return { ...withObject(base, next), isHashed: base.isHashed && isHashed, ...(!keepsData && origin && { origin }) }
}

/** Adds a generated resource, or merges it into an existing one according to `behavior`. */
export function absorbed(root: Root, all: readonly Resource[], made: Resource, behavior: string) {
  const { name, namespace } = identityOf(made)
  const base = all.find((one) => kindOf(one) === kindOf(made) && hadIdentity(one, { name, namespace }))
  const changesBase = behavior === 'merge' || behavior === 'replace'
  if (base && changesBase) return all.map((one) => (one === base ? merged(base, made, behavior) : one))
  if (!base && !changesBase) return [...all, made]
  const context = `merging from generator &{${addressOf(root.client, kindOf(made), name)} <nil>}: id resid.ResId{Gvk:resid.Gvk{Group:"", Version:"v1", Kind:"${kindOf(made)}", isClusterScoped:false}, Name:"${name}", Namespace:"${namespace}"}`
  return refuse(
    base
      ? `${context} exists; can not use behavior: '${behavior || 'unspecified'}', behavior must be merge or replace`
      : `${context} does not exist; cannot merge or replace`,
  )
}

/** The IAMPolicyGenerator: a ServiceAccount annotated for GKE Workload Identity. */
function accountOf(_root: Root, { cloud, kubernetesService, serviceAccount }: TreeMap): Made | Refusal {
  if (cloud !== 'gke') return refuse(`cloud provider ${String(cloud ?? '')} not supported yet`)
  const [outside, project, name, namespace] = [
    treeAt(serviceAccount, 'name'),
    treeAt(serviceAccount, 'projectId'),
    treeAt(kubernetesService, 'name'),
    treeAt(kubernetesService, 'namespace'),
  ].map((value) => String(value ?? ''))
  const annotations = { 'iam.gke.io/gcp-service-account': `${outside}@${project}.iam.gserviceaccount.com` }
  const metadata = { annotations, name: name!, ...(namespace && { namespace }) }
  return { made: [newResource({ apiVersion: 'v1', kind: 'ServiceAccount', metadata })], behavior: '' }
}

export type Generator = (root: Root, config: TreeMap) => Made | Refusal

/** A generator's configuration file can give the name under `metadata`. */
const dataGenerator =
  (kind: 'ConfigMap' | 'Secret'): Generator =>
  (root, config) => {
    const both = { ...(isMap(config.metadata) ? config.metadata : {}), ...config }
    const made = generated(root, kind, both)
    return isRefusal(made) ? made : { made: [made], behavior: String(config.behavior ?? '') }
  }

export const GENERATORS: Readonly<Record<string, Generator>> = {
  ConfigMapGenerator: dataGenerator('ConfigMap'),
  SecretGenerator: dataGenerator('Secret'),
  IAMPolicyGenerator: accountOf,
}

/** Appends the content hash to the name. */
export function hashed(resource: Resource): Resource {
  if (!resource.isHashed) return resource
  const { kind, type, data = '', binaryData, stringData } = resource.object
  const { name } = identityOf(resource)
  const content = {
    ...(binaryData && { binaryData }),
    data,
    kind: kind!,
    name: '',
    ...(stringData && { stringData }),
    ...(kind === 'Secret' && { type: type ?? '' }),
  }
  return renamed(resource, `${name}-${contentHash(goJsonOf(content))}`)
}
