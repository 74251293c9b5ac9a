/**
 * Finds the names of the keys that objects read from ConfigMaps and Secrets, such as the `key` of a `secretKeyRef`. A Secret may have the
 * same word as a value, often as a placeholder. The name is then shown where a text calls it a key, and masked everywhere else.
 *
 * A user may also write a password where the name of its key belongs. So a name counts only if each of its words is a usual one.
 */
import { isByName } from '../../../links/edge.ts'
import { edgesFrom } from '../../../links/table.ts'
import { unique } from '../../../std/lists.ts'
import type { Manifest } from '../../model/manifest.ts'

const USUAL_WORDS: readonly string[] = `
  access account address admin api app auth bucket ca cert certificate client config connection credentials crt database db dsn email
  encryption endpoint env file host hostname id json key license login mail master mongodb mysql name pass passphrase passwd password pem
  port postgres postgresql private public redis region replication root secret server service session signing smtp string tls token uri url
  user username values webhook yaml`
  .trim()
  .split(/\s+/)

/** `db-password`, `DB_PASSWORD` and `dbPassword` have the same two words. */
const wordsOf = (name: string): readonly string[] =>
  name.split(/[._-]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase())

/** @param publicNames The names of objects and of existing keys. Their words are usual in this input. */
export function referencedKeysIn(manifests: readonly Manifest[], publicNames: readonly string[]): readonly string[] {
  const usual = new Set([...USUAL_WORDS, ...publicNames.flatMap(wordsOf)])
  const edges = manifests.flatMap(({ object }) => edgesFrom(object)).filter(isByName)
  const names = unique(edges.flatMap(({ keys = [] }) => keys.map(({ value }) => value)))
  return names.filter((name) => /^\w[\w.-]*$/.test(name) && wordsOf(name).every((word) => usual.has(word)))
}

/** `key "name"` in a finding, `key name` in an event, and `key: name` in YAML. The group is the name. */
const KEY_MENTION = /(?<![\w.-])key:? ["']?([\w.-]+)(?:["']|(?![^\s,}]))/g

/** Applies `mask` to the parts of a text around the mentions of these keys. */
export function maskAroundKeys(text: string, keys: readonly string[], mask: (part: string) => string): string {
  if (keys.length === 0) return mask(text)
  let masked = ''
  let offset = 0
  for (const { 0: mention, 1: name, index } of text.matchAll(KEY_MENTION)) {
    if (!keys.includes(name!)) continue
    masked += mask(text.slice(offset, index)) + mention
    offset = index + mention.length
  }
  return masked + mask(text.slice(offset))
}
