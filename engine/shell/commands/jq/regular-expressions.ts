/** The native part of jq's regular expression builtins. */
import { compileRegex, type Match, matchesOf, type Regex, type Span } from '../../../lang/regexp/regex.ts'
import { spend } from '../../../std/budget.ts'
import { codePointCount, hasSurrogates, type Json, jqError, notModelled, objectOf } from './json.ts'
import { spendOnObject, spendOnText } from './limits.ts'
import type { NativeFunction, NativeFunctions, Runtime } from './native.ts'
import { describeValue } from './stringify.ts'

interface Search {
  readonly text: string
  readonly regex: Regex
  readonly flags: string
}

/** The cost of compiling one character of a pattern, in steps. */
const COMPILE_COST = 100

function prepare(
  text: Json,
  [pattern = null, modifiers = null]: readonly Json[],
  { budget, compiledPatterns }: Runtime,
): Search {
  const flags = modifiers ?? ''
  if (typeof text !== 'string') throw jqError(`${describeValue(text)} cannot be matched, as it is not a string`)
  if (typeof pattern !== 'string') throw jqError(`${describeValue(pattern)} is not a string`)
  if (typeof flags !== 'string') throw jqError(`${describeValue(flags)} is not a string`)
  if (/[^gixslnp]/.test(flags)) throw jqError(`${flags} is not a valid modifier string`)
  spend(budget, 10 + text.length + ((pattern.length + flags.length) >> 2))
  if (!compiledPatterns.has(pattern)) spend(budget, (pattern.length + 10) * COMPILE_COST)
  compiledPatterns.add(pattern)
  // The flag `s` asks for anchors that match only at the ends of the text, which is already the default.
  const regex = compileRegex(pattern, 'oniguruma', {
    ignoreCase: flags.includes('i'),
    freeSpacing: flags.includes('x'),
    dotAll: flags.includes('p'),
    longest: flags.includes('l'),
  })
  if (!('problem' in regex)) return { text, regex, flags }
  if (regex.isNotModelled) throw notModelled(`the pattern ${JSON.stringify(pattern)} (${regex.problem})`)
  throw jqError(`Regex failure: ${regex.problem}`)
}

/** With the flag `l`, each search returns the longest match in the whole rest of the text, not the leftmost one. */
function longestMatches(matches: readonly Match[]): readonly Match[] {
  const kept: Match[] = []
  for (const match of matches) {
    while (kept.length > 0 && kept.at(-1)!.text.length < match.text.length) kept.pop()
    kept.push(match)
  }
  return kept
}

function findMatches({ text, regex, flags }: Search, { budget, regexBudget }: Runtime): readonly Match[] {
  const found: Match[] = []
  for (const match of matchesOf(regex, text, 'keep', regexBudget)) {
    spend(budget, 10 + match.groups.length)
    if (match.text === '' && flags.includes('n')) continue
    found.push(match)
    if (!/[gl]/.test(flags)) break
  }
  return flags.includes('l') ? longestMatches(found).slice(0, flags.includes('g') ? undefined : 1) : found
}

/** jq counts offsets in code points. It reports every group of an empty match as empty. */
const match: NativeFunction = (input, args, runtime) => {
  const search = prepare(input, args, runtime)
  const isWide = hasSurrogates(search.text)
  const fieldsOf = (span: Span | undefined, isCapture: boolean): Readonly<Record<string, Json>> => {
    spendOnObject(runtime.budget, 4)
    if (!span) return { offset: -1, string: null, length: 0 }
    spendOnText(runtime.budget, isWide ? span.end : span.text.length)
    const offset = isWide ? codePointCount(search.text.slice(0, span.start)) : span.start
    if (isCapture && span.text === '') return { offset, string: '', length: 0 }
    return { offset, length: codePointCount(span.text), string: span.text }
  }
  return findMatches(search, runtime).map((found) => {
    const captures = search.regex.groupNames.map((name, at) =>
      objectOf({ ...fieldsOf(found.text === '' ? found : found.groups[at], true), name: name ?? null }),
    )
    return objectOf({ ...fieldsOf(found, false), captures })
  })
}

/** The text around the matches: one piece more than there are matches. */
const gaps: NativeFunction = (input, args, runtime) => {
  const search = prepare(input, args, runtime)
  const matches = findMatches(search, runtime)
  return [...matches, undefined].map((next, at) => search.text.slice(matches[at - 1]?.end ?? 0, next?.start))
}

const test: NativeFunction = (input, args, runtime) => {
  const search = prepare(input, args, runtime)
  return search.flags.includes('n')
    ? findMatches(search, runtime).length > 0
    : search.regex.test(search.text, runtime.regexBudget)
}

export const REGEX_FUNCTIONS: NativeFunctions = { 'test/2': test, '_matches/2': match, '_gaps/2': gaps }
