/**
 * jq's regular expression builtins: test, match and split.
 *
 * Upstream: jq 1.6, with Oniguruma
 * Left out: the flags `x`, `l`, `n`, `p` and `s`; Oniguruma features that JavaScript lacks.
 */
import { describeValue, isList, type Json, jqError } from './json.ts'

type NativeFunction = (input: Json, args: readonly Json[]) => Json

function compileRegExp(pattern: Json, flags: Json): RegExp {
  const letters = flags === null ? '' : (flags as string)
  const invalidFlag = /[^gixslnp]/.exec(letters)
  if (invalidFlag) throw jqError(`${letters} is not a valid modifier string`)
  const inline = /^\(\?i\)/.exec(pattern as string)
  const ignoresCase = letters.includes('i') || inline !== null
  try {
    return new RegExp((pattern as string).slice(inline?.[0].length ?? 0), `dgu${ignoresCase ? 'i' : ''}`)
  } catch {
    throw jqError(`Regex failure: ${String(pattern)} is invalid or not supported by kubefold`)
  }
}

interface MatchRequest {
  readonly text: string
  readonly expression: RegExp
  readonly all: boolean
}

/** The pattern and flags may also be passed as one array. */
function parseMatchArgs(input: Json, [patternArg = null, flagsArg = null]: readonly Json[]): MatchRequest {
  const [pattern = null, flags = null] = isList(patternArg) ? patternArg : [patternArg, flagsArg]
  if (typeof input !== 'string') throw jqError(`${describeValue(input)} cannot be matched, as it is not a string`)
  if (typeof pattern !== 'string') throw jqError(`${describeValue(pattern)} cannot be matched, as it is not a string`)
  if (flags !== null && typeof flags !== 'string') throw jqError(`${describeValue(flags)} is not a string`)
  return { text: input, expression: compileRegExp(pattern, flags), all: flags?.includes('g') ?? false }
}

function findMatches({ text, expression, all }: MatchRequest): readonly RegExpExecArray[] {
  const matches = [...text.matchAll(expression)]
  return all ? matches : matches.slice(0, 1)
}

const captureOf = (match: RegExpExecArray, at: number, names: ReadonlyMap<number, string>): Json => {
  const string = match[at] ?? null
  const offset = match.indices?.[at]?.[0] ?? -1
  return { offset, length: string?.length ?? 0, string, name: names.get(at) ?? null }
}

/** Maps capture group numbers to their names. */
function groupNames(source: string): ReadonlyMap<number, string> {
  const names = new Map<number, string>()
  let group = 0
  for (const [, bracket, name] of source.matchAll(/\\.|\[(?:\\.|[^\]])*\]|(\((?!\?)|\(\?<(?![=!])(\w+)>)/g))
    if (bracket !== undefined) {
      group++
      if (name !== undefined) names.set(group, name)
    }
  return names
}

function matchOf(match: RegExpExecArray, names: ReadonlyMap<number, string>): Json {
  const captures = match.slice(1).map((_text, at) => captureOf(match, at + 1, names))
  return { offset: match.index, length: match[0].length, string: match[0], captures }
}

const test: NativeFunction = (input, args) => findMatches(parseMatchArgs(input, args)).length > 0

export const regularExpressionFunctions: Readonly<Record<string, NativeFunction>> = {
  'test/1': test,
  'test/2': test,
  '_match/2': (input, args) => {
    const request = parseMatchArgs(input, args)
    const names = groupNames(request.expression.source)
    return findMatches(request).map((match) => matchOf(match, names))
  },
  'split/2': (input, args) => {
    const { text, expression } = parseMatchArgs(input, args)
    return text.split(new RegExp(expression.source, expression.flags.replace('d', '')))
  },
}
