/**
 * Guesses the mistake behind an error of go-yaml, whose errors describe the state of the parser and not what is wrong in the file.
 *
 * Parses text from: the YAML parser.
 */
import { parseYaml } from '../yaml.ts'
import type { Position, YamlProblem } from './problem.ts'
import { PUNCTUATION, repairPunctuation, UNCLOSED } from './punctuation.ts'

export const YAML_FIXES = {
  template: 'Render the template first, or quote the value if "{{" is part of it.',
  'template-in-crds':
    'Helm never renders the files in crds/. Remove the template action, or move the file to templates/.',
  tab: 'Indent with spaces, not tabs.',
  'special-first-character': 'Put the value in quotes.',
  'misplaced-colon': 'Check the indentation of this line and the one before it. Quote a value that contains ": ".',
  'colon-in-value': 'Put the whole value in quotes. If it is a second field, move it to a line of its own.',
  'full-width-colon': 'Replace the full-width colon with ":" and a space.',
  'no-space-after-colon': 'Add a space after the colon.',
  'no-space-after-dash': 'Add a space after the dash.',
  'misplaced-list': 'Start the list on a new line, or quote the value.',
  misaligned: 'Align this line with the other keys or list items of its parent, and check its quotes.',
  'missing-colon': 'Write "key: value" with a space after the colon, or indent the line if it continues a value.',
  'unclosed-bracket': 'Add the missing comma or closing bracket. Quote items that contain any of , ? [ ] { }.',
  'unclosed-quote': 'Close the quoted string that starts here.',
  'invalid-escape': 'Use single quotes, or write each backslash twice.',
  'unknown-anchor': 'Define the anchor earlier in the same document, or quote the value if "*" is part of it.',
  'invalid-anchor': 'Quote a value that starts with "*" or "&".',
  'control-character': 'Remove the character, or write it as an escape in double quotes.',
  'unsupported-scalar': 'Put it in quotes.',
  'text-after-separator': 'Put "---" on a line of its own.',
  'nested-aliases': 'Write the values out instead of nesting aliases.',
  'code-fence': 'Remove the Markdown code fence (the lines of backticks), and any text outside it.',
  'unusual-space': 'Replace the no-break spaces, and any other Unicode spaces, with ordinary spaces.',
  'repeated-key': 'Write each key once, and join what it holds, as in "confirm: [web, db]".',
  unknown: 'Correct the syntax at or before this line.',
}

/** The likely mistake behind an error of the YAML parser. */
export type YamlMistake = keyof typeof YAML_FIXES

const MISTAKES: readonly (readonly [parserError: RegExp, mistake: YamlMistake])[] = [
  [/tab character/, 'tab'],
  [/cannot start any token/, 'special-first-character'],
  [/^mapping values/, 'misplaced-colon'],
  [/^block sequence entries/, 'misplaced-list'],
  [/expected key|'-' indicator/, 'misaligned'],
  [/expected ':'/, 'missing-colon'],
  [/expected ',' or/, 'unclosed-bracket'],
  [/end of stream|document indicator/, 'unclosed-quote'],
  [/escape|hexdecimal/, 'invalid-escape'],
  [/^unknown anchor/, 'unknown-anchor'],
  [/alphabetic or numeric/, 'invalid-anchor'],
  [/^control characters/, 'control-character'],
  [/^unsupported map key|unsupported value/, 'unsupported-scalar'],
  [/document separator/, 'text-after-separator'],
  [/excessive aliasing|contains itself/, 'nested-aliases'],
  [/already set in map/, 'repeated-key'],
]

/** The parser names these itself. A repair may only hide them, as quotes around a misspelt alias do. */
const CERTAIN_MISTAKES: readonly YamlMistake[] = [
  'unknown-anchor',
  'text-after-separator',
  'nested-aliases',
  'repeated-key',
]

export const mistakeOfMessage = (parserError: string): YamlMistake =>
  MISTAKES.find(([pattern]) => pattern.test(parserError))?.[1] ?? 'unknown'

/** The start of a line up to a Unicode space in its indentation, after a dash, or after a key. */
export const BEFORE_UNUSUAL_SPACE = /^[ -]*(?:[\w./-]+:)?(?=[\u00a0\u2000-\u200a\u202f\u3000])/

/** The parser may stop at the content before such a line. */
const WRONG_SPACING: readonly (readonly [line: RegExp, mistake: YamlMistake])[] = [
  [/^ *(?:- *)?\t/, 'tab'],
  [BEFORE_UNUSUAL_SPACE, 'unusual-space'],
]

type ParserError = Omit<YamlProblem, 'fullMessage'>

type Explanation = Position & { readonly mistake: YamlMistake }

/** Each try parses the document again. */
const MAX_REPAIRS_TRIED = 8

/** How many lines before an error its mistake may be. */
const REACH = { anyMistake: 3, unclosed: 200 }

/** The nearest mistake at or before an error after whose repair the document parses. */
function provenMistake(lines: readonly string[], error: Position): Explanation | undefined {
  const suspects = [...lines.entries()].slice(Math.max(0, error.line - REACH.unclosed), error.line).reverse()
  const repair = suspects
    .flatMap(([index, line], distance) =>
      (distance <= REACH.anyMistake ? PUNCTUATION : UNCLOSED)
        .map((mistake) => ({ index, mistake, repaired: repairPunctuation(line, mistake) }))
        .filter(({ repaired }) => repaired !== line),
    )
    .slice(0, MAX_REPAIRS_TRIED)
    .find(({ index, repaired }) => parseYaml(lines.with(index, repaired).join('\n')).ok)
  if (!repair) return undefined
  const { index, mistake } = repair
  const column = index + 1 === error.line ? error.column : lines[index]!.search(/\S/) + 1
  return { line: index + 1, column, mistake }
}

/** The likely mistake in a document that cannot be parsed, and where it is. */
export function explainYaml(text: string, problem: ParserError): Explanation {
  const lines = text.split(/\r\n?|\n/)
  // An indented fence may be part of a block scalar.
  const fence = lines.findIndex((line) => line.startsWith('```'))
  if (fence >= 0) return { line: fence + 1, column: 1, mistake: 'code-fence' }
  const position = { line: Math.max(problem.line, 1), column: problem.column ?? 1 }
  const failing = lines[position.line - 1] ?? ''
  const next = lines.findIndex((line, index) => index >= position.line && /^\s*[^\s#]/.test(line))
  for (const [pattern, mistake] of WRONG_SPACING) {
    if (pattern.test(failing)) return { ...position, mistake }
    if (pattern.test(lines[next] ?? '')) return { line: next + 1, column: 1, mistake }
  }
  if (/^[^"']*\{\{|\{\{[^}]*["'][^}]*\}\}/.test(failing)) return { ...position, mistake: 'template' }
  const mistake = mistakeOfMessage(problem.message)
  return (!CERTAIN_MISTAKES.includes(mistake) && provenMistake(lines, position)) || { ...position, mistake }
}

/** `line 3: found character that cannot start any token. Indent with spaces, not tabs.` */
export function yamlErrorText(text: string, problem: ParserError): string {
  const { line, mistake } = explainYaml(text, problem)
  return `line ${line}: ${problem.message}. ${YAML_FIXES[mistake]}`
}
