/** Distinguishes Kubernetes manifests from the other YAML and JSON files in a repository. */

import { POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import { allServed } from '../../../api/schema-table.ts'
import { LOCAL_CONFIG_ANNOTATION } from '../../../api/well-known-names.ts'
import { isMap, type JsonObject, jsonAtPath } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { TOOL_DOCUMENTS } from '../../knowledge/tool-documents.ts'
import { TOOL_GROUPS } from '../../knowledge/tool-groups.ts'
import type { Skipped } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { isCheck } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation, writtenMetadata } from '../../model/objects/metadata.ts'
import { diagnoseOwnType, isMeantAsCheck, mayHaveOwnDocument, type OwnKind } from '../../model/objects/own-documents.ts'
import { withObject } from '../files/positions.ts'
import { type ParsedManifests, readManifests } from '../files/read-manifests.ts'
import { isCiphertext } from '../files/sops.ts'
import { readWithOrdinarySpaces } from '../files/unusual-spaces.ts'
import { maskPlaceholders, unmaskPlaceholders } from '../prepare/variables.ts'
import { mistypedDocumentFinding } from './unread-own-documents.ts'

export interface SourceFile {
  readonly path: string
  readonly text: string
  readonly manifests: readonly Manifest[]
  readonly findings: readonly Finding[]
  readonly skipped: readonly Skipped[]
  /** One of its documents is a Check, or may be meant as one: it is kubefold's own, and has a wrong type or a syntax error. */
  readonly hasCheck: boolean
  /** It was skipped because it has manifests and lies beside a kustomization that does not list it. */
  readonly isUnlisted?: true
  /** The manifests of such a file. */
  readonly unlistedManifests?: readonly Manifest[]
  /** It is named like a template, and its manifests have placeholders. */
  readonly isTemplate?: true
}

const NOT_KUBERNETES = 'not a Kubernetes manifest'

const groupPattern = (group: string): string => group.replaceAll('.', '\\.').replace('*', '.+')

const TOOL_GROUP_PATTERNS = TOOL_GROUPS.flatMap(({ groups }) => groups.map(groupPattern))

/** Matches the apiVersion of a file that configures a tool. */
const TOOL_GROUP = new RegExp(`^(${TOOL_GROUP_PATTERNS.join('|')})(/|$)`)

const API_VERSION = /^([a-z0-9.-]+\/)?v\d+((alpha|beta)\d+)?$/

const isBuiltInKind = (kind: unknown): boolean => allServed().some((served) => served.kind === kind)

type SkipReason = Omit<Skipped, 'file'>

const unrelated = (reason: string): SkipReason => ({ reason, isUnrelated: true })

/** Why `kubefold check` leaves each of kubefold's other kinds alone. */
const OTHER_OWN_KINDS: ReadonlyMap<string | undefined, SkipReason> = new Map<OwnKind, SkipReason>([
  ['Config', unrelated('kubefold configuration')],
  ['Exploration', { reason: 'an Exploration, which `kubefold explore` runs' }],
  ['Figure', unrelated('a figure of a lesson')],
  ['Promise', unrelated('the promise of an exercise')],
  ['Snapshot', unrelated('the snapshot of a cluster')],
])

/** Returns the reason why a document with an apiVersion is not sent to a cluster as it is, or undefined if it is. */
function toolReason(object: JsonObject): SkipReason | undefined {
  const { apiVersion, kind } = object
  if (isCheck(object)) return undefined
  const own = diagnoseOwnType(object)
  if (own) return OTHER_OWN_KINDS.get(own.kind)
  if ([kind, writtenMetadata(object).name].some(isCiphertext))
    return { reason: 'encrypted with SOPS, including its name' }
  if (apiVersion === 'v1' && kind === 'Config') return unrelated('a kubeconfig file')
  const forTool = TOOL_DOCUMENTS.find((one) => one.kind === kind && one.matches(object))
  if (forTool) return { reason: forTool.description }
  const isLocal = writtenAnnotation(object, LOCAL_CONFIG_ANNOTATION) === 'true'
  const isForTool = isLocal || TOOL_GROUP.test(String(apiVersion))
  return isForTool ? unrelated(`configuration of another tool (${apiVersion})`) : undefined
}

/**
 * A manifest that lacks its kind or apiVersion still counts, so that the omission is reported. Less evidence is needed if the user named
 * the file (`isNamed`).
 */
