/**
 * Returns an object of which only a part is known. Reading any other property, or listing the properties, calls `load` for the whole
 * object. So code that needs more than the known part gets a slow answer, and never a wrong one.
 */
export function onDemand<Whole extends object>(known: Partial<Whole>, load: () => Whole): Whole {
  const holderOf = (key: PropertyKey): object => (Object.hasOwn(known, key) ? known : load())
  return new Proxy(known as Whole, {
    get: (_, key) => Reflect.get(holderOf(key), key),
    has: (_, key) => Reflect.has(holderOf(key), key),
    ownKeys: () => Reflect.ownKeys(load()),
    getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(holderOf(key), key),
  })
}
