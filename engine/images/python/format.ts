/**
 * Python's string formatting: the `%` operator, and the format specifications of f-strings.
 *
 * Left out, and refused: mapping keys, `*`, `#`, `%c`, grouping, fill characters, centring, and negative numbers in base 8 or 16.
 */
import { type Conversion, formatNumber, pad } from '../../shell/commands/c-format.ts'
import { enforce, TEXT_LENGTH } from '../../std/budget.ts'
import {
  fail,
  formatValue,
  isImmutable,
  isInteger,
  isList,
  isNumeric,
  numberOf,
  refuse,
  typeName,
  type Value,
} from './values.ts'

function formatText(conversion: Conversion, text: string): string {
  const chars = [...text].slice(0, conversion.precision)
  const shown = chars.join('')
  // The width counts code points.
  return pad({ ...conversion, width: conversion.width + shown.length - chars.length }, shown)
}

function formatNumeric(conversion: Conversion, value: Value): string {
  const { type, flags } = conversion
  const number = numberOf(value)
  const isUnsigned = 'oxX'.includes(type)
  const differsFromC = isUnsigned ? !isInteger(value) || number < 0 || /[+ ]/.test(flags) : Object.is(number, -0)
  if (differsFromC) return refuse(`the format '${type}' for ${formatValue(value)}`)
  return formatNumber(conversion, number)
}

const conversionOf = (flags: string, width: string, precision: string | undefined, type: string): Conversion => ({
  flags,
  width: Number(width),
  precision: precision === undefined ? undefined : Number(precision),
  type,
})

function convert(conversion: Conversion, value: Value): string {
  const { type } = conversion
  if ('sr'.includes(type)) return formatText(conversion, formatValue(value, type === 'r'))
  if (isNumeric(value)) return formatNumeric(conversion, value)
  if ('oxX'.includes(type)) return fail(`TypeError: %${type} format: an integer is required, not ${typeName(value)}`)
  if ('di'.includes(type)) return fail(`TypeError: %${type} format: a real number is required, not ${typeName(value)}`)
  return fail(`TypeError: must be real number, not ${typeName(value)}`)
}

/** `format % operand` */
export function percentFormat(format: string, operand: Value): string {
  const values = isImmutable(operand) && operand.type === 'tuple' ? operand.items : [operand]
  let used = 0
  let length = 0
  const text = format.replace(/%([-+ 0]*)(\d*)(?:\.(\d*))?(.?)/gs, (whole, flags, width, precision, type) => {
    if (whole === '%%') return '%'
    if (!/^[srdioxXeEfFgG]$/.test(type)) return refuse(`the format '${whole}'`)
    if (used === values.length) return fail('TypeError: not enough arguments for format string')
    const converted = convert(conversionOf(flags, width, precision, type), values[used++]!)
    length += converted.length
    enforce(TEXT_LENGTH, length)
    return converted
  })
  // CPython takes whatever can be subscripted for a mapping, which need not be used.
  const mayBeUnused = isList(operand) || typeName(operand) === 'range'
  if (used < values.length && !mayBeUnused) fail('TypeError: not all arguments converted during string formatting')
  return text
}

const SPECIFICATION = /^([<>]?)([+ ]?)(0?)(\d*)(?:\.(\d+))?([sdoxXeEfFgG]?)$/

/** `f"{value:specification}"` */
export function formatWith(value: Value, specification: string): string {
  if (specification === '') return formatValue(value)
  const unsupported = (): never => refuse(`the format '${specification}' for a '${typeName(value)}' object`)
  const [, align, sign = '', zero = '', width = '', precision, type = ''] = SPECIFICATION.exec(specification) ?? []
  if (align === undefined || (align && zero)) return unsupported()
  if (typeof value === 'string') {
    if (sign || zero || !['', 's'].includes(type)) return unsupported()
    return formatText(conversionOf(align === '>' ? '' : '-', width, precision, 's'), value)
  }
  const fits = /[efg]/i.test(type) ? isNumeric(value) : isInteger(value) && precision === undefined && type !== 's'
  if (!fits) return unsupported()
  return formatNumeric(conversionOf((align === '<' ? '-' : '') + sign + zero, width, precision, type || 'd'), value)
}