function looksLikeManifest(object: JsonObject, isNamed: boolean): boolean {
  const { apiVersion, kind, metadata } = object
  const hasVersion = API_VERSION.test(String(apiVersion))
  const hasBody = 'spec' in object || 'data' in object
  if (isCheck(object) || (isBuiltInKind(kind) && (apiVersion || metadata || hasBody))) return true
  if (hasVersion) return isNamed ? kind !== undefined || isMap(metadata) || hasBody : isMap(metadata) || hasBody
  if (isNamed && isMap(metadata)) return true
  return apiVersion === undefined && hasBody && typeof jsonAtPath(metadata, 'name') === 'string'
}

/** A file without any of these keys is skipped without being parsed, unless it may be one of kubefold's own. */
const TYPE_FIELD = /\b(apiVersion|kind|metadata)["']?\s*:/

/** The first value of a top-level key in text that does not parse. */
function topLevelValue(text: string, key: string, { ignoresCase = false } = {}): string | undefined {
  // In JSON, a top-level key may be indented or follow another one on its line.
  const indent = /^\s*[{[]/.test(text) ? '(?:^[ \\t]*|[{,]\\s*)' : '^'
  return new RegExp(`${indent}["']?${key}["']?\\s*:[ \\t]*["']?([\\w./-]*)`, ignoresCase ? 'im' : 'm').exec(text)?.[1]
}

/** Whether text that does not parse has a document that is meant as a Check. */
const resemblesCheck = (text: string): boolean =>
  text.split(/^---/m).some((document) => {
    const field = (key: string): string | undefined => topLevelValue(document, key, { ignoresCase: true })
    const apiVersion = field('apiVersion') ?? ''
    const kind = field('kind') ?? ''
    return isCheck({ apiVersion, kind }) || isMeantAsCheck(apiVersion, kind, field('spec') !== undefined)
  })

/** Whether text that does not parse has the top-level keys of a manifest. */
export function resemblesManifest(text: string): boolean {
  const field = (key: string): string | undefined => topLevelValue(text, key)
  const apiVersion = field('apiVersion') ?? ''
  const kind = field('kind')
  if (TOOL_GROUP.test(apiVersion)) return false
  return isBuiltInKind(kind) || (API_VERSION.test(apiVersion) && (kind ?? field('metadata')) !== undefined)
}

/** The data of a ConfigMap may well be a template, which does not make the manifest one. */
function withoutBlockScalars(text: string): string {
  let parentIndent = Number.POSITIVE_INFINITY
  const isOutside = (line: string): boolean => {
    const indent = line.search(/\S/)
    if (indent < 0 || indent > parentIndent) return false
    parentIndent = /[:-] [|>][-+\d]*\s*$/.test(line) ? indent : Number.POSITIVE_INFINITY
    return true
  }
  return text.split('\n').filter(isOutside).join('\n')
}

/** A tag of a Go or Jinja template (`{{ }}`, `{% %}`), of ERB (`<% %>`) or of Terraform (`%{ }`). */
const TEMPLATE_TAG = /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|%\{.*?\}/g

/** A line that starts with a condition, a loop, an assignment or a comment of a Go or Jinja template. */
const TEMPLATE_STATEMENT =
  /^[ \t]*(?:\{\{-? *(?:(?:if|else|end|range|with|define|template|include)\b|\$\w+ *:?=|\/\*)|\{%)/m

/** Whether the syntax errors of a file are caused by template tags, and not by a mistake. */
function failsOnTemplateTags(text: string, path: string): boolean {
  if (/^(\{\{|\{%|<%|%\{)/m.test(text) || TEMPLATE_STATEMENT.test(withoutBlockScalars(text))) return true
  const lines = text.split('\n').filter((line) => line.trim() === '' || line.replace(TEMPLATE_TAG, '').trim() !== '')
  const plain = lines.join('\n').replace(TEMPLATE_TAG, 'x')
  return plain !== text && !hasErrors(readManifests(plain, path).findings)
}

const hasErrors = (findings: readonly Finding[]): boolean => findings.some(({ severity }) => severity === 'error')

/** Template tags in a name or in the image of a built-in workload parse as YAML, but no cluster accepts them. */
function hasTemplatedField({ object }: Manifest): boolean {
  const names = [writtenMetadata(object).name, writtenMetadata(object).namespace]
  if (names.some((name) => /\{\{|<%/.test(String(name)))) return true
  const containers =
    jsonAtPath(object, ...POD_TEMPLATE_PATH, 'spec', 'containers') ?? jsonAtPath(object, 'spec', 'containers')
  return Array.isArray(containers) && containers.some((one) => String(jsonAtPath(one, 'image')).includes('{{'))
}

/** The templates of Carvel's ytt are valid YAML, with their code in comments: `replicas: #@ data.values.replicas`. */
const YTT_DIRECTIVE = /^#@ ?(load\(|data\/|overlay\/)|: #@ /m

const skippedFor = (path: string, reason: SkipReason): SourceFile => ({
  path,
  text: '',
  manifests: [],
  findings: [],
  skipped: [{ file: path, ...reason }],
  hasCheck: false,
})

export const skippedFile = (path: string, reason: string, remedy?: string): SourceFile =>
  skippedFor(path, { reason, ...(remedy && { remedy }) })

/** Skips a file that no cluster could accept. */
export const unrelatedFile = (path: string, reason: string = NOT_KUBERNETES): SourceFile =>
  skippedFor(path, unrelated(reason))

const skippedTemplate = (path: string): SourceFile =>
  skippedFile(path, 'a template of another tool', 'render it, and pipe the output to "kubefold check -"')

/** Reads a file whose extension is that of a template. Unless it would give a manifest, it is not even listed. */
export const classifyTemplate = (path: string, text: string): SourceFile =>
  resemblesManifest(text) ? skippedTemplate(path) : { ...skippedTemplate(path), skipped: [] }

/** Skips a file in which no manifest was recognised. With `kind` and `metadata` in any spelling, it may be meant as one. */
function skippedAsOther(path: string, text: string): SourceFile {
  if (text.trim() === '') return unrelatedFile(path, 'empty')
  return /^kind *:/im.test(text) && /^metadata *:/im.test(text)
    ? skippedFile(path, 'an object without a valid apiVersion and kind', 'correct them if it is a manifest')
    : unrelatedFile(path)
}

/** A placeholder in a flow mapping is a syntax error until it has been substituted. */
function readWithPlaceholders(text: string, path: string): ParsedManifests {
  const read = readManifests(text, path)
  if (!hasErrors(read.findings) || maskPlaceholders(text) === text) return read
  const { manifests, findings } = readManifests(maskPlaceholders(text), path)
  return { manifests: manifests.map((one) => withObject(one, unmaskPlaceholders(one.object))), findings }
}

/** Reads a file. One that the user asked for by its path (`isNamed`) is never skipped because of a syntax error. */
export function classifyFile(path: string, text: string, isNamed: boolean): SourceFile {
  if (!isNamed && !TYPE_FIELD.test(text) && !mayHaveOwnDocument(text)) return skippedAsOther(path, text)
  const read = readWithOrdinarySpaces(text, path, (content) => readWithPlaceholders(content, path))
  const typeErrors = read.manifests.map(mistypedDocumentFinding)
  const documents = read.manifests.filter((_, index) => typeErrors[index] === undefined)
  const reasons = documents.map(({ object }) => toolReason(object))
  const manifests = documents.filter((_, index) => reasons[index] === undefined)
  const findings = [
    ...read.findings.filter(({ severity }) => severity !== 'note'),
    ...typeErrors.filter((finding) => finding !== undefined),
  ]
  const hasCheck =
    documents.length < read.manifests.length ||
    manifests.some(({ object }) => isCheck(object)) ||
    (hasErrors(findings) && resemblesCheck(text))
  const isKubernetes =
    hasCheck ||
    manifests.some(({ object }) => looksLikeManifest(object, isNamed)) ||
    (hasErrors(findings) && (isNamed || resemblesManifest(text)))
  const distinctReasons = distinctBy(
    reasons.filter((one) => one !== undefined),
    ({ reason }) => reason,
  )
  const [firstReason] = distinctReasons
  if (!isKubernetes) return firstReason ? skippedFor(path, firstReason) : skippedAsOther(path, text)
  const isInAnsibleRole = /(^|\/)roles\/.*\/templates\//.test(path)
  const isTemplate = (): boolean =>
    YTT_DIRECTIVE.test(text) ||
    (isInAnsibleRole && text.includes('{{')) ||
    manifests.some(hasTemplatedField) ||
    (hasErrors(findings) && failsOnTemplateTags(text, path))
  if (!isNamed && !hasCheck && isTemplate()) return skippedTemplate(path)
  const skipped = distinctReasons.map((reason) => ({ file: path, ...reason }))
  return { path, text, manifests, findings, skipped, hasCheck }
}

/** Removes the Checks from a file that is used as a source of manifests, and keeps its other documents. */
export const withoutChecks = (file: SourceFile): SourceFile => ({
  ...file,
  manifests: file.manifests.filter(({ object }) => !isCheck(object)),
  hasCheck: false,
})
