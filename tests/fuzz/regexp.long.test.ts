import fc from 'fast-check'
import { expect } from 'vitest'
import { compileRegex, matchesOf, type Regex, type Syntax } from '../../engine/lang/regexp/regex.ts'
import { matchesPattern, replacePattern, withoutPrefix, withoutSuffix } from '../../engine/shell/pattern.ts'
import { isLimitError } from '../../engine/std/budget.ts'
import { fuzz, mutations } from './fuzz.ts'
import '../../engine/parts/extras.ts'

const SYNTAXES: Syntax[] = ['basic', 'extended', 'egrep', 'sed-basic', 'sed-extended', 'awk', 'perl', 'oniguruma']

const SAMPLES = [
  '^(a|b+)*c{1,3}$',
  '\\(a*\\)\\1\\{2\\}',
  '[^[:alpha:]\\]a-c-]\\b',
  '(?<n>a)(?!b)\\k<n>(?i:\\p{L}++)\\K\\x41',
]
const TOKENS = [
  ...'()[]{}|*+?^$.\\-,',
  '(?',
  '(?<=',
  '\\(',
  '\\)',
  '\\{',
  '\\1',
  '[:',
  '{0}',
  '{1001}',
  '\\Q',
  '\\p{',
  '\\x{',
  '\\W',
  '\ud800',
]

const texts = fc.string({ unit: fc.constantFrom(...'aabc \n😀'), maxLength: 10 })

fuzz(
  'any pattern compiles or is refused',
  fc.tuple(mutations(SAMPLES, TOKENS), fc.constantFrom(...SYNTAXES), texts, fc.boolean()),
  ([source, syntax, text, ignoreCase]) => {
    const regex = compileRegex(source, syntax, { ignoreCase })
    if ('problem' in regex) return expect(regex.problem).toMatch(/\w/)
    try {
      const matches = [...matchesOf(regex, text)]
      expect(regex.test(text)).toBe(matches.length > 0)
      for (const match of matches) expect(text.slice(match.start, match.end)).toBe(match.text)
    } catch (thrown) {
      if (!isLimitError(thrown)) throw thrown
    }
  },
)

/** Valid in every syntax but the basic ones. Only atoms that consume text are repeated, because libraries differ on empty iterations. */
const { choice: patterns } = fc.letrec<{ atom: string; branch: string; choice: string }>((tie) => ({
  atom: fc.oneof(
    { maxDepth: 2, withCrossShrink: true },
    fc.constantFrom('a', 'b', '.', '[ab]', '[^a]', '😀'),
    tie('choice').map((inner) => `(${inner})`),
  ),
  branch: fc
    .tuple(
      tie('atom'),
      fc.constantFrom('', '+', '{2}', '{1,2}'),
      fc.option(tie('atom'), { freq: 2 }),
      fc.constantFrom('', '*', '?'),
    )
    .map(([first, count, second, optional]) => first + count + (second ? second + optional : '')),
  choice: fc.array(tie('branch'), { minLength: 1, maxLength: 2 }).map((branches) => branches.join('|')),
}))

const matchesIn = (source: string, text: string, longest: boolean) => [
  ...matchesOf(compileRegex(source, 'perl', { longest }) as Regex, text),
]

fuzz(
  'RE2 and the backtracking matcher find the same matches and groups',
  fc.tuple(patterns, texts, fc.boolean()),
  ([source, text, longest]) => {
    expect(matchesIn(`(?=)(?:${source})`, text, longest)).toEqual(matchesIn(source, text, longest))
  },
)

fuzz('Perl patterns find what JavaScript finds', fc.tuple(patterns, texts), ([source, text]) => {
  expect(matchesIn(source, text, false).map((match) => match.text)).toEqual(text.match(new RegExp(source, 'gu')) ?? [])
})

const globs = fc.string({ unit: fc.constantFrom('a', 'b', '*', '?', '[ab]', '😀'), minLength: 1, maxLength: 6 })

fuzz('globs agree with their definition', fc.tuple(globs, texts, fc.boolean()), ([glob, text, longest]) => {
  const source = glob.replaceAll('*', '.*').replaceAll('?', '.')
  const isMatch = (part: string): boolean => new RegExp(`^${source}$`, 'su').test(part)
  const chars = [...text]
  const cuts = [...chars, ''].map((_, at) => [chars.slice(0, at).join(''), chars.slice(at).join('')] as const)
  const prefixes = cuts.filter(([prefix]) => isMatch(prefix))
  const suffixes = cuts.filter(([, suffix]) => isMatch(suffix))
  expect(matchesPattern(text, glob)).toBe(isMatch(text))
  expect(withoutPrefix(text, glob, longest)).toBe(prefixes.at(longest ? -1 : 0)?.[1] ?? text)
  expect(withoutSuffix(text, glob, longest)).toBe(suffixes.at(longest ? 0 : -1)?.[0] ?? text)
  expect(replacePattern(text, glob, '-', false)).toBe(text.replace(new RegExp(source, 'su'), '-'))
})
