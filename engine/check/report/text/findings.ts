/** Formats findings for the terminal. Each is explained once, and similar ones get one line each. */

import { unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { printable, printableLines } from '../../../std/printable.ts'
import { evidenceOf, type Finding, fixLabelOf, placeText, replayHelpOf } from '../../model/findings/finding.ts'
import { bySeverity, findingKey, levelOf } from '../../model/findings/finding-level.ts'
import type { SourceLines } from '../wording/source-lines.ts'
import { fixOrRemedyOf } from '../wording/wording.ts'
import { codeFrame, excerptOf } from './code-frame.ts'
import type { Colorize } from './style.ts'

/** Lines that are printed together. Blocks are separated by an empty line. */
export type Paragraph = readonly string[]

export interface FindingStyle {
  readonly paint: Colorize
  readonly verbose: boolean
  readonly showsLinks: boolean
  readonly sourceLines: SourceLines
}

const MAX_REPEATS = 4
const MAX_DETAILED_REPEATS = 2
const INDENT = '    '

export const indented = (lines: readonly string[]): Paragraph => lines.map((line) => INDENT + line)

function headlineLines(finding: Finding, paint: Colorize): Paragraph {
  const { place, object, message } = finding
  const [first = '', ...rest] = printableLines(message)
  const level = levelOf(finding)
  const title = paint('bold', object ? `${printable(object)}: ${first}` : first)
  const tag = paint('dim', ` [${finding.rule}]`)
  return [`${printable(placeText(place))}: ${paint(level, `${level}:`)} ${title}${tag}`, ...indented(rest)]
}

function frameLines(finding: Finding, { paint, verbose, sourceLines }: FindingStyle): Paragraph {
  const excerpt = excerptOf(finding, sourceLines)
  if (!excerpt) return []
  const lines = excerpt.lines.filter(({ number }) => verbose || number === excerpt.line)
  return codeFrame({ ...excerpt, lines }, levelOf(finding), paint)
}

/** A finding with its source line, evidence and fix. `--verbose` adds the lines around it, and the whole of a failed run. */
export function explained(finding: Finding, style: FindingStyle): Paragraph {
  const { paint, verbose } = style
  const fix = fixOrRemedyOf(finding)
  const brief = verbose ? undefined : finding.brief
  const frame = brief ? [] : frameLines(finding, style)
  const [first, ...rest] = fix ? printableLines(fix) : []
  const fixLines = first ? [`${paint('passed', fixLabelOf(finding))} ${first}`, ...rest] : []
  const evidence = (brief ?? evidenceOf(finding)).flatMap(printableLines)
  const replayHelp = style.showsLinks ? replayHelpOf(finding).flatMap(printableLines) : []
  return [...headlineLines(finding, paint), ...indented([...frame, ...evidence, ...fixLines, ...replayHelp])]
}

/**
 * The lines "Also …" for the findings of a group after the first. A line leaves out a message that the first finding has too, or that comes
 * from a lint with many findings. A long list is cut, but the places of all errors are still named.
 */
export function repeats([first, ...others]: readonly Finding[], paint: Colorize): Paragraph {
  const shown = others.length > MAX_REPEATS + 1 ? others.slice(0, MAX_REPEATS) : others
  const lines = shown.map(({ place, object, message }) => {
    const isObvious = message === first!.message || (first!.isLint && others.length > MAX_DETAILED_REPEATS)
    const parts = [placeText(place), object, isObvious ? '' : message]
    return `${paint('dim', 'Also')} ${printable(parts.filter(Boolean).join(': '))}`
  })
  const rest = others.slice(shown.length)
  if (rest.length === 0) return indented(lines)
  const places = unique(rest.map(({ place }) => printable(placeText(place))))
  const where = levelOf(first!) === 'error' ? `, at ${places.join(', ')}` : ' (--verbose shows all)'
  return indented([...lines, paint('dim', `… and ${rest.length} more${where}`)])
}

const MAX_HEADLINE = 400

/** The place, the level and the start of the message. */
export function oneLine(finding: Finding, paint: Colorize): string {
  const { message: whole, trigger } = finding
  const message = whole.length > MAX_HEADLINE ? `${whole.slice(0, MAX_HEADLINE)}…` : whole
  const title = headlineLines({ ...finding, message }, paint)[0]!
  return trigger ? `${title} with ${printable(trigger.flags)}` : title
}

/** Returns a function that formats the findings of one section, and remembers what earlier sections showed. */
export function findingFormatter(style: FindingStyle): (findings: readonly Finding[]) => readonly Paragraph[] {
  const shown = new Set<string>()
  return (findings) => {
    const distinct = [...new Map(bySeverity(findings).map((finding) => [findingKey(finding), finding])).values()]
    const fresh = distinct.filter((finding) => !shown.has(findingKey(finding)))
    for (const finding of fresh) shown.add(findingKey(finding))
    const repeated = distinct.length - fresh.length
    return [
      ...fresh.map((finding) => explained(finding, style)),
      repeated > 0 ? [style.paint('dim', `… and ${counted(repeated, 'finding')} already shown above.`)] : [],
    ]
  }
}
