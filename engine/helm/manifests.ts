/**
 * Splits rendered templates into manifests, sorted in install order, and hooks.
 *
 * Upstream: helm.sh/helm/v4/pkg/release/v1/util
 */

import { fail } from '../lang/go-template/fault.ts'
import { type Limit, limitMessage } from '../std/budget.ts'
import { isMap, type JsonObject, jsonAtPath } from '../std/json-value.ts'
import { own } from '../std/own.ts'
import { type AliasUse, newAliasUse } from '../std/yaml/decode.ts'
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
  const [left, right] = [INSTALL_ORDER.indexOf(a), INSTALL_ORDER.indexOf(b)]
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
  if (!read.ok) return fail(`YAML parse error on ${path}: error converting YAML to JSON: yaml: ${read.problem.says}`)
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
  const events = splitAnnotation(annotation('hook')).map((word) => own(EVENT_ALIASES, word) ?? word)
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
  typeof jsonAtPath(object, 'metadata', 'annotations', 'helm.sh/hook') === 'string'

export interface SortedManifests {
  readonly manifests: readonly Manifest[]
  readonly hooks: readonly Hook[]
}

const CHART_DOCUMENTS: Limit = { what: 'YAML documents rendered by a Helm chart', max: 20_000 }

/** Parses rendered files into sorted manifests and hooks. */
export function sortManifests(files: Files): SortedManifests {
  const documents = Object.keys(files)
    .sort()
    .flatMap((path) => splitManifests(files[path]!).map((text) => ({ path, text })))
  if (documents.length > CHART_DOCUMENTS.max)
    fail(`the chart renders ${documents.length} documents: ${limitMessage(CHART_DOCUMENTS)}`)
  const aliases = newAliasUse()
  const all = documents
    .map(({ path, text }) => readManifest(path, text, aliases))
    .toSorted((a, b) => byKind(kindOf(a), kindOf(b)))
  return {
    manifests: all.filter((manifest) => !isHook(manifest)),
    hooks: all.filter(isHook).flatMap((manifest) => hookOf(manifest) ?? []),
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
