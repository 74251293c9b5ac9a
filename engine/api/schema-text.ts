/**
 * Parses the compact text format of the type table: one line per type and one token per field. It is a fifth of the
 * size of JSON and is parsed per type on demand.
 *
 * A token is a name, marks, a colon, a type and suffixes:
 * `name!` required and always present; `+` always present; `^` required; `*` a pointer; `?` an always-present pointer
 * `:i` int32 (see `SCALARS`; the default is string); a capitalised name is a type of the same group version, a dotted
 * name is fully qualified; `[x` a list of x, `{x` a map of x
 * `=Go` the Go type name, without the version if it is the table's own
 * `@a,b` a map list with these keys, `@` a set; `~key`, `~` patch strategy merge; `%` retainKeys, `%%` replace; `&`
 * atomic
 * `>Handler` the following fields are in an embedded struct, until the next `>`
 * `#7` the protobuf number, if it is not the previous one plus one; `|TCP` the default
 *
 * Enumerations are on separate lines.
 */
import type { Field, FieldType, ObjectType, Scalar, TypeName } from './schema.ts'

export const SCALARS: Readonly<Record<string, Scalar>> = {
  s: 'string',
  b: 'boolean',
  i: 'int32',
  l: 'int64',
  d: 'double',
  y: 'bytes',
  q: 'quantity',
  t: 'time',
  u: 'microTime',
  o: 'intOrString',
  a: 'any',
}

const MARKS: Readonly<Record<string, Pick<Field, 'required' | 'presence'>>> = {
  '': {},
  '!': { required: true, presence: 'always' },
  '+': { presence: 'always' },
  '^': { required: true },
  '*': { presence: 'pointer' },
  '^*': { required: true, presence: 'pointer' },
  '?': { presence: 'null' },
  '!?': { required: true, presence: 'null' },
}

/** The context for parsing the types of one group version. */
export interface GroupVersionContext {
  /** `core.v1` */
  readonly groupVersion: string
  readonly version: string
  /** Values by Go name, as printed. */
  readonly enums: Readonly<Record<string, readonly string[]>>
}

const FIELD_TOKEN =
  /^([^:!?+^*=@~%&#|]+)([!?+^*]*)(?::([[{]*)([\w.]+))?((?:=[^=@~%&#|]*)*)(@[\w,]*)?(~\w*)?(%{0,2})(&?)(?:#(\d+))?(?:\|(.*))?$/

const goName = (token: string, { version }: GroupVersionContext): string =>
  /[.{[]/.test(token) ? token : `${version}.${token}`

function leafType(code: string, go: string | undefined, context: GroupVersionContext): FieldType {
  if (code.includes('.')) return { type: code }
  if (/^[A-Z]/.test(code)) return { type: `${context.groupVersion}.${code}` }
  const scalar = SCALARS[code]!
  const values = go === undefined ? undefined : context.enums[go]
  return { scalar, ...(values && { enum: values }), ...(go !== undefined && { go }) }
}

/** `names` has the Go name of each level that has one, outermost first; levels without are empty. */
function typeFrom(wrappers: string, code: string, names: readonly string[], context: GroupVersionContext): FieldType {
  const [first, ...rest] = names
  const go = first ? goName(first, context) : undefined
  if (!wrappers) return leafType(code, go, context)
  const inner = typeFrom(wrappers.slice(1), code, rest, context)
  return { ...(wrappers[0] === '[' ? { list: inner } : { map: inner }), ...(go !== undefined && { go }) }
}

const PATCH: Readonly<Record<string, NonNullable<Field['patch']>>> = {
  '~': 'merge',
  '%': 'retainKeys',
  '~%': 'merge,retainKeys',
  '%%': 'replace',
}

const listShape = (keys: string | undefined): Pick<Field, 'listType' | 'listKeys'> =>
  keys === undefined ? {} : keys === '@' ? { listType: 'set' } : { listType: 'map', listKeys: keys.slice(1).split(',') }

const patchShape = (key: string | undefined, retains: string): Pick<Field, 'patch' | 'patchKey'> => {
  const patch = PATCH[`${key === undefined ? '' : '~'}${retains}`]
  return { ...(patch && { patch }), ...(key && key.length > 1 && { patchKey: key.slice(1) }) }
}

const defaultOf = (text: string): string | number => (/^\d+$/.test(text) ? Number(text) : text)

function fieldFrom(token: string, context: GroupVersionContext, before: number): readonly [name: string, field: Field] {
  const [, name, marks, wrappers = '', code = 's', names, keys, key, retains, atomic, number, value] =
    FIELD_TOKEN.exec(token)!
  const field: Field = {
    fieldType: typeFrom(wrappers, code, names!.split('=').slice(1), context),
    ...MARKS[marks!],
    number: number === undefined ? before + 1 : Number(number),
    ...listShape(keys),
    ...(atomic && { atomic: true as const }),
    ...patchShape(key, retains!),
    ...(value !== undefined && { default: defaultOf(value) }),
  }
  return [name!, field]
}

/** Parses a line such as `PodSpec volumes:[Volume@name~name% …`. A `&` after the name marks an atomic type. */
export function typeFromLine(line: string, context: GroupVersionContext): ObjectType {
  const [head, ...tokens] = line.split(' ')
  const fields: Record<string, Field> = {}
  let before = 0
  let embedded = ''
  for (const token of tokens) {
    if (token[0] === '>') {
      embedded = token.slice(1)
      continue
    }
    const [name, field] = fieldFrom(token, context, before)
    fields[name] = embedded ? { ...field, embedded } : field
    before = field.number
  }
  return { goName: head!.replace('&', ''), ...(head!.endsWith('&') && { atomic: true as const }), fields }
}

export const typeNameOf = (line: string, groupVersion: string): TypeName => `${groupVersion}.${/^\w+/.exec(line)![0]}`
