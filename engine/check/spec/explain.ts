/**
 * Why an expression is false, in a few words: the part of it that settles it, and what that comes to. People read the expression beside it
 * and want to know the number.
 */
import { type Node, parse } from '../../std/cel/parse.ts'
import { type Asking, answer } from '../../std/cel/run.ts'
import { isList, isMap, jsonOfValue, type Value } from '../../std/cel/values.ts'

const COMPARES = ['_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_']

/** An object by its name; anything else as JSON, cut where it gets long. */
function shown(value: Value): string {
  const { kind, metadata } = (isMap(value) ? jsonOfValue(value) : {}) as {
    readonly kind?: string
    readonly metadata?: { readonly name?: string }
  }
  if (metadata?.name !== undefined) return `${kind} ${metadata.name}`
  if (isList(value)) return value.length === 0 ? 'an empty list' : value.map(shown).join(', ')
  const text = JSON.stringify(jsonOfValue(value))
  return text.length > MOST_LETTERS ? `${text.slice(0, MOST_LETTERS)}…` : text
}

const MOST_LETTERS = 80

/** Where a part of the expression begins and ends. */
type Span = readonly [from: number, to: number]

export interface Questioned extends Asking {
  /** What else there is to say of a name that is false. */
  readonly reasons: Readonly<Record<string, () => string>>
}

interface Reading extends Questioned {
  readonly text: string
}

const slice = ({ text }: Reading, [from, to]: Span): string => text.slice(from, to).trim()

/** The first for which it does not hold. */
function exception(node: Extract<Node, { is: 'walk' }>, reading: Reading): string | undefined {
  const range = answer(node.range, reading)
  const [name = ''] = node.names
  if (node.name !== 'all' || !isList(range)) return undefined
  const one = range.find(
    (value) => answer(node.steps[0]!, { ...reading, names: { ...reading.names, [name]: value } }) !== true,
  )
  return one === undefined ? undefined : `it does not hold for ${shown(one)}`
}

function reason(node: Node, reading: Reading, span: Span): string {
  if (node.is === 'walk') return exception(node, reading) ?? `${slice(reading, span)} is false`
  if (node.is === 'name' && reading.reasons[node.name]) return reading.reasons[node.name]!()
  if (node.is !== 'call') return `${slice(reading, span)} is false`
  const [left, right] = node.args
  if (node.name === '_&&_')
    return answer(left!, reading) === true
      ? reason(right!, reading, [node.at + 2, span[1]])
      : reason(left!, reading, [span[0], node.at])
  if (!COMPARES.includes(node.name)) return `${slice(reading, span)} is false`
  return `${slice(reading, [span[0], node.at])} is ${shown(answer(left!, reading))}`
}

export function whyNot(text: string, asking: Questioned): string {
  const node = parse(text)
  return 'is' in node ? reason(node, { ...asking, text }, [0, text.length]) : text
}
