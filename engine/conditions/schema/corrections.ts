/** Finds the working spelling of a CEL expression that does not compile. It tries likely edits, and suggests only a result that compiles. */
import type { Node } from '../../lang/cel/parser.ts'
import type { ConditionMistake } from '../problems/invalid-condition.ts'

/** With `only`, it replaces just the matches that are this text. */
type Edit = readonly [pattern: RegExp, replacement: string, only?: string]

/** The habits of JavaScript, Python, SQL and word processors, and functions that CEL has under another name. */
const EDITS: readonly Edit[] = [
  [/[‘’“”]/g, "'"],
  [/\s(?:and|&)\s/gi, ' && '],
  [/\s(?:or|\|)\s/gi, ' || '],
  [/([\w.]+|'\d+') not in (\[[^\]]*\]|[\w.]+)/g, '!($1 in $2)'],
  [/\bnot\b ?/gi, '!'],
  [/\(\(?(\w+)\)? ?[=-]>/g, '($1,'],
  [/(?<![=!<>])(?:=|===)(?![=<>])/g, '=='],
  [/!==|<>/g, '!='],
  [/=([<>])/g, '$1='],
  [/\bTrue\b/g, 'true'],
  [/\bFalse\b/g, 'false'],
  [/\.(?:length|len|count|size)\b(?:\(\))?(?!\()/g, '.size()'],
  [/(?<!\.)\b(?:len|length|count)\(/g, 'size('],
  [/\.(?:any|some)\(/g, '.exists('],
  [/\.(?:every|forall)\(/gi, '.all('],
  [/\.(?:where|select)\(/g, '.filter('],
  [/\.(?:isEmpty|empty)\(\)/g, '.size() == 0'],
  [/\.includes\(/g, '.contains('],
  [/([\w.]+)\.(?:contains|has)\(('\d+')\)/g, '($2 in $1)'],
  [/\bhas\(([\w.]+)\[('\d+')\]\)/g, '($2 in $1)'],
  [/\.(labels|annotations)\.([\w.]+[/-][\w./-]+)/g, ".$1['$2']"],
  [/\.items\b/g, ''],
  [/(?<![\w.])(\w+)\.(?:ready|isReady)\b(?:\(\))?/g, 'ready($1)'],
  [/(\.ready|\brolledOut|\brunningPods)\b(?!\()/g, '$1()'],
  [/(?<![\w.])(\w+)\(\)/g, '$1'],
  [/\?\./g, '.?'],
  [/(\.\?[\w.?]+ [=!]= )('\d+'|\w+)/g, '$1optional.of($2)'],
  [/\b\d[\d.]*(?:m|[KMGT]i?)\b/g, "'$&'"],
  [/(\.(?:cpu|memory|storage) [=!<>]+ )([\d.]+)\b/g, "$1'$2'"],
  [/\bquantity\(([^()]+)\)(?!\.)/g, '$1'],
  [/\b\d+(?:ms|s|m)\b/g, "duration('$&')"],
  [/\b(labelled|answers|rolledOut|objects)\(([\w./:=-]+)\)/g, "$1('$2')"],
  [/\b(\w+s) \+ (\w+s)\b/g, 'dyn($1) + dyn($2)'],
]

/** Far from any number that an edit puts in quotes. */
const FIRST_MASK = 987_654_321_000

/** Leaves string literals alone. The pattern sees each of them as a number in quotes. */
function applyEdit(text: string, [pattern, replacement, only]: Edit): string {
  const strings: string[] = []
  const masked = text.replace(
    /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g,
    (literal) => `'${FIRST_MASK + strings.push(literal) - 1}'`,
  )
  const edited = only
    ? masked.replace(pattern, (match) => (match === only ? replacement : match))
    : masked.replace(pattern, replacement)
  return edited.replace(/'(\d+)'/g, (literal, mask: string) => strings[Number(mask) - FIRST_MASK] ?? literal)
}

const renaming = (name: string, replacement: string): Edit => [/\w+/g, replacement, name]

/** An unknown name may be misspelt, lack its quotes, or stand for the variable of its macro. */
function nameEdits(mistake: ConditionMistake): readonly Edit[] {
  if (mistake.type !== 'invalid-cel' || !('name' in mistake.advice)) return []
  const { advice } = mistake
  const { name, suggestion } = advice
  const edits = suggestion ? [renaming(name, suggestion)] : []
  if (advice.type === 'unknown-function') return edits
  const [innermost] = advice.variables
  const receiver = /(?<![\w.])\w+(?=\.)/g
  return [
    ...edits,
    [/[\w.]+/g, `'${name}'`, name],
    [receiver, `${innermost}`, name],
    [receiver, `${innermost}.${name}`, name],
  ]
}

const MAX_ATTEMPTS = 40
const MAX_LENGTH = 1000

/** If `text` does not compile, its mistake suggests the corrected expression, unless one other name is all that is needed. */
export function compileOrCorrect<Compiled extends { readonly node: Node }>(
  text: string,
  compile: (text: string) => Compiled | ConditionMistake,
): Compiled | ConditionMistake {
  const result = compile(text)
  return 'node' in result ? result : withCorrection(text, result, compile)
}

function withCorrection(
  text: string,
  mistake: ConditionMistake,
  compile: (text: string) => { readonly node: Node } | ConditionMistake,
): ConditionMistake {
  if (mistake.type !== 'invalid-cel' || text.length > MAX_LENGTH) return mistake
  const { advice, suggestion } = mistake
  if (suggestion && 'name' in advice && 'node' in compile(applyEdit(text, renaming(advice.name, suggestion))))
    return mistake
  // The loop also visits the entries that it adds, so the fewest edits win.
  const attempts = new Map<string, ConditionMistake>([[text, mistake]])
  for (const [attempt, remaining] of attempts)
    for (const edit of [...EDITS, ...nameEdits(remaining)]) {
      const edited = applyEdit(attempt, edit)
      if (attempts.has(edited) || attempts.size > MAX_ATTEMPTS) continue
      const next = compile(edited)
      if ('node' in next) return { ...mistake, suggestion: edited.trim().replace(/\s*\n\s*/g, ' ') }
      attempts.set(edited, next)
    }
  return mistake
}
