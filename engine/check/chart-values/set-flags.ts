/**
 * Writes Helm values as `--set`, `--set-string` and `--set-json` flags, with credentials masked, for the commands that reproduce a
 * finding.
 */

import { isTable, valueOfKey } from '../../helm/chart/coalesce.ts'
import { typedValue } from '../../helm/chart/strvals.ts'
import { toJson, type Value, type ValueMap } from '../../lang/go-template/values.ts'
import { stringifyJson } from '../../std/int64.ts'
import { helmValueOf } from '../load/helm/chart-renderer.ts'
import { isCredentialKey } from '../load/secrets/credentials.ts'
import { overlaps, startsWith } from '../load/unused-values/overrides.ts'
import { applySetFlag, type NamedSetFlag, namedFlag, type SetFlag } from '../model/files/set-flags.ts'
import type { ValueOverride, ValuePath } from '../model/findings/values-candidate.ts'
import { MASK, type Secrets } from '../model/objects/secrets.ts'

/**
 * Printable ASCII except the backtick, which would start a code span. Every report format prints these characters as
 * they are.
 */
const isPrintable = (text: string): boolean => /^[ -_a-~]*$/.test(text)

/** JSON in which every character that is not printable is a `\u` escape. */
const jsonText = (value: Value): string =>
  stringifyJson(toJson(value)).replace(/[^ -_a-~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)

function flagFor(path: ValuePath, value: Value): NamedSetFlag {
  // A key that is empty or not printable needs the escapes of JSON, so the whole path is written as nested objects.
  if (!path.every((key) => key !== '' && isPrintable(key)))
    return { name: 'set-json', argument: jsonText(path.reduceRight<Value>((inner, key) => ({ [key]: inner }), value)) }
  // These characters have a meaning in the key of a `--set` flag.
  const key = path.map((part) => part.replace(/[\\.,=[{]/g, '\\$&')).join('.')
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint')
    return { name: 'set', argument: `${key}=${value}` }
  if (typeof value !== 'string' || !isPrintable(value))
    return { name: 'set-json', argument: `${key}=${jsonText(value)}` }
  return {
    // `--set` would read a string such as `true` or `80` as a boolean or a number.
    name: typedValue(value) === value ? 'set' : 'set-string',
    argument: `${key}=${value.replace(/[\\,]|^\{/g, '\\$&')}`,
  }
}

/** Helm orders the flags by their names, so an override that a later one replaces is left out. */
export const flagsFor = (overrides: readonly ValueOverride[]): readonly NamedSetFlag[] =>
  overrides
    .filter(({ path }, index) => !overrides.slice(index + 1).some((later) => startsWith(path, later.path)))
    .map(({ path, value }) => flagFor(path, helmValueOf(value)))

const leafPaths = (value: Value): readonly ValuePath[] =>
  isTable(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, inner]) => leafPaths(inner).map((rest) => [key, ...rest]))
    : [[]]

/** The values in `users[0].password=…` and in `"password": …`. The group is the key. */
const INDEXED_PAIR = /(?<=\]\.(?:[\w-]+\.)*([\w-]+)=)(?:"(?:\\.|[^"\\])*"|(?:\\.|[^,\\])+)/g
const JSON_PAIR = /(?<="([\w-]+)"\s*:\s*)(?:"(?:\\.|[^"\\])+"|\d+)/g

/** A path ends at a list, so the credentials in its items are masked in the text. */
function maskedInLists({ name, argument }: NamedSetFlag): string {
  const masked = (value: string, key: string): string => {
    if (!isCredentialKey(key) || /^(?:true|false|null)$/.test(value)) return value
    return name === 'set-json' ? `"${MASK}"` : MASK
  }
  const text = argument.replace(INDEXED_PAIR, masked)
  return name === 'set-json' ? text.replace(JSON_PAIR, masked) : text
}

/**
 * The user's own flags, without the values that the overrides replace, and with credentials masked. Other flags stay as
 * they were typed.
 *
 * @param values All values that the user supplies.
 */
export function remainingFlags(
  flags: readonly SetFlag[],
  values: ValueMap,
  overrides: readonly ValueOverride[],
  secrets: Secrets,
): readonly NamedSetFlag[] {
  const valueAt = (path: ValuePath): Value => path.reduce<Value>(valueOfKey, values)
  const isReplaced = (path: ValuePath): boolean => overrides.some((override) => overlaps(override.path, path))
  const isCredential = (path: ValuePath): boolean => {
    const value = valueAt(path)
    return (typeof value === 'bigint' || (typeof value === 'string' && value !== '')) && isCredentialKey(path.at(-1)!)
  }
  const remaining = flags.flatMap((flag) => {
    const paths = leafPaths(applySetFlag({}, flag)).filter((path) => path.length > 0)
    if (!paths.some((path) => isReplaced(path) || isCredential(path))) return namedFlag(flag)
    return paths
      .filter((path) => !isReplaced(path) && valueAt(path) !== undefined)
      .map((path) => flagFor(path, isCredential(path) ? MASK : valueAt(path)))
  })
  return remaining.map((flag) => ({ name: flag.name, argument: secrets.mask(maskedInLists(flag)) }))
}
