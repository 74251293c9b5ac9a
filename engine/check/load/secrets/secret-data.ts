/**
 * Finds what goes into Secrets: the data of a Secret at any depth of a document, generators, and `kubectl create secret`.
 *
 * The values are collected so that reports can mask them, so input with mistakes is searched too. A value without a name gets the empty
 * `key`.
 */
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { isBase64, textOfBase64 } from '../../../std/base64.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonTextAt } from '../../../std/json-value.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { writtenAnnotation, writtenLabel } from '../../model/objects/metadata.ts'
import { collectionsIn, type ScalarAtPath, scalarsIn } from './scalars.ts'

/** One value of a Secret, or a part of one. */
export interface SecretEntry {
  readonly key: string
  readonly text: string
}

export const entryOfScalar = ({ path, text }: ScalarAtPath): SecretEntry => ({ key: path.at(-1) ?? '', text })

export const entriesIn = (value: JsonValue | undefined): readonly SecretEntry[] => scalarsIn(value).map(entryOfScalar)

/** The entry, and its decoded text if it is base64. The written text stays too, because it may be valid base64 only by chance. */
export function withDecoded(entry: SecretEntry): readonly SecretEntry[] {
  const joined = entry.text.replace(/[\r\n]/g, '')
  return isBase64(joined) ? [entry, { ...entry, text: textOfBase64(joined) }] : [entry]
}

/** Whether an entry of the data of a Secret or ConfigMap is what it seems, and not a value that was read as a key. */
export const isKeyWithValue = (key: string, value: JsonValue | undefined): boolean =>
  value !== null && value !== '' && VALID_KEY.test(key)

const VALID_KEY = /^[\w.-]{1,253}$/

/**
 * A value that is not quoted or that spans lines can be read as keys: `{a: one,two}` and `a: {one}` in YAML, or the second line of a value
 * in an env file. The data of a Secret is flat, so every nested key is such a value.
 */
function valuesReadAsKeys(data: JsonValue | undefined, { isNested } = { isNested: false }): readonly SecretEntry[] {
  if (!isMap(data) && !isList(data)) return []
  return Object.entries(data).flatMap(([key, value]) => {
    const isValue = isMap(data) && (isNested || value === null || !VALID_KEY.test(key))
    return [...(isValue ? [{ key: '', text: key }] : []), ...valuesReadAsKeys(value, { isNested: true })]
  })
}

/** Argo CD keeps its repositories and clusters in Secrets. These fields identify one, and its Applications repeat them. */
const ARGO_CD_IDENTITY: ReadonlySet<string> = new Set(['url', 'server', 'name', 'project', 'type'])

function isArgoCdIdentity(secret: JsonObject, { key, text }: SecretEntry): boolean {
  const isOfArgoCd = writtenLabel(secret, 'argocd.argoproj.io/secret-type') !== undefined
  const mayHoldToken = /[@?]/.test(text)
  return isOfArgoCd && ARGO_CD_IDENTITY.has(key) && !mayHoldToken
}

/** The values of a field that is misspelt or wrongly indented. */
const misplacedDataIn = (secret: JsonObject): readonly SecretEntry[] =>
  scalarsIn(secret)
    .filter(({ path: [field = '', inner = ''] }) =>
      field === 'metadata'
        ? /^(?:stringD|d)ata$/.test(inner)
        : !/^(?:apiVersion|kind|type|sops|name|namespace|labels|annotations)$/.test(field),
    )
    .map(entryOfScalar)

function dataOfSecret(secret: JsonObject): readonly SecretEntry[] {
  // In a dump, the annotation of `kubectl apply` has the data too, perhaps of an earlier revision.
  const lastApplied = writtenAnnotation(secret, LAST_APPLIED_ANNOTATION)
  const earlier = typeof lastApplied === 'string' ? collectionsIn(lastApplied).filter(isMap) : []
  const entries = [secret, ...earlier].flatMap(({ data, stringData, ...others }) => [
    ...[...entriesIn(data), ...(others.apiVersion === 'v1' ? misplacedDataIn(others) : [])].flatMap(withDecoded),
    ...entriesIn(stringData),
    ...valuesReadAsKeys(data),
    ...valuesReadAsKeys(stringData),
  ])
  return entries.filter((entry) => !isArgoCdIdentity(secret, entry))
}

