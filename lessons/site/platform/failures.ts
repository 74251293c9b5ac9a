/**
 * Two failures that are no bugs: a download that has failed, and a call whose worker was stopped. Both are `DOMException`s, which keep
 * their names on the way from a worker to the page.
 */

export const failedDownload = (): Error =>
  new DOMException('A part of the site could not be downloaded.', 'NetworkError')

export const stopped = (): Error => new DOMException('The worker was stopped.', 'AbortError')

const hasName = (error: unknown, name: string): boolean => error instanceof DOMException && error.name === name

export const isFailedDownload = (error: unknown): boolean => hasName(error, 'NetworkError')

export const isStopped = (error: unknown): boolean => hasName(error, 'AbortError')

/** Reports a failure in the console, unless it is one of those two. */
export function reportBug(error: unknown): undefined {
  if (!isStopped(error) && !isFailedDownload(error)) reportError(error)
}

/** A failed import or fetch is a `TypeError`, whose text differs between browsers. A truncated file is a `SyntaxError`. */
export const downloaded = <Value>(loading: Promise<Value>): Promise<Value> =>
  loading.catch((cause) => {
    console.warn(cause)
    throw failedDownload()
  })

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
