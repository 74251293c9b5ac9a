/** Python's operators other than `and` and `or`. Each checks the types of its operands, so that JavaScript converts nothing. */
import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'
import { isFloat, toFloat } from './float.ts'
import { formatWith, percentFormat } from './format.ts'
import {
  exactNumber,
  fail,
  isImmutable,
  isInteger,
  isList,
  isNumeric,
  isTruthy,
  itemsOf,
  numberOf,
  refuse,
  typeName,
  type Value,
} from './values.ts'

export const PYTHON_LIST: Limit = { what: 'items in a Python list', max: 1_000_000 }

const isSequence = (value: Value): value is string | readonly Value[] => typeof value === 'string' || isList(value)

function repeat(value: string | readonly Value[], count: Value): Value {
  if (!isInteger(count)) fail(`TypeError: can't multiply sequence by non-int of type '${typeName(count)}'`)
  const times = value.length === 0 ? 0 : Math.max(0, numberOf(count))
  enforce(typeof value === 'string' ? TEXT_LENGTH : PYTHON_LIST, value.length * times)
  return typeof value === 'string'
    ? value.repeat(times)
    : Array.from({ length: value.length * times }, (_, at) => value[at % value.length]!)
}

function concatenate(left: string | readonly Value[], right: Value): Value {
  if (typeof left === 'string' && typeof right === 'string') return left + right
  if (isList(left) && isList(right)) return [...left, ...right]
  return fail(`TypeError: can only concatenate ${typeName(left)} (not "${typeName(right)}") to ${typeName(left)}`)
}

const divisor = (value: number): number => (value === 0 ? fail('ZeroDivisionError: division by zero') : value)

/** The result has the sign of the divisor. */
function remainder(left: number, right: number): number {
  const rest = left % divisor(right)
  if (rest === 0) return right * 0
  return rest < 0 === right < 0 ? rest : rest + right
}

const ARITHMETIC: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / divisor(right),
  // `1 // 0.1` is 9.0, because the quotient agrees with the remainder.
  '//': (left, right) => Math.round((left - remainder(left, right)) / right),
  '%': remainder,
}

/** An integer has no negative zero. */
const numberResult = (result: number, isFloatResult: boolean): Value =>
  isFloatResult ? toFloat(exactNumber(result)) : exactNumber(result) + 0

function arithmetic(operator: string, left: Value, right: Value): Value {
  if (isNumeric(left) && isNumeric(right)) {
    const result = ARITHMETIC[operator]!(numberOf(left), numberOf(right))
    return numberResult(result, operator === '/' || isFloat(left) || isFloat(right))
  }
  if (operator === '%' && typeof left === 'string') return percentFormat(left, right)
  if (operator === '+' && isSequence(left)) return concatenate(left, right)
  if (operator === '*' && isSequence(left)) return repeat(left, right)
  if (operator === '*' && isSequence(right)) return repeat(right, left)
  if (isImmutable(left) || isImmutable(right)) return refuse(`${operator} for a tuple or a range`)
  return fail(`TypeError: unsupported operand type(s) for ${operator}: '${typeName(left)}' and '${typeName(right)}'`)
}

function equals(left: Value, right: Value): boolean {
  if (isNumeric(left) && isNumeric(right)) return numberOf(left) === numberOf(right)
  if (typeof left === 'string' || typeName(left) !== typeName(right)) return left === right
  const items = itemsOf(left)
  const others = itemsOf(right)
  if (!items || !others) return left === right
  return items.length === others.length && items.every((item, index) => equals(item, others[index]!))
}

function contains(container: Value, element: Value): boolean {
  if (typeof container === 'string') {
    if (typeof element === 'string') return container.includes(element)
    return fail(`TypeError: 'in <string>' requires string as left operand, not ${typeName(element)}`)
  }
  const items = itemsOf(container) ?? refuse(`'in' for a '${typeName(container)}' object`)
  return items.some((item) => equals(item, element))
}

/** Negative if `left` comes first, zero if neither does. */
function order(operator: string, left: Value, right: Value): number {
  if (isNumeric(left) && isNumeric(right)) return numberOf(left) - numberOf(right)
  if (!isSequence(left) || typeName(left) !== typeName(right))
    return fail(
      `TypeError: '${operator}' not supported between instances of '${typeName(left)}' and '${typeName(right)}'`,
    )
  const items = itemsOf(left)!
  const others = itemsOf(right)!
  const at = items.findIndex((item, index) => index < others.length && !equals(item, others[index]!))
  if (at < 0) return items.length - others.length
  if (isList(left)) return order(operator, items[at]!, others[at]!)
  return String(items[at]).codePointAt(0)! - String(others[at]).codePointAt(0)!
}

const negate = (value: Value): Value =>
  isNumeric(value)
    ? numberResult(-numberOf(value), isFloat(value))
    : fail(`TypeError: bad operand type for unary -: '${typeName(value)}'`)

/** The unary operators ignore their left operand. */
const OTHER_OPERATORS: Readonly<Record<string, (left: Value, right: Value) => Value>> = {
  '==': equals,
  '!=': (left, right) => !equals(left, right),
  '<': (left, right) => order('<', left, right) < 0,
  '>': (left, right) => order('>', left, right) > 0,
  '<=': (left, right) => order('<=', left, right) <= 0,
  '>=': (left, right) => order('>=', left, right) >= 0,
  in: (left, right) => contains(right, left),
  'not in': (left, right) => !contains(right, left),
  not: (_left, right) => !isTruthy(right),
  negate: (_left, right) => negate(right),
  format: (value, specification) => formatWith(value, String(specification)),
}

export function applyOperator(operator: string, left: Value, right: Value): Value {
  const other = OTHER_OPERATORS[operator]
  return other ? other(left, right) : arithmetic(operator, left, right)
}

/** `container[index]` */
export function itemAt(container: Value, index: Value): Value {
  const type = typeName(container)
  const items = itemsOf(container) ?? fail(`TypeError: '${type}' object is not subscriptable`)
  if (!isInteger(index) && type === 'str') fail(`TypeError: string indices must be integers, not '${typeName(index)}'`)
  if (!isInteger(index)) fail(`TypeError: ${type} indices must be integers or slices, not ${typeName(index)}`)
  const item = items.at(numberOf(index))
  return item === undefined ? fail(`IndexError: ${type === 'str' ? 'string' : type} index out of range`) : item
}
