/**
 * Node prints the source line at which an uncaught error was created. The code behind `listen` and `exploreProcess` belongs to the command,
 * whose statements are all minified, so the library rethrows its errors as copies.
 */

/** The copy keeps the class, the fields and the stack of the original. */
export function throwFromLibrary(error: unknown): never {
  if (!(error instanceof Error)) throw error
  const copy = new Error(error.message)
  Object.setPrototypeOf(copy, Object.getPrototypeOf(error))
  throw Object.defineProperties(copy, { ...Object.getOwnPropertyDescriptors(error), stack: { value: error.stack } })
}

const throwingFromLibrary =
  (method: (...args: unknown[]) => unknown) =>
  (...args: unknown[]): unknown => {
    try {
      const result = method(...args)
      return result instanceof Promise ? result.catch(throwFromLibrary) : result
    } catch (error) {
      return throwFromLibrary(error)
    }
  }

/** Makes the methods of an object from the bundle throw their errors from the library. */
export function withLibraryErrors<Methods extends object>(methods: Methods): Methods {
  const entries = Object.entries(methods).filter(([, value]) => typeof value === 'function')
  return { ...methods, ...Object.fromEntries(entries.map(([name, method]) => [name, throwingFromLibrary(method)])) }
}
