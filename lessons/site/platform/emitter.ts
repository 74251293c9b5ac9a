/** An event that several parts of the page may listen to. State that they share is a signal instead. */

export interface Emitter<Args extends readonly unknown[]> {
  /** Returns the function that ends the subscription. */
  readonly on: (listener: (...args: Args) => void) => () => void
  readonly emit: (...args: Args) => void
}

export function emitter<Args extends readonly unknown[] = []>(): Emitter<Args> {
  const listeners = new Set<(...args: Args) => void>()
  return {
    on(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    emit(...args) {
      for (const listener of listeners) listener(...args)
    },
  }
}
