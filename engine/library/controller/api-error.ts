/** Recognises the errors of a controller's client. It matches them by name, because they may come from another bundle. */
import type { ApiError } from './types.ts'

/** Whether a client call threw this, and if reasons are given, for one of them: `isApiError(error, 'Conflict')`. */
export const isApiError = (error: unknown, ...reasons: readonly string[]): error is ApiError =>
  error instanceof Error &&
  error.name === 'ApiError' &&
  (reasons.length === 0 || reasons.includes((error as ApiError).reason))