/**
 * How a text assigns a value to a key. They differ because a literal is taken as it is, so its spaces and a final comma are part of the
 * secret, whereas a program's configuration file has syntax around the value.
 */
const ASSIGNMENT_SYNTAX = {
  /** `KEY=value`, in a literal of a generator or of kubectl, or on a line of an env file. */
  literal: { assignment: /^\s*([\w.-]+)=(.*)$/s, quoted: /^(["'])(.*)\1$/s },
  /** `smtp_auth = "value";`, `export KEY=value` or `key: value`. */
  configuration: { assignment: /^\s*(?:export\s+)?([\w.-]+)\s*[=:]\s*(.*)$/, quoted: /^(["'])(.*)\1[,;]?$/ },
}

/** Text without a key is all value. */
function readAssignment(text: string, syntax: keyof typeof ASSIGNMENT_SYNTAX): SecretEntry {
  const { assignment, quoted } = ASSIGNMENT_SYNTAX[syntax]
  const [, key = '', written = text] = assignment.exec(text) ?? []
  const value = syntax === 'literal' ? written : written.trim()
  return { key, text: value.replace(quoted, '$2') }
}

export const entryOfAssignment = (literal: string): SecretEntry => readAssignment(literal, 'literal')

export const entriesOfConfigFile = (text: string): readonly SecretEntry[] =>
  text.split(/\r?\n/).map((line) => readAssignment(line, 'configuration'))

export const entriesOfEnvFile = (text: string): readonly SecretEntry[] => text.split(/\r?\n/).map(entryOfAssignment)

/** `key: value` or `"key":"value"`. The groups are the key, and the value with or without quotes. */
const FIELD = /([\w.-]+)\\?["']?:[ \t]*(?:\\?"((?:[^"\\\n]|\\[^"\n])*)|'([^'\n]*)|([^\s"',{}[\]]+))/g

/** The values of a text that cannot be parsed. */
export const looseValuesIn = (text: string): readonly SecretEntry[] =>
  Array.from(text.matchAll(FIELD), ([, key, ...values]) => ({ key: key!, text: values.join('') }))

/** A path has an extension, starts at a dot, or consists of words: `tls.key`, `./KEY`, `config/Caddyfile`. Base64 has slashes too. */
export const looksLikePath = (text: string): boolean =>
  /^(?:https?:)?[\w ./-]*\.\w{1,10}$|^\.[\w./-]+$|^[a-z\d_.-]*(?:\/[A-Z]?[a-z\d_.-]+)+$/.test(text)

function literalsOfGenerators(generators: JsonValue | undefined): readonly SecretEntry[] {
  // The field may be misspelt, or be the wrong one. In `files`, a path may follow the `=`.
  const literals = scalarsIn(generators).filter(({ path, text }) => {
    const namesFile = path.includes('files') && looksLikePath(text.slice(text.indexOf('=') + 1))
    return path.includes('literals') || (text.includes('=') && !namesFile)
  })
  return literals.map(({ text }) => entryOfAssignment(text))
}

/** `create secret`, also misspelt as in `create secert`. */
export const CREATES_SECRET = /\bcreate\s+se[cr]\w*(?<!account|service)\b/

// In these patterns, the group is the argument of the flag, which may be quoted as a whole or in parts.

/** `--from-literal`, `--literal` or `--docker-password` of `kubectl create secret`, also if it is misspelt. */
const SECRET_FLAG = /--(?:f[\w-]*-l[\w-]*|l\w*|docker-p[\w-]*)[= ]((?:"[^"]*"|'[^']*'|[^\s"'])+)/g
export const HELM_SET_FLAG = /--set(?:-string|-json|-literal)?[= ]((?:"[^"]*"|'[^']*'|[^\s"'])+)/g

/** Any flag whose argument is `key=value`. */
export const ASSIGNING_FLAG = /--[\w-]+[= ](?=["']?[\w.[\]-]+=)((?:"[^"]*"|'[^']*'|[^\s"'])+)/g

export const flagArgumentsIn = (command: string, flag: RegExp): readonly string[] =>
  Array.from(command.matchAll(flag), ([, word]) => word!.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'))

const entriesOfCommand = (command: string): readonly SecretEntry[] =>
  CREATES_SECRET.test(command) ? flagArgumentsIn(command, SECRET_FLAG).map(entryOfAssignment) : []

/** A patch may have no kind, and the kind may be the mistake that is reported. */
export function isSecret({ apiVersion, kind, stringData }: JsonObject): boolean {
  if (stringData !== undefined) return true
  if (typeof kind !== 'string') return false
  return (
    kind.toLowerCase() === 'secret' || (/^(?:core\/)?v\d+$/.test(String(apiVersion)) && isMisspelling(kind, 'Secret'))
  )
}

/** What a patch writes to a Secret, such as that of a post-renderer. It is secret even if it fails, or is never applied. */
function dataOfPatch({ patch, target }: JsonObject): readonly SecretEntry[] {
  if (typeof patch !== 'string' || !/data/i.test(patch)) return []
  const kind = jsonTextAt(target, 'kind')
  if (kind !== '' && !/secret/i.test(kind)) return []
  const documents = collectionsIn(patch)
  const operations = documents.filter(isList).flat().filter(isMap)
  const written = operations.filter(({ path }) => /^\/(?:stringD|d)ata\b/.test(String(path)))
  const merged = documents.filter(isMap).filter((document) => kind !== '' || isSecret(document))
  return [...written.flatMap(({ value }) => entriesIn(value)).flatMap(withDecoded), ...merged.flatMap(dataOfSecret)]
}

/** Without a space, YAML reads `{password:abc}` as a key that has no value. Nothing tells where the value was meant to go. */
const valuesInKeys = (map: JsonObject): readonly SecretEntry[] =>
  Object.keys(map)
    .filter((key) => map[key] === null && /^[\w.-]+[:=]./.test(key))
    .flatMap(entriesOfConfigFile)

/** Secrets are also found inside other objects, such as the `extraObjects` of a HelmRelease's values or the steps of a Check. */
export function secretDataIn(value: JsonValue | undefined): readonly SecretEntry[] {
  if (typeof value === 'string') return entriesOfCommand(value)
  if (isList(value)) return value.flatMap(secretDataIn)
  if (!isMap(value) || value.kind === 'CustomResourceDefinition') return []
  if (isSecret(value)) return dataOfSecret(value)
  if (value.kind === 'SecretGenerator') return literalsOfGenerators(value)
  const inFields = Object.entries(value).flatMap(([key, inner]) =>
    key === 'secretGenerator' || isMisspelling(key, 'secretGenerator')
      ? literalsOfGenerators(inner)
      : secretDataIn(inner),
  )
  return [...dataOfPatch(value), ...valuesInKeys(value), ...inFields]
}

const hasMisspeltKind = (text: string): boolean =>
  Array.from(text.matchAll(/^\s*kind:\s*["']?(\w{4,8})\b/gm)).some(([, kind]) => isMisspelling(kind!, 'Secret'))

/** Judges by the text, which may be a template or invalid YAML. References to Secrets have no data. */
export const holdsSecret = (text: string): boolean =>
  /\b(data|stringData|literals)\b|^kind:\s*["']?Secret/im.test(text) &&
  (/\bkind["']?\s*(?::\s*)?["']?Secret(List|Generator)?\b|\bstringData\b|\bsecretGenerator\b/i.test(text) ||
    hasMisspeltKind(text))
