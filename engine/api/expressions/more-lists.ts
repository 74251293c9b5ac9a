/**
 * The Kubernetes CEL libraries for lists, regular expressions and named formats.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/{lists,regex,format}.go
 */
import type { Table } from '../../lang/cel/functions.ts'
import { withPattern } from '../../lang/cel/patterns.ts'
import { failed, optionalValue, type Special, same, type Value } from '../../lang/cel/values.ts'
import { hasFormat } from '../custom/formats.ts'
import type { Format } from '../validate/check.ts'
import { asPrefix, dns1035Label, dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../validate/formats.ts'

type List = readonly Value[]

const inner = (value: Value): bigint =>
  typeof value === 'object' ? ((value as Special).is as bigint) : (value as bigint)

const isOrdered = (list: List): boolean =>
  list.every((value, index) => index === 0 || inner(list[index - 1]!) <= inner(value))

const extreme =
  (word: string, isBetter: (one: bigint, other: bigint) => boolean) =>
  (list: List): Value => {
    if (list.length === 0) return failed(`${word} called on empty list`)
    return list.reduce((best, value) => (isBetter(inner(value), inner(best)) ? value : best))
  }

/** The sum of an empty list is the integer 0. */
function total(list: List): Value {
  const [first = 0n] = list
  if (typeof first === 'number') return (list as readonly number[]).reduce((sum, value) => sum + value, 0)
  const sum = list.reduce<bigint>((before, value) => before + inner(value), 0n)
  return typeof first === 'object' ? { type: (first as Special).type, is: sum } : sum
}

const place = (index: number): bigint => BigInt(index)

const SORTED = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes']

const forEach = (types: readonly string[], signature: (type: string) => string, does: Table[string]): Table =>
  Object.fromEntries(types.map((type) => [signature(type), does]))

const LISTS: Table = {
  ...forEach(SORTED, (type) => `list(${type}).isSorted(): bool`, isOrdered),
  ...forEach(
    SORTED,
    (type) => `list(${type}).min(): ${type}`,
    extreme('min', (one, other) => one < other),
  ),
  ...forEach(
    SORTED,
    (type) => `list(${type}).max(): ${type}`,
    extreme('max', (one, other) => one > other),
  ),
  ...forEach(['int', 'uint', 'double', 'duration'], (type) => `list(${type}).sum(): ${type}`, total),
  'list(A).indexOf(A): int': (list: List, value: Value) => place(list.findIndex((item) => same(item, value))),
  'list(A).lastIndexOf(A): int': (list: List, value: Value) => place(list.findLastIndex((item) => same(item, value))),
}

const findAll = (text: string, source: string, limit = -1n): Value =>
  withPattern(source, (pattern) => {
    const found = pattern.findAll(text)
    return limit < 0n ? found : found.slice(0, Number(limit))
  })

const PATTERNS: Table = {
  'jsonpatch.escapeKey(string): string': (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
  'string.find(string): string': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.find(text) ?? ''),
  'string.findAll(string): list(string)': findAll,
  'string.findAll(string, int): list(string)': findAll,
}

const known =
  (format: string, message: string): Format =>
  (text) =>
    hasFormat(text, format) ? [] : [message]

const FORMS: Readonly<Record<string, Format>> = {
  dns1123Label: dnsLabel,
  dns1123Subdomain: dnsSubdomain,
  dns1035Label,
  qualifiedName,
  dns1123LabelPrefix: (text) => dnsLabel(asPrefix(text)),
  dns1123SubdomainPrefix: (text) => dnsSubdomain(asPrefix(text)),
  dns1035LabelPrefix: (text) => dns1035Label(asPrefix(text)),
  labelValue,
  uri: known('uri', 'invalid URI'),
  uuid: known('uuid', 'does not match the UUID format'),
  byte: known('byte', 'invalid base64'),
  date: known('date', 'invalid date'),
  datetime: known('datetime', 'invalid datetime'),
}

const formValue = (name: string): Special => ({ type: 'kubernetes.NamedFormat', is: name })

const NAMED: Table = {
  ...Object.fromEntries(
    Object.keys(FORMS).map((name) => [`format.${name}(): kubernetes.NamedFormat`, () => formValue(name)]),
  ),
  'format.named(string): optional_type(kubernetes.NamedFormat)': (name: string) =>
    optionalValue(Object.hasOwn(FORMS, name) ? formValue(name) : undefined),
  'kubernetes.NamedFormat.validate(string): optional_type(list(string))': ({ is }: Special, text: string) => {
    const wrong = FORMS[is as string]!(text)
    return optionalValue(wrong.length > 0 ? wrong : undefined)
  },
}

export const MORE_LISTS: readonly Table[] = [LISTS, PATTERNS, NAMED]
