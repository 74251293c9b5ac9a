/**
 * OpenAPI string formats for custom resources. Unknown formats are ignored.
 *
 * Upstream: k8s.io/kube-openapi/pkg/validation/strfmt
 * Left out: `bsonobjectid`, `isbn`, `creditcard` and `ssn` are not checked; `email` and `uri` are checked only by
 * pattern.
 */
import { parseDuration } from '../../std/duration.ts'
import { familyOfRange, isIPv4, isIPv6 } from '../validate/families.ts'

const DAYS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]

const isLeapYear = (year: number): boolean => (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0

function isDate(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = (/^(\d{4})-(\d{2})-(\d{2})$/.exec(text) ?? []).map(Number)
  return day >= 1 && day <= (DAYS[month - 1] ?? 0) && (month !== 2 || day < 29 || isLeapYear(year))
}

const TIME = /^([01]\d|2[0-3]):[0-5]\d:[0-5]\d(.\d+)?(z|[+-]\d{2}:\d{2})$/

function isDateTime(text: string): boolean {
  const [date = '', time = ''] = text.toLowerCase().split('t')
  return isDate(date) && TIME.test(time)
}

const UNITS = /\d+\s*(?:[nuµm]?s|h|hr|d|w|wk|nano|micro|milli|sec|min|hour|day|week)/i

const isDuration = (text: string): boolean => typeof parseDuration(text) === 'number' || UNITS.test(text)

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'

const shaped =
  (pattern: RegExp, most = Number.MAX_SAFE_INTEGER) =>
  (text: string): boolean =>
    text.length <= most && pattern.test(text)

const HOST =
  /^[\p{L}\p{S}\d]([-\p{L}\p{S}\d]{0,61}[\p{L}\p{S}\d])?(\.[\p{L}\p{S}\d]([-\p{L}\p{S}\d]{0,61}[\p{L}\p{S}\d])?)*$/u

const uuid = (version = '', variant = ''): ((text: string) => boolean) =>
  shaped(
    new RegExp(
      `^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{${version ? 3 : 4}}-?${variant}[0-9a-f]{${variant ? 3 : 4}}-?[0-9a-f]{12}$`,
      'i',
    ),
  )

const FORMATS: Readonly<Record<string, (text: string) => boolean>> = {
  byte: shaped(/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/),
  cidr: (text) => familyOfRange(text) !== undefined,
  date: isDate,
  datetime: isDateTime,
  duration: isDuration,
  email: shaped(/^(?:.*<)?[^\s@<>]+@[^\s@<>]+>?$/),
  hexcolor: shaped(/^#?(?:[0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/),
  hostname: shaped(HOST, 255),
  ipv4: isIPv4,
  ipv6: isIPv6,
  k8slongname: shaped(new RegExp(`^${LABEL}(\\.${LABEL})*$`), 253),
  k8sshortname: shaped(new RegExp(`^${LABEL}$`), 63),
  mac: shaped(/^([0-9a-f]{2}([:-]))(?:[0-9a-f]{2}\2){4,6}[0-9a-f]{2}$|^(?:[0-9a-f]{4}\.){2,3}[0-9a-f]{4}$/i),
  password: () => true,
  rgbcolor: shaped(/^rgb\(\s*(?:\d{1,3}\s*,\s*){2}\d{1,3}\s*\)$/),
  uri: shaped(/^(?:[a-z][a-z0-9+.-]*:\S+|\/\S*)$/i),
  uuid: uuid(),
  uuid3: uuid('3'),
  uuid4: uuid('4', '[89ab]'),
  uuid5: uuid('5', '[89ab]'),
}

const NOT_LOOKED_AT = new Set(['bsonobjectid', 'creditcard', 'isbn', 'isbn10', 'isbn13', 'ssn'])

const OF_NUMBERS: Readonly<Record<string, readonly string[]>> = {
  integer: ['int32', 'int64'],
  number: ['float', 'double'],
}

const TYPES = ['array', 'boolean', 'object']

/** Dashes in format names are ignored. */
const plain = (format: string): string => format.replaceAll('-', '')

/** Whether the format applies to this type. Unrecognised types accept the numeric formats. */
export function isKnownFormat(type: string | undefined, format: string): boolean {
  if (type === undefined || type === 'string') return plain(format) in FORMATS || NOT_LOOKED_AT.has(plain(format))
  return (OF_NUMBERS[type] ?? (TYPES.includes(type) ? [] : Object.values(OF_NUMBERS).flat())).includes(format)
}

export const hasFormat = (text: string, format: string): boolean => FORMATS[plain(format)]?.(text) ?? true
