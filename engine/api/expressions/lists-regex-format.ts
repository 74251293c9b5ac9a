/**
 * The Kubernetes CEL libraries for lists, regular expressions and named formats.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/{lists,regex,format}.go
 */
import type { FunctionTable } from '../../lang/cel/functions.ts'
import { withPattern } from '../../lang/cel/patterns.ts'
import { checkedInt, checkedUint } from '../../lang/cel/stdlib.ts'
import { checkedDuration } from '../../lang/cel/time.ts'
import {
  compareValues,
  errorValue,
  isErrorValue,
  kindOf,
  NO_OVERLOAD,
  optionalValue,
  type TaggedValue,
  type Value,
  valueEquals,
} from '../../lang/cel/values.ts'
import { hasFormat } from '../custom/formats.ts'
import type { Format } from '../validate/check.ts'
import { asPrefix, dns1035Label, dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../validate/formats.ts'

type List = readonly Value[]

const isOrdered = (list: List): boolean =>
  list.every((value, index) => index === 0 || !(compareValues(list[index - 1]!, value) > 0))

const extreme =
  (functionName: string, sign: number) =>
  (list: List): Value => {
    if (list.length === 0) return errorValue(`${functionName} called on empty list`)
    return list.reduce((best, value) => (sign * compareValues(value, best) > 0 ? value : best))
  }

function add(sum: Value, value: Value): Value {
  if (isErrorValue(sum)) return sum
  const kind = kindOf(sum)
  if (kind !== kindOf(value)) return NO_OVERLOAD
  if (kind === 'double') return (sum as number) + (value as number)
  if (kind === 'int') return checkedInt((sum as bigint) + (value as bigint))
  if (kind !== 'uint' && kind !== 'duration') return NO_OVERLOAD
  const amount = ((sum as TaggedValue).value as bigint) + ((value as TaggedValue).value as bigint)
  return kind === 'uint' ? checkedUint(amount) : checkedDuration(amount)
}

/** The sum of an empty list is the integer 0. */
const total = (list: List): Value => (list.length === 0 ? 0n : list.reduce(add))

const toCelInt = (index: number): bigint => BigInt(index)

const COMPARABLE_TYPES = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes']

const forEach = (
  types: readonly string[],
  signature: (type: string) => string,
  implementation: FunctionTable[string],
): FunctionTable => Object.fromEntries(types.map((type) => [signature(type), implementation]))

const LISTS: FunctionTable = {
  ...forEach(COMPARABLE_TYPES, (type) => `list(${type}).isSorted(): bool`, isOrdered),
  ...forEach(COMPARABLE_TYPES, (type) => `list(${type}).min(): ${type}`, extreme('min', -1)),
  ...forEach(COMPARABLE_TYPES, (type) => `list(${type}).max(): ${type}`, extreme('max', 1)),
  ...forEach(['int', 'uint', 'double', 'duration'], (type) => `list(${type}).sum(): ${type}`, total),
  'list(A).indexOf(A): int': (list: List, value: Value) => toCelInt(list.findIndex((item) => valueEquals(item, value))),
  'list(A).lastIndexOf(A): int': (list: List, value: Value) =>
    toCelInt(list.findLastIndex((item) => valueEquals(item, value))),
}

const findAll = (text: string, source: string, limit = -1n): Value =>
  withPattern(source, (pattern) => {
    const found = pattern.findAll(text)
    return limit < 0n ? found : found.slice(0, Number(limit))
  })

const PATTERNS: FunctionTable = {
  'jsonpatch.escapeKey(string): string': (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
  'string.find(string): string': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.find(text) ?? ''),
  'string.findAll(string): list(string)': findAll,
  'string.findAll(string, int): list(string)': findAll,
}

const openApiFormat =
  (format: string, message: string): Format =>
  (text) =>
    hasFormat(text, format) ? [] : [message]

const NAMED_FORMATS: Readonly<Record<string, Format>> = {
  dns1123Label: dnsLabel,
  dns1123Subdomain: dnsSubdomain,
  dns1035Label,
  qualifiedName,
  dns1123LabelPrefix: (text) => dnsLabel(asPrefix(text)),
  dns1123SubdomainPrefix: (text) => dnsSubdomain(asPrefix(text)),
  dns1035LabelPrefix: (text) => dns1035Label(asPrefix(text)),
  labelValue,
  uri: openApiFormat('uri', 'invalid URI'),
  uuid: openApiFormat('uuid', 'does not match the UUID format'),
  byte: openApiFormat('byte', 'invalid base64'),
  date: openApiFormat('date', 'invalid date'),
  datetime: openApiFormat('datetime', 'invalid datetime'),
}

const formatValue = (name: string): TaggedValue => ({ type: 'kubernetes.NamedFormat', value: name })

const FORMAT_FUNCTIONS: FunctionTable = {
  ...Object.fromEntries(
    Object.keys(NAMED_FORMATS).map((name) => [`format.${name}(): kubernetes.NamedFormat`, () => formatValue(name)]),
  ),
  'format.named(string): optional_type(kubernetes.NamedFormat)': (name: string) =>
    optionalValue(Object.hasOwn(NAMED_FORMATS, name) ? formatValue(name) : undefined),
  'kubernetes.NamedFormat.validate(string): optional_type(list(string))': ({ value }: TaggedValue, text: string) => {
    const errors = NAMED_FORMATS[value as string]!(text)
    return optionalValue(errors.length > 0 ? errors : undefined)
  },
}

export const LIST_REGEX_FORMAT_LIBRARIES: readonly FunctionTable[] = [LISTS, PATTERNS, FORMAT_FUNCTIONS]
