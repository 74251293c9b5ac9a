/** Finds the Pod that is meant by a name as the course's drawings shorten it, such as `web…55dzf`. */

/** A reader who types such a name writes dots for the ellipsis. */
const SHORTENED = /^(.*?)(?:…|\.{2,3})(\w{5})$/

export function fullNameOf(typed: string, names: readonly string[]): string | undefined {
  const [, start, end] = SHORTENED.exec(typed) ?? []
  return end && names.find((name) => name.startsWith(start!) && name.endsWith(`-${end}`))
}
