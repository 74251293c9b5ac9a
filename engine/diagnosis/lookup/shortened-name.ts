/** Finds the Pod that is meant by a name as the course's drawings shorten it, such as `web…55dzf`. */

/** The start of a name, an ellipsis, and the last five characters. A reader may type two or three dots for the ellipsis. */
const SHORTENED = /^(.*?)(?:…|\.{2,3})(\w{5})$/

export function fullNameOf(typed: string, names: readonly string[]): string | undefined {
  const [, start, end] = SHORTENED.exec(typed) ?? []
  return end && names.find((name) => name.startsWith(start!) && name.endsWith(`-${end}`))
}
