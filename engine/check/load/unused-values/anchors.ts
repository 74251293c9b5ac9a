/**
 * Keeps `kubefold check` from reporting a key of a values file as unused if it takes part in YAML anchors. A key may
 * exist only to define an anchor, and an alias may copy in keys that only another place needs.
 */
import type { Place } from '../../model/findings/finding.ts'

const keyIndent = (line: string): number => line.search(/[^\s-]|$/)

const isContentLine = (line: string): boolean => !/^\s*(#|$)/.test(line)

/** The names of the anchors (`&name`) or of the aliases (`*name`) in a text. */
const anchorNames = (text: string, sign: string): readonly string[] =>
  [...text.matchAll(/(?<=^|[\s[{,])([&*])([\w.-]+)/g)].flatMap(([, found, name]) => (found === sign ? [name!] : []))

/** Returns whether the key at a place of the text has an anchor on, in or around it that is used, or comes from an alias. */
export function sharedKeyFinder(text: string): (place: Place, key: string) => boolean {
  const anchors = new Set(anchorNames(text, '&'))
  const used = new Set(anchorNames(text, '*').filter((name) => anchors.has(name)))
  if (used.size === 0) return () => false
  const lines = text.split('\n')
  return ({ line }, key) => {
    const keyLine = lines[line - 1] ?? ''
    // The place of a key that an alias copied in is the line of the alias.
    if (!keyLine.includes(key)) return true
    const end = lines.findIndex(
      (below, at) => at >= line && isContentLine(below) && keyIndent(below) <= keyIndent(keyLine),
    )
    // The key's own block, and then the line of each key around it.
    const related = lines.slice(line - 1, end < 0 ? undefined : end)
    let indent = keyIndent(keyLine)
    for (const above of lines.slice(0, line - 1).reverse())
      if (isContentLine(above) && keyIndent(above) < indent) {
        related.push(above)
        indent = keyIndent(above)
      }
    return anchorNames(related.join('\n'), '&').some((name) => used.has(name))
  }
}
