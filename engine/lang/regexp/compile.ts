/** Compiles a pattern to a matcher. */
import { RE2JS, RE2JSSyntaxException } from 're2js'
import type { Regex, RegexOptions, RegexProblem, Span, Syntax } from './regex.ts'

export function compilePattern(source: string, syntax: Syntax, options: RegexOptions): Regex | RegexProblem {
  const isPosix = syntax !== 'perl' && syntax !== 'oniguruma'
  const flags =
    (options.ignoreCase ? RE2JS.CASE_INSENSITIVE : 0) |
    (options.multiline ? RE2JS.MULTILINE : 0) |
    ((options.dotAll ?? isPosix) ? RE2JS.DOTALL : 0) |
    ((options.longest ?? isPosix) ? RE2JS.LONGEST_MATCH : 0)
  try {
    return matcherOf(RE2JS.compile(source, flags))
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    return { problem: error.getDescription() }
  }
}

function matcherOf(pattern: RE2JS): Regex {
  const names = Object.entries(pattern.namedGroups())
  const groupNames = Array.from({ length: pattern.groupCount() }, (_, at) => names.find(([, n]) => n === at + 1)?.[0])
  return {
    groupNames,
    test: (text) => pattern.test(text),
    exec: (text, from = 0) => {
      const matcher = pattern.matcher(text)
      if (!matcher.find(from)) return undefined
      const span = (group: number): Span => ({
        start: matcher.start(group),
        end: matcher.end(group),
        text: matcher.group(group) ?? '',
      })
      return { ...span(0), groups: groupNames.map((_, at) => (matcher.start(at + 1) < 0 ? undefined : span(at + 1))) }
    },
  }
}
