/**
 * Parses and validates kube-apiserver's EncryptionConfiguration and audit Policy files, with the errors that make it
 * exit.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/options/encryptionconfig, pkg/audit/policy
 * Left out: the KMS provider; reloading the files while the server runs.
 */
import type { Level, Rule } from '../apiserver/told.ts'
import { isMap, type Tree, type TreeMap } from '../std/tree.ts'
import { parseYaml } from '../std/yaml.ts'

export interface Encryption {
  /** `secrets`, `configmaps`, `*.apps`, `*.*` */
  readonly resources: readonly string[]
  /** The prefix of stored values, such as `k8s:enc:aescbc:v1:key1:`; empty for the identity provider. */
  readonly prefix: string
}

/** The parsed configuration or a validation error. */
export type Read<Found> = { readonly found: Found } | { readonly problem: string }

const listAt = (tree: Tree | undefined, field: string): readonly Tree[] => {
  const value = isMap(tree) ? tree[field] : undefined
  return Array.isArray(value) ? value : []
}

/** The valid key lengths of each provider, in bytes. */
const LENGTHS: Readonly<Record<string, readonly number[]>> = {
  aescbc: [16, 24, 32],
  aesgcm: [16, 24, 32],
  secretbox: [32],
  identity: [],
}

function keyProblem(key: Tree, lengths: readonly number[]): string | undefined {
  const secret = String((isMap(key) && key.secret) || '')
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(secret) || secret.length % 4 > 0) return 'secrets must be base64 encoded'
  const length = atobLength(secret)
  return lengths.includes(length)
    ? undefined
    : `secret is not of the expected length, got ${length}, expected one of [${lengths.join(' ')}]`
}

const atobLength = (text: string): number => (text.length / 4) * 3 - (/=*$/.exec(text)?.[0].length ?? 0)

interface Provider {
  readonly kind: string
  readonly keys: readonly Tree[]
}

const providerOf = (tree: Tree): Provider => {
  const [kind = '', value] = Object.entries(isMap(tree) ? tree : {})[0] ?? []
  return { kind, keys: listAt(value, 'keys') }
}

function providerProblem({ kind, keys }: Provider, place: string): string | undefined {
  const lengths = LENGTHS[kind]
  if (kind === 'kms') return 'kubefold does not model the provider kms'
  if (!lengths) return `strict decoding error: unknown field "${place}.${kind}"`
  const wrong = keys.map((key) => keyProblem(key, lengths))
  const at = wrong.findIndex((why) => why !== undefined)
  return at < 0 ? undefined : `${place}.${kind}.keys[${at}].secret: Invalid value: "REDACTED": ${wrong[at]}`
}

const prefixOf = ({ kind, keys: [first] }: Provider): string =>
  kind === 'identity' ? '' : `k8s:enc:${kind}:v1:${String(isMap(first!) ? first.name : '')}:`

export function readEncryption(text: string): Read<readonly Encryption[]> {
  const parsed = parseYaml(text)
  const sections = parsed.ok ? listAt(parsed.value, 'resources') : []
  if (sections.length === 0) return { problem: 'resources: Required value: at least one resource is required' }
  const found = sections.map((section) => ({
    resources: listAt(section, 'resources').map(String),
    providers: listAt(section, 'providers').map(providerOf),
  }))
  for (const [at, { providers }] of found.entries())
    for (const [index, provider] of providers.entries()) {
      const problem = providerProblem(provider, `resources[${at}].providers[${index}]`)
      if (problem) return { problem }
    }
  return { found: found.map(({ resources, providers: [first] }) => ({ resources, prefix: prefixOf(first!) })) }
}

const LEVELS: readonly Level[] = ['None', 'Metadata', 'Request', 'RequestResponse']

export function readAuditPolicy(text: string): Read<readonly Rule[]> {
  const parsed = parseYaml(text)
  const policy = parsed.ok && isMap(parsed.value) ? parsed.value : ({} as TreeMap)
  const rules = listAt(policy, 'rules') as unknown as readonly Rule[]
  const wrong = rules.findIndex(({ level }) => !LEVELS.includes(level))
  if (rules.length === 0) return { problem: 'loaded illegal policy with 0 rules' }
  if (wrong < 0) return { found: rules }
  const supported = LEVELS.map((level) => `"${level}"`).join(', ')
  return {
    problem: `rules[${wrong}].level: Unsupported value: "${rules[wrong]!.level}": supported values: ${supported}`,
  }
}

/** Returns the startup error for the file that `flag` names, or undefined if it is valid. */
export function fileProblem(flag: string, path: string, text: string | undefined): string | undefined {
  const missing = `open ${path}: no such file or directory`
  if (flag === 'encryption-provider-config') {
    const parsing = 'error while parsing file: '
    if (text === undefined)
      return `${parsing}error while loading file: error reading encryption provider configuration file "${path}": ${missing}`
    const read = readEncryption(text)
    if (!('problem' in read)) return undefined
    const isUnread = read.problem.startsWith('strict')
    return `${parsing}${isUnread ? `error decoding encryption provider configuration file "${path}": ` : ''}${read.problem}`
  }
  if (text === undefined) return `loading audit policy file: failed to read file path "${path}": ${missing}`
  const read = readAuditPolicy(text)
  return 'problem' in read ? `loading audit policy file: ${read.problem}: from file ${path}` : undefined
}
