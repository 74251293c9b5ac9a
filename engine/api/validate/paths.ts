/** Validation of paths inside a volume, which must not escape it. */
import { all, type Check, must, NO_ERRORS } from './check.ts'
import { invalid } from './field-errors.ts'

export const noBacksteps: Check<string> = must((path) => !path.split('/').includes('..'), "must not contain '..'")

const relative: Check<string> = must((path) => !path.startsWith('/'), 'must be a relative path')

export const localPath: Check<string> = all(relative, noBacksteps)

/** Names that begin with two dots are reserved for the kubelet. */
export const localUnreservedPath: Check<string> = all(localPath, (path, field) =>
  path.startsWith('..') && !path.startsWith('../') ? [invalid(field, path, "must not start with '..'")] : NO_ERRORS,
)
