/** Recognises the errors of a controller's client. It matches them by name, because they may come from another bundle. */
import type { ApiError } from './types.ts'

/**
 * Tells whether an error is a request that the API server rejected. If you give reasons, the error must have one of them.
 * @example
 * try {
 *   client.create(configMap)
 * } catch (error) {
 *   if (!isApiError(error, 'AlreadyExists')) throw error
 * }
 */
export const isApiError = (error: unknown, ...reasons: readonly string[]): error is ApiError =>
  error instanceof Error &&
  error.name === 'ApiError' &&
  (reasons.length === 0 || reasons.includes((error as ApiError).reason))
