/** Template errors, which are thrown and then caught where a template is parsed or executed. */
import { isLimitError } from '../../std/budget.ts'

/** An error of a template or of Helm. It is thrown by `fail` and is not an instance of `Error`. */
export interface TemplateError {
  readonly message: string
  /** The error of a called function. Its message is also part of `message`. */
  readonly cause?: TemplateError
  /** The template raised the error on purpose, with `required` or `fail`. */
  readonly rejectsInput?: true
}

const THROWN = Symbol('TemplateError')

export const fail = (message: string, cause?: TemplateError): never => {
  throw { message, ...(cause && { cause }), [THROWN]: true }
}

/** Throws an error that the author of a template intends, because its input is not acceptable. */
export const rejectInput = (message: string): never => {
  throw { message, rejectsInput: true, [THROWN]: true }
}

/** Whether `rejectInput` is the root cause of a `TemplateError`. */
export const isInputRejection = ({ rejectsInput, cause }: TemplateError): boolean =>
  rejectsInput ?? (!!cause && isInputRejection(cause))

/** Tests for the symbol, so that user data with a key named `message` is not taken for an error. */
export const isTemplateError = (value: unknown): value is TemplateError =>
  typeof value === 'object' && value !== null && THROWN in value

const toTemplateError = ({ message }: Error, prefix = ''): TemplateError =>
  Object.assign({ message: prefix + message }, { [THROWN]: true })

/** Returns the result of `run`, or the `TemplateError` that it throws. */
export function catchTemplateError<Result>(run: () => Result): Result | TemplateError {
  try {
    return run()
  } catch (thrown) {
    if (isTemplateError(thrown)) return thrown
    throw thrown
  }
}

/** Like `catchTemplateError`, but an exceeded limit also becomes a `TemplateError`. */
export function catchTemplateOrLimitError<Result>(run: () => Result): Result | TemplateError {
  try {
    return catchTemplateError(run)
  } catch (thrown) {
    if (isLimitError(thrown)) return toTemplateError(thrown)
    throw thrown
  }
}

/** Firefox reports a stack overflow as an InternalError. */
const RUNTIME_ERROR = /^(Type|Range|URI|Syntax|Internal)Error$/

/** Converts a JavaScript runtime error to a `TemplateError`, as text/template recovers from a panic. Rethrows other errors. */
export function recover(thrown: unknown): TemplateError {
  if (isTemplateError(thrown)) return thrown
  if (thrown instanceof Error && RUNTIME_ERROR.test(thrown.name)) return toTemplateError(thrown, 'runtime error: ')
  throw thrown
}

/** Like `catchTemplateError`, but a runtime error or an exceeded limit also becomes a `TemplateError`. */
export function recovering<Result>(run: () => Result): Result | TemplateError {
  try {
    return run()
  } catch (thrown) {
    return isLimitError(thrown) ? toTemplateError(thrown) : recover(thrown)
  }
}
