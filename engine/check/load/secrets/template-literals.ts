/**
 * Finds and masks the values that are written in the actions of a Go template (`{{ }}`), such as a default password, so that an error
 * which quotes the template does not reveal them.
 */
import { MASK } from '../../model/objects/secrets.ts'
import { isConstant } from './copies.ts'

/** A literal in an action. The template may be invalid, so quotes may be left open, be of the wrong kind, or be missing. */
const LITERAL = new RegExp(
  [
    // A string in any kind of quotes.
    /"(?:[^"\\\n]|\\.)*"?|`[^`]*`?|'[^'\n]*'?/,
    // A word that starts with four digits: `1234abc`.
    /(?<![\w.$])\d{4}[^\s)|}]*/,
    // An unquoted argument of `default`: `default hunter2`.
    /(?<=\bdefault\s{1,9})(?!(?:list|dict|nil)\b)[^\s.$("`'][^\s)|}]*/,
    // An unquoted word that is no keyword, and is assigned or starts a pipeline: `{{ hunter2 | b64enc }}`.
    /(?<=(?:=|\{\{-?)\s{0,9})(?!(?:end|else|break|continue|list|dict|nil|now|uuidv4)\b)\w[^\s)|}]*(?=\s*(?:\||-?\}\}))/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

/** What precedes the name of a template or of a key, or the text of an error. */
const BEFORE_NAME =
  /\b(?:include|template|define|block|required|fail|dict|Has|Get|Glob|BasePath)\s+$|\b(?:index|hasKey|get)\s+[\w.$]+\s+$/

/** How many characters before a literal are searched for `BEFORE_NAME`. The limit keeps a long line fast. */
const MAX_CONTEXT_LENGTH = 200

const unquoted = (literal: string): string => literal.replace(/^["`']|["`']$/g, '')

/** Whether the literal at `offset` may be a secret value, as opposed to a format, a constant, or the name of a template or key. */
function isValue(literal: string, actions: string, offset: number): boolean {
  const text = unquoted(literal)
  // A format such as "%s-%s" has nothing but verbs and punctuation.
  if (!/[\p{L}\d]/u.test(text.replace(/%[\d.]*[a-z]|\\[nt]/g, '')) || isConstant(text)) return false
  // An open quote takes in the rest of the line, and with it the arguments that follow the name.
  const isName = BEFORE_NAME.test(actions.slice(Math.max(0, offset - MAX_CONTEXT_LENGTH), offset))
  return !isName || /\s$|\}\}/.test(text)
}

export const withoutLiterals = (actions: string): string =>
  actions.replace(LITERAL, (literal, offset) =>
    isValue(literal, actions, offset) ? literal.replace(/[^\n]+/g, MASK) : literal,
  )

export const literalsIn = (actions: string): readonly string[] =>
  [...actions.matchAll(LITERAL)]
    .filter(({ 0: literal, index }) => isValue(literal, actions, index))
    .map(([literal]) => unquoted(literal))

/** What an action starts with: a built-in object, a variable or a function that is given one, or a keyword that stands alone. */
const START_OF_CODE =
  /^(?:\$?\.(?:Values|Release|Chart|Capabilities|Files|Template)\b|(?:include|template|tpl|toYaml|toJson|if|else if|range|with|default|required|printf|quote)\s(?:.*[\s(])?[.$]|(?:end|else)$)/

/**
 * Whether the text is an action whose braces are split or missing, as a formatter writes `{ { .Values.a } }`. It is code and no value, so
 * it can be shown without its literals.
 */
export function isBrokenAction(text: string): boolean {
  const [, code] = /^(?:["']?\{[{\s-]*)?([^{}\n]*)(?:\}[}\s]*["']?)?$/.exec(text) ?? []
  const hasOnlyPipelines = code !== undefined && /^[\w\s.$|()-]*$/.test(code.replace(/"(?:[^"\\]|\\.)*"/g, ''))
  return hasOnlyPipelines && START_OF_CODE.test(code.trim().replace(/^- | -$/g, ''))
}
