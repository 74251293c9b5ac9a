/**
 * Splits rendered templates into manifests, sorted in install order, and hooks.
 *
 * Upstream: helm.sh/helm/v4/pkg/release/v1/util
 */

import { HELM_HOOK_ANNOTATION } from '../api/well-known-names.ts'
import { fail } from '../lang/go-template/errors.ts'
import { type Limit, limitMessage } from '../std/budget.ts'
import { type Cache, sizedCache, weakCache } from '../std/cache.ts'
import { isMap, type JsonObject, jsonAtPath } from '../std/json-value.ts'
import { getOwn } from '../std/own.ts'
import { type AliasUse, newAliasUse, repeatAliasUse } from '../std/yaml/decode.ts'
import { parseYaml } from '../std/yaml.ts'
import type { Files } from './chart/chart.ts'
import { toInt } from './functions/numbers.ts'

export interface Manifest {
  /** `web/templates/service.yaml` */
  readonly path: string
  readonly text: string
  readonly object: JsonObject
}

/** A hook, as it is stored in a release. */
export type Hook = {
  readonly name: string
  readonly kind: string
  readonly path: string
  readonly manifest: string
  readonly events: readonly string[]
  readonly last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string }
  readonly weight?: number
  readonly delete_policies?: readonly string[]
}

const INSTALL_ORDER = [
  'PriorityClass',
  'Namespace',
  'NetworkPolicy',
  'ResourceQuota',
  'LimitRange',
  'PodSecurityPolicy',
  'PodDisruptionBudget',
  'ServiceAccount',
  'Secret',
  'SecretList',
  'ConfigMap',
  'StorageClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'CustomResourceDefinition',
  'ClusterRole',
  'ClusterRoleList',
  'ClusterRoleBinding',
  'ClusterRoleBindingList',
  'Role',
  'RoleList',
  'RoleBinding',
  'RoleBindingList',
  'Service',
  'DaemonSet',
  'Pod',
  'ReplicationController',
  'ReplicaSet',
  'Deployment',
  'HorizontalPodAutoscaler',
  'StatefulSet',
  'Job',
  'CronJob',
  'IngressClass',
  'Ingress',
  'APIService',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
]

/** Unknown kinds come last, in alphabetical order. */
function byKind(a: string, b: string): number {
  const left = INSTALL_ORDER.indexOf(a)
  const right = INSTALL_ORDER.indexOf(b)
  if (left < 0 && right < 0) return a < b ? -1 : a > b ? 1 : 0
  return left < 0 ? 1 : right < 0 ? -1 : left - right
}

/** Splits text into YAML documents. As in Helm, content can follow `---` on the same line. */
export const splitManifests = (text: string): readonly string[] =>
  text
    .trimStart()
    .split(/(?:^|(?<!\s)\s*\n)---\s*/)
    .filter((part) => part.trim() !== '')
    .map((part) => part.trimStart())

function readManifest(path: string, text: string, aliases: AliasUse = newAliasUse()): Manifest {
  const read = parseYaml(text, { allowsRepeated: true, aliases })
  if (!read.ok)
    return fail(`YAML parse error on ${path}: error converting YAML to JSON: yaml: ${read.problem.fullMessage}`)
  if (read.value !== null && !isMap(read.value)) {
    const kind = Array.isArray(read.value) ? 'array' : typeof read.value
    return fail(
      `YAML parse error on ${path}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${kind} into Go value of type util.SimpleHead`,
    )
  }
  return { path, text, object: read.value ?? {} }
}

export const kindOf = ({ object }: Manifest): string => String(object.kind ?? '')

const EVENT_ALIASES: Readonly<Record<string, string>> = { 'test-success': 'test' }

const HOOK_EVENTS =
  /^(pre-install|post-install|pre-delete|post-delete|pre-upgrade|post-upgrade|pre-rollback|post-rollback|test)$/

export const splitAnnotation = (value: unknown): readonly string[] =>
  typeof value === 'string' ? value.split(',').map((word) => word.trim().toLowerCase()) : []

