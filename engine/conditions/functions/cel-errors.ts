/**
 * Reads the errors of the CEL compiler and interpreter, which have the wording of cel-go, as typed values.
 *
 * Parses text from: the CEL compiler and interpreter.
 */

/** Conditions have no namespaces of names, which cel-go calls containers. */
export const withoutContainer = (error: string): string => error.replace(" (in container '')", '')

/** Whether an evaluation failed because it read a field that the object does not have. */
export const isMissingKeyError = (error: string): boolean => error.startsWith('no such key')
