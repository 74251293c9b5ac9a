/**
 * CEL functions and operators are declared in tables that map a signature to its implementation. The type checker and
 * the interpreter use the same tables.
 *
 * Upstream: github.com/google/cel-go/common/{decls,stdlib}
 */
import { partsOf, type Type, typeOf } from './types.ts'
import { failed, isFailed, kindOf, type Value } from './values.ts'

// biome-ignore lint/suspicious/noExplicitAny: the signature says of which type they are
type Does = (...args: any[]) => Value

/** Keys are signatures such as `string.startsWith(string): bool`. */
export type Table = Readonly<Record<string, Does>>

export interface Overload {
  readonly name: string
  /** The first parameter is the receiver. */
  readonly isMember: boolean
  readonly takes: readonly Type[]
  readonly gives: Type
  readonly does: Does
}

/** The listed prefixes are namespaces; any other prefix is a receiver type. */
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

/** Calls the first overload that accepts the arguments. */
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
