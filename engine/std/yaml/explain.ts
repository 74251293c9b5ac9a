/**
 * Guesses the mistake behind an error of go-yaml, whose errors describe the state of the parser and not what is wrong in the file.
 *
 * Parses text from: the YAML parser.
 */
import type { Position, YamlProblem } from './problem.ts'

export const YAML_FIXES = {
  template: 'Render the template first, or quote the value if "{{" is part of it.',
  'template-in-crds':
    'Helm never renders the files in crds/. Remove the template action, or move the file to templates/.',
  tab: 'Indent with spaces, not tabs.',
  'unquoted-symbol': 'Put the value in quotes.',
  'misplaced-colon': 'Check the indentation of this line and the one before it. Quote a value that contains ": ".',
  'misplaced-list': 'Start the list on a new line, or quote the value.',
  misaligned: 'Align this line with the other keys or list items of its parent, and check its quotes.',
  'missing-colon': 'Write "key: value" with a space after the colon, or indent the line if it continues a value.',
  'unclosed-bracket': 'Add the missing comma or closing bracket. Quote items that contain any of , ? [ ] { }.',
  'unclosed-string': 'Close the quoted string that starts here.',
  'invalid-escape': 'Use single quotes, or write each backslash twice.',
  'unknown-anchor': 'Define the anchor earlier in the same document, or quote the value if "*" is part of it.',
  'invalid-anchor': 'Quote a value that starts with "*" or "&".',
  'control-character': 'Remove the character, or write it as an escape in double quotes.',
  'unsupported-scalar': 'Put it in quotes.',
  'text-after-separator': 'Put "---" on a line of its own.',
  'nested-aliases': 'Write the values out instead of nesting aliases.',
  'code-fence': 'Remove the Markdown code fence (```), and any text outside it.',
  'unusual-space': 'Replace the no-break spaces, and any other Unicode spaces, with ordinary spaces.',
  'repeated-key': 'Write each key once, and join what it holds, as in "confirm: [web, db]".',
  unknown: 'Correct the syntax at or before this line.',
}

/** The likely mistake behind an error of the YAML parser. */
export type YamlMistake = keyof typeof YAML_FIXES

const MISTAKES: readonly (readonly [parserError: RegExp, mistake: YamlMistake])[] = [
  [/tab character/, 'tab'],
  [/cannot start any token/, 'unquoted-symbol'],
  [/^mapping values/, 'misplaced-colon'],
  [/^block sequence entries/, 'misplaced-list'],
  [/expected key|'-' indicator/, 'misaligned'],
  [/expected ':'/, 'missing-colon'],
  [/expected ',' or/, 'unclosed-bracket'],
  [/end of stream|document indicator/, 'unclosed-string'],
  [/escape|hexdecimal/, 'invalid-escape'],
  [/^unknown anchor/, 'unknown-anchor'],
  [/alphabetic or numeric/, 'invalid-anchor'],
  [/^control characters/, 'control-character'],
  [/^unsupported map key|unsupported value/, 'unsupported-scalar'],
  [/document separator/, 'text-after-separator'],
  [/excessive aliasing|contains itself/, 'nested-aliases'],
  [/already set in map/, 'repeated-key'],
]

/** The start of a line up to a Unicode space in its indentation, after a dash, or after a key. */
export const BEFORE_UNUSUAL_SPACE = /^[ -]*(?:[\w./-]+:)?(?=[\u00a0\u2000-\u200a\u202f\u3000])/

/** The parser may stop at the content before such a line. */
const WRONG_SPACING: readonly (readonly [line: RegExp, mistake: YamlMistake])[] = [
  [/^ *(?:- *)?\t/, 'tab'],
  [BEFORE_UNUSUAL_SPACE, 'unusual-space'],
]

type ParserError = Omit<YamlProblem, 'fullMessage'>

/** The likely mistake in a document that cannot be parsed, and where it is. */
export function explainYaml(text: string, problem: ParserError): Position & { readonly mistake: YamlMistake } {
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
  return { ...position, mistake: MISTAKES.find(([pattern]) => pattern.test(problem.message))?.[1] ?? 'unknown' }
}

/** `line 3: found character that cannot start any token. Indent with spaces, not tabs.` */
export function yamlErrorText(text: string, problem: ParserError): string {
  const { line, mistake } = explainYaml(text, problem)
  return `line ${line}: ${problem.message}. ${YAML_FIXES[mistake]}`
}
