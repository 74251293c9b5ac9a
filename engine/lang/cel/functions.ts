/**
 * Functions and operators of expressions are a table: for each signature what it does. The signature is all that is said of it: whoever looks at
 * types before anybody asks reads the same lines as whoever answers.
 *
 * Upstream: github.com/google/cel-go/common/{decls,stdlib}
 */
import { partsOf, type Type, typeOf } from './types.ts'
import { failed, isFailed, kindOf, type Value } from './values.ts'

// biome-ignore lint/suspicious/noExplicitAny: the signature says of which type they are
type Does = (...args: any[]) => Value

/** `string.startsWith(string): bool` */
export type Table = Readonly<Record<string, Does>>

export interface Overload {
  readonly name: string
  /** The first of them stands before the dot. */
  readonly isMember: boolean
  readonly takes: readonly Type[]
  readonly gives: Type
  readonly does: Does
}

/** Before these a dot belongs to the name; before others it follows a value. */
const SIGNATURE =
  /^(?:(?!(?:optional|sets|strings|lists|ip|format|jsonpatch)\.)(.+?)\.(?=\w+\())?([^(]+)\((.*)\): (.+)$/

function overloadOf([signature, does]: readonly [string, Does]): Overload {
  const [, target, name = '', inside = '', gives = ''] = SIGNATURE.exec(signature)!
  const takes = [...(target === undefined ? [] : [target]), ...partsOf(inside)].map(typeOf)
  return { name, isMember: target !== undefined, takes, gives: typeOf(gives), does }
}

export type Functions = ReadonlyMap<string, readonly Overload[]>

export function functionsOf(...tables: readonly Table[]): Functions {
  const all = tables.flatMap((table) => Object.entries(table)).map(overloadOf)
  return new Map(all.map(({ name }) => [name, all.filter((one) => one.name === name)]))
}

const accepts = (wanted: Type, value: Value): boolean =>
  wanted.name === 'dyn' || wanted.name.length === 1 || wanted.name === kindOf(value)

/** Does what the first signature says that the values fit. */
export function perform(overloads: readonly Overload[], isMember: boolean, args: readonly Value[]): Value {
  const wrong = args.find(isFailed)
  if (wrong) return wrong
  const found = overloads.find(
    (one) =>
      one.isMember === isMember &&
      one.takes.length === args.length &&
      one.takes.every((type, index) => accepts(type, args[index]!)),
  )
  return found ? found.does(...args) : failed('no such overload')
}
