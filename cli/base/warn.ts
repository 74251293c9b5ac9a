/** Tells the user that a part of the base could not be read as it was. */
import { isMainThread } from 'node:worker_threads'
import { printable } from '../process/printable.ts'

/** Worker threads read the same files again, and stay silent. */
export function warnAboutBase(message: string): void {
  if (isMainThread) console.error(printable(`kubefold: warning: ${message}`))
}