function hookOf(manifest: Manifest): Hook | undefined {
  const annotations = jsonAtPath(manifest.object, 'metadata', 'annotations')
  const annotation = (name: string): unknown => jsonAtPath(annotations, `helm.sh/${name}`)
  const events = splitAnnotation(annotation('hook')).map((word) => getOwn(EVENT_ALIASES, word) ?? word)
  if (!events.every((event) => HOOK_EVENTS.test(event))) return undefined
  const weight = toInt(String(annotation('hook-weight') ?? ''))
  const policies = splitAnnotation(annotation('hook-delete-policy'))
  return {
    name: String(jsonAtPath(manifest.object, 'metadata', 'name') ?? ''),
    kind: kindOf(manifest),
    path: manifest.path,
    manifest: manifest.text,
    events,
    last_run: { phase: '' },
    ...(weight !== 0 && { weight }),
    ...(policies.length > 0 && { delete_policies: policies }),
  }
}

export const isHook = ({ object }: Manifest): boolean =>
  typeof jsonAtPath(object, 'metadata', 'annotations', HELM_HOOK_ANNOTATION) === 'string'

export interface SortedManifests {
  readonly manifests: readonly Manifest[]
  readonly hooks: readonly Hook[]
}

const CHART_DOCUMENTS: Limit = { what: 'YAML documents rendered by a Helm chart', max: 20_000 }

interface Document {
  readonly path: string
  readonly text: string
  /** The path and the text. */
  readonly key: string
}

/** For a series of renders of one chart, in which a document with the same text is the identical `Manifest` or `Hook`. */
export interface DocumentCache {
  /** The latest text of each template. */
  readonly files: Cache<string, { readonly text: string; readonly documents: readonly Document[] }>
  readonly documents: Cache<string, { readonly manifest: Manifest; readonly aliases: AliasUse }>
}

/** In characters of YAML. */
const GENERATION_SIZE = 12_000_000

export const newDocumentCache = (): DocumentCache => ({
  files: sizedCache(GENERATION_SIZE, ({ text }) => text.length),
  documents: sizedCache(
    GENERATION_SIZE,
    ({ manifest, aliases }) => 100 + manifest.text.length + aliases.characters + 10 * aliases.nodes,
  ),
})

function documentsIn(path: string, text: string, cache: DocumentCache | undefined): readonly Document[] {
  const known = cache?.files.get(path)
  if (known?.text === text) return known.documents
  const documents = splitManifests(text).map((part) => ({ path, text: part, key: `${path}\n${part}` }))
  cache?.files.set(path, { text, documents })
  return documents
}

function readDocument({ path, text, key }: Document, aliases: AliasUse, cache: DocumentCache | undefined): Manifest {
  const known = cache?.documents.get(key)
  if (known && repeatAliasUse(aliases, known.aliases)) return known.manifest
  const { nodes, characters } = aliases
  const manifest = readManifest(path, text, aliases)
  const added = { nodes: aliases.nodes - nodes, characters: aliases.characters - characters }
  cache?.documents.set(key, { manifest, aliases: added })
  return manifest
}

const knownHooks = weakCache<Manifest, readonly Hook[]>()

function hooksOf(manifest: Manifest): readonly Hook[] {
  const hooks = knownHooks.get(manifest) ?? [hookOf(manifest) ?? []].flat()
  knownHooks.set(manifest, hooks)
  return hooks
}

/** Parses rendered files into sorted manifests and hooks. */
export function sortManifests(files: Files, cache?: DocumentCache): SortedManifests {
  const documents = Object.keys(files)
    .sort()
    .flatMap((path) => documentsIn(path, files[path]!, cache))
  if (documents.length > CHART_DOCUMENTS.max)
    fail(`the chart renders ${documents.length} documents: ${limitMessage(CHART_DOCUMENTS)}`)
  const aliases = newAliasUse()
  const all = documents
    .map((document) => readDocument(document, aliases, cache))
    .toSorted((a, b) => byKind(kindOf(a), kindOf(b)))
  return {
    manifests: all.filter((manifest) => !isHook(manifest)),
    hooks: all.filter(isHook).flatMap(hooksOf),
  }
}

export const sourceText = (path: string, text: string): string => `---\n# Source: ${path}\n${text}\n`

/** Joins manifests into the single string that a release stores. */
export const manifestText = (manifests: readonly Manifest[]): string =>
  manifests.map(({ path, text }) => sourceText(path, text)).join('')

/** Parses a release's manifest back into objects. */
export const parseManifest = (text: string): readonly JsonObject[] =>
  splitManifests(text)
    .map((part) => readManifest('', part).object)
    .filter((object) => Object.keys(object).length > 0)
