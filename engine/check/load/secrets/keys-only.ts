/**
 * Reduces text that cannot be parsed as YAML to what shows its structure: indentation, list markers, keys and template
 * actions (`{{ }}`). Without a parse, any value may be a secret, so a report quotes only plain settings.
 */
import { MASK } from '../../model/objects/secrets.ts'
import { isPlainSetting } from './plain-settings.ts'
import { isBrokenAction, withoutLiterals } from './template-literals.ts'

const LINE = /^(?<indent>\s*(?:-(?:\s+|$))*)(?<key>["']?[\w./-]+["']?:(?:\s+|$))?(?<rest>.*)$/

/** An action may be left open, because that is the mistake. */
const ONLY_ACTIONS = /^["']?(?:\{\{(?:(?!\}\}).)*(?:\}\}|$)\s*)+["']?$/

/** Whether the lines below belong to this value, although they may look like keys. */
const continuesBelow = (value: string): boolean => /^[|>]/.test(value) || /^(?:"[^"]*|'[^']*)$/.test(value)

const SEPARATOR_OR_BLOCK_HEADER = /^(?:---|[|>][-+\d]*)\s*$/

/** Any other word after the backticks could be a value. */
const CODE_FENCE = /^`{3,}(?:ya?ml|json)?\s*$/i

/** What is shown of the text that follows the key of a line. */
function shownValue(key: string, value: string, isTemplate: boolean): string {
  if (value === '' || value.startsWith('#')) return ''
  if (SEPARATOR_OR_BLOCK_HEADER.test(value)) return value
  if (key && isPlainSetting(key.replace(/["':\s]/g, ''), value.trimEnd())) return value
  return isTemplate && (ONLY_ACTIONS.test(value) || isBrokenAction(value)) ? withoutLiterals(value) : MASK
}

export function keysOnly(text: string, isTemplate: boolean): string {
  // Lines that are indented further than this continue a value from above.
  let valueIndent = Number.POSITIVE_INFINITY
  const maskLine = (line: string): string => {
    const depth = line.search(/\S/)
    if (depth < 0 || CODE_FENCE.test(line)) return line
    if (depth > valueIndent) return line.slice(0, depth) + MASK
    const { indent = '', key = '', rest = '' } = LINE.exec(line)?.groups ?? { rest: MASK }
    // The value of a list item without a key continues in the column in which it starts.
    const ownerIndent = key ? indent.length : indent.length - 1
    valueIndent = continuesBelow(rest) ? ownerIndent : Number.POSITIVE_INFINITY
    return indent + key + shownValue(key, rest, isTemplate)
  }
  return text.split('\n').map(maskLine).join('\n')
}
