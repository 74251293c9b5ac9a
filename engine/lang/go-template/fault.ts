/** Template errors, which are thrown and then caught where a template is parsed or executed. */
import { isLimitError } from '../../std/budget.ts'

export interface Fault {
  readonly fault: string
  /** The error of a called function. Its message is also part of `fault`. */
  readonly cause?: Fault
  readonly isDeliberate?: true
}

const THROWN = Symbol('fault')

export const fail = (fault: string, cause?: Fault): never => {
  throw { fault, ...(cause && { cause }), [THROWN]: true }
}

/** Throws an error that the author of a template intends, because its input is not acceptable. */
export const refuse = (fault: string): never => {
  throw { fault, isDeliberate: true, [THROWN]: true }
}

/** Whether `refuse` is the root cause of a fault. */
export const isRefusal = ({ isDeliberate, cause }: Fault): boolean => isDeliberate ?? (!!cause && isRefusal(cause))

/** Tests for the symbol, so that user data with a key named `fault` is not taken for an error. */
export const isFault = (value: unknown): value is Fault =>
  typeof value === 'object' && value !== null && THROWN in value

const faultOf = ({ message }: Error, prefix = ''): Fault =>
  Object.assign({ fault: prefix + message }, { [THROWN]: true })

/** Returns the result of `run`, or the fault that it throws. */
export function orFault<Result>(run: () => Result): Result | Fault {
  try {
    return run()
  } catch (thrown) {
    if (isFault(thrown)) return thrown
    throw thrown
  }
}

/** Like `orFault`, but an exceeded limit also becomes a fault. */
export function orFaultOrLimit<Result>(run: () => Result): Result | Fault {
  try {
    return orFault(run)
  } catch (thrown) {
    if (isLimitError(thrown)) return faultOf(thrown)
    throw thrown
  }
}

/** Firefox reports a stack overflow as an InternalError. */
const RUNTIME_ERROR = /^(Type|Range|URI|Syntax|Internal)Error$/

/** Converts a JavaScript runtime error to a fault, as text/template recovers from a panic. Rethrows other errors. */
export function recover(thrown: unknown): Fault {
  if (isFault(thrown)) return thrown
  if (thrown instanceof Error && RUNTIME_ERROR.test(thrown.name)) return faultOf(thrown, 'runtime error: ')
  throw thrown
}

/** Like `orFault`, but a runtime error or an exceeded limit also becomes a fault. */
export function recovering<Result>(run: () => Result): Result | Fault {
  try {
    return run()
  } catch (thrown) {
    return isLimitError(thrown) ? faultOf(thrown) : recover(thrown)
  }
}
