/** What goes wrong in a template: thrown from deep within, caught where the template is read or run. */

export interface Fault {
  readonly fault: string
  /** What a function said that was called: its words are in `fault`, too. */
  readonly cause?: Fault
}

export const fail = (fault: string, cause?: Fault): never => {
  throw { fault, ...(cause && { cause }) } satisfies Fault
}

export const isFault = (value: unknown): value is Fault =>
  typeof value === 'object' && value !== null && 'fault' in value

/** What comes of it, or its fault. */
export function orFault<Result>(run: () => Result): Result | Fault {
  try {
    return run()
  } catch (thrown) {
    if (isFault(thrown)) return thrown
    throw thrown
  }
}

/** Firefox reports a stack overflow as an InternalError. */
const RUNTIME_ERROR = /^(Type|Range|URI|Syntax|Internal)Error$/

/**
 * Like `orFault`, but a JavaScript runtime error also becomes a fault, as text/template recovers from a panic. A template can overflow
 * the stack with a cyclic map, or build a string that is too long.
 */
export function recovering<Result>(run: () => Result): Result | Fault {
  try {
    return orFault(run)
  } catch (thrown) {
    if (thrown instanceof Error && RUNTIME_ERROR.test(thrown.name)) return { fault: `runtime error: ${thrown.message}` }
    throw thrown
  }
}

const MAX_LENGTH = 5_000_000

/** Rejects a length that would exhaust memory before the list or string is built. */
export const checkLength = (length: number): number =>
  length > MAX_LENGTH ? fail(`${length} elements exceed kubefold's limit of ${MAX_LENGTH}`) : length
