/** Reports the calls of `every` on a list that a predicate has read, because `every` is true of an empty list whatever it tests. */

type ArrayMethod = (...args: readonly unknown[]) => unknown

/** `flatMap` is left out, because the lists inside objects, such as their variables, may rightly be empty. */
const DERIVING_METHODS = ['filter', 'map', 'slice', 'concat', 'toSorted'] as const

/** Also watches the lists that are made from this one. A subclass of Array would fail `assert.deepStrictEqual(list, [])`. */
export function watchEvery<Item>(items: Item[], onEvery: (test: unknown, hasItems: boolean) => void): Item[] {
  const override = (name: string, value: ArrayMethod) =>
    Object.defineProperty(items, name, { value, configurable: true, writable: true })
  for (const name of DERIVING_METHODS)
    override(name, (...args) => watchEvery(Reflect.apply(Array.prototype[name], items, args), onEvery))
  return override('every', (...args) => {
    onEvery(args[0], items.length > 0)
    return Reflect.apply(Array.prototype.every, items, args)
  })
}
