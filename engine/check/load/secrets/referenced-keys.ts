/**
 * Keeps the name of a key readable in a report, even if a Secret has the same word as a value.
 *
 * Suppose that a Secret has the placeholder `password` as a value, and that a `secretKeyRef` reads the key `password`.
 * Masking every copy of that value would also hide the name in a message about `key "password"`. So the name is shown
 * where a text calls it a key, and masked everywhere else.
 *
 * A user may also write a real password where the name of its key belongs. So a name is shown only if it is a bare
 * placeholder, such as `username`.
 */
import { isByName } from '../../../links/edge.ts'
import { edgesFrom } from '../../../links/table.ts'
import { wordsOfName } from '../../../links/values/setting-names.ts'
import { unique } from '../../../std/lists.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** Names that only say what kind of value belongs there. Default passwords, such as `admin` and `postgres`, are not among them. */
const PLACEHOLDER =
  /^(?:(?:db|database) )?(?:user(?: ?name)?|password|host(?: ?name)?|port|name|ur[il])$|^(?:token|api ?(?:key|token)|client (?:id|secret))$/

const isPlaceholder = (name: string): boolean =>
  /^[a-z]+(?:[._-][a-z]+)*$/i.test(name) && PLACEHOLDER.test(wordsOfName(name))

/** Returns the keys that the objects read from ConfigMaps and Secrets, as far as their names are such placeholders. */
export function referencedKeysIn(manifests: readonly Manifest[]): readonly string[] {
  const edges = manifests.flatMap(({ object }) => edgesFrom(object)).filter(isByName)
  return unique(edges.flatMap(({ keys = [] }) => keys.map(({ value }) => value))).filter(isPlaceholder)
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
