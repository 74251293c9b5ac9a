/**
 * CEL functions and operators are declared in tables that map a signature to its implementation. The type checker and
 * the interpreter use the same tables.
 *
 * Upstream: github.com/google/cel-go/common/{decls,stdlib}
 */
import { splitTypeList, type Type, typeOf } from './types.ts'
import { isErrorValue, kindOf, NO_OVERLOAD, type Value } from './values.ts'

// biome-ignore lint/suspicious/noExplicitAny: the signature says of which type they are
type Implementation = (...args: any[]) => Value

/** Keys are signatures such as `string.startsWith(string): bool`. */
export type FunctionTable = Readonly<Record<string, Implementation>>

export interface Overload {
  readonly name: string
  /** The first parameter is the receiver. */
  readonly isMember: boolean
  readonly parameterTypes: readonly Type[]
  readonly resultType: Type
  readonly implementation: Implementation
  /** Instead of the value of the last argument, the implementation gets a function that evaluates it with other values of variables. */
  readonly defersLastArgument?: true
}

/** The listed prefixes are namespaces; any other prefix is a receiver type. */
const SIGNATURE =
  /^(?:(?!(?:optional|sets|strings|lists|ip|format|jsonpatch)\.)(.+?)\.(?=\w+\())?([^(]+)\((.*)\): (.+)$/

function overloadOf([signature, implementation]: readonly [string, Implementation]): Overload {
  const [, target, name = '', inside = '', gives = ''] = SIGNATURE.exec(signature)!
  const parameterTypes = [...(target === undefined ? [] : [target]), ...splitTypeList(inside)].map(typeOf)
  return { name, isMember: target !== undefined, parameterTypes, resultType: typeOf(gives), implementation }
}

export type Functions = ReadonlyMap<string, readonly Overload[]>

export function functionsOf(...tables: readonly FunctionTable[]): Functions {
  const all = tables.flatMap((table) => Object.entries(table)).map(overloadOf)
  return new Map(all.map(({ name }) => [name, all.filter((overload) => overload.name === name)]))
}

const accepts = (expected: Type, value: Value): boolean =>
  expected.name === 'dyn' || expected.name.length === 1 || expected.name === kindOf(value)

/** Calls the first overload that accepts the arguments. */
export function callOverload(overloads: readonly Overload[], isMember: boolean, args: readonly Value[]): Value {
  const error = args.find(isErrorValue)
  if (error) return error
  const found = overloads.find(
    (overload) =>
      overload.isMember === isMember &&
      overload.parameterTypes.length === args.length &&
      overload.parameterTypes.every((type, index) => accepts(type, args[index]!)),
  )
  return found ? found.implementation(...args) : NO_OVERLOAD
}
