/** Keeps an error within one connection. An exception in an event listener would otherwise end the process. */

export function abortAfter(error: unknown, abort: () => void): void {
  process.stderr.write(`kubefold serve: internal error in a stream: ${(error as Error).stack ?? String(error)}\n`)
  abort()
}

/** Wraps a listener. If it throws, the error is reported and `abort` ends the connection. */
export const isolated =
  <Args extends readonly unknown[]>(abort: () => void, listener: (...args: Args) => unknown) =>
  (...args: Args): void => {
    try {
      listener(...args)
    } catch (error) {
      abortAfter(error, abort)
    }
  }
