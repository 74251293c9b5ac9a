/**
 * Copies the end of a growing string. A plain slice would retain its parent string, and so every past version of it.
 */
export const copySuffix = (text: string, from: number): string =>
  from === 0 ? text : (JSON.parse(JSON.stringify(text.slice(from))) as string)

/** The part of a log after the `read` characters that a follower has seen. A log that became shorter was rotated. */
export const unreadText = (text: string, read: number): string => copySuffix(text, text.length < read ? 0 : read)
