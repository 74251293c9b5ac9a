/**
 * Finds the English texts of the engine and of the lessons' transcripts that lessons/site/session/chinese/ does not translate, and the
 * patterns there that translate a text which the engine no longer has.
 */
import { globSync, readFileSync } from 'node:fs'
import { parseAst } from 'vite'
import { expect, test } from 'vitest'
import { translateNotice } from '../../lessons/site/session/chinese/notices.ts'
import { inChinese } from '../../lessons/site/session/chinese/output.ts'
import { isOwnProgram, programsIn } from '../../lessons/site/session/chinese/own-commands.ts'
import { speller, stringsIn } from './source-texts.ts'

const read = (path: string): string => readFileSync(path, 'utf8')

interface SyntaxNode {
  readonly type?: string
  readonly value?: unknown
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[]
  readonly operator?: string
  readonly left?: SyntaxNode
  readonly right?: SyntaxNode
  readonly callee?: { readonly name?: string }
  readonly key?: { readonly name?: string; readonly value?: string }
  readonly id?: { readonly name?: string }
}

/** Every value in a template becomes `7`. */
function textOf({ value, quasis, operator, left, right }: SyntaxNode): string | undefined {
  const operands = operator === '+' && left && right ? [left, right].map(textOf) : [undefined]
  if (!operands.includes(undefined)) return operands.join('')
  return typeof value === 'string' ? value : quasis?.map((quasi) => quasi.value.cooked).join('7')
}

interface SourceLine {
  readonly line: string
  /** The nearest function that is called with it, or the property or constant that holds it. */
  readonly owner: string
}

function linesBelow(node: SyntaxNode, owner = ''): readonly SourceLine[] {
  const text = textOf(node)
  if (text !== undefined) return text.split('\n').map((line) => ({ line, owner }))
  const name = (node.callee ?? node.key ?? node.id)?.name ?? owner
  if (name === 'bilingual') return []
  return Object.values(node).flatMap((child) => (child && typeof child === 'object' ? linesBelow(child, name) : []))
}

const linesOf = (source: string): readonly SourceLine[] => linesBelow(parseAst(source, { lang: 'ts' }))

/** The layers above `cluster` print nothing in a terminal, except through `kubefold` and `why`. */
const SOURCES = globSync('engine/!(check|conditions|diagnosis|grading|library|properties|search)/**/*.ts')
  .filter((path) => !/\.(test|generated)\.ts$/.test(path))
  .map(read)

const QUOTED = /"[^"]*"|`[^`]*`/g
const ENGLISH_WORD = /(?<!\S)(?:a|an|and|are|as|at|by|for|has|in|is|it|no|not|of|on|only|or|the|this|to|with)(?!\S)/i

const hasEnglish = (text: string): boolean => ENGLISH_WORD.test(text.replace(QUOTED, ''))

const hasPhrase = (text: string): boolean => /(?<![!-~])[a-z]{2,} [a-z]{2,}(?![\w./-])/.test(text.replace(QUOTED, ''))

const untranslatedNotices = (lines: readonly string[]): readonly string[] =>
  lines.map(translateNotice).filter((text) => hasEnglish(text) || hasPhrase(text))

test('every notice has a Chinese text', () => {
  const notice = /kubefold (?:does|models|supports)|not modelled/
  const lines = SOURCES.filter((source) => source.includes('/notice.ts') || notice.test(source))
    .flatMap(linesOf)
    .flatMap(({ line, owner }) => {
      if (notice.test(line)) return line
      // These continue a notice that a constant begins.
      if (/^raise(Refusal|Ignored|StandIn)$/.test(owner))
        return line
          .replace(/^7(?=: a )/, 'kubefold does not model what is in this image')
          .replace(/^7(?=, | in )/, 'kubefold does not model 7')
      return /^(notModelled|failNotModelled|ignoredText)$/.test(owner) ? `kubefold does not model ${line}` : []
    })
  expect(lines.length).toBeGreaterThan(300)
  expect(untranslatedNotices(lines)).toEqual([])
})

test('every limit, and the effect of every setting that is not modelled, has a Chinese text', () => {
  const limits = SOURCES.flatMap((source) => [...source.matchAll(/what: '(.*)',\s+max: /g)])
  const effects = linesOf(read('engine/kinds/unmodelled-settings.ts')).filter(({ line }) => line.includes(' '))
  expect(Math.min(limits.length, effects.length)).toBeGreaterThan(15)
  expect(untranslatedNotices(limits.map(([, what]) => `kubefold's limit of 7 ${what} was exceeded`))).toEqual([])
  expect(untranslatedNotices(effects.map(({ line }) => `kubefold does not model spec.x: ${line}`))).toEqual([])
})

test.each([
  ['trace', 'trace-command'],
  ['traffic', 'traffic-command'],
  ['explain-scheduling', 'explain-scheduling-command'],
  ['cloud', 'cloud-command'],
  ['poweroff', 'teaching-commands'],
])('every message of %s has a Chinese text', (command, file) => {
  const messages = linesOf(read(`engine/cluster/terminal/${file}.ts`))
    .filter(({ owner }) => ['USAGE', 'out', 'err'].includes(owner))
    .map(({ line }) => inChinese({ command, text: line }).text)
  expect(messages.length).toBeGreaterThan(5)
  expect(messages.filter(hasEnglish)).toEqual([])
})

const inChineseCheck = (text: string): string => inChinese({ command: 'kubefold check', text }).text

test('every remedy, its reason and its caveats have a Chinese text', () => {
  const lines = globSync('engine/check/{fixes/remedies/*,report/results/fix-wording}.ts')
    .filter((path) => !/(\.test|fixtures)\.ts$/.test(path))
    .flatMap((path) => linesOf(read(path)).map((line) => ({ ...line, isRemedy: path.includes('remedies') })))
  // An optional ending of a summary has a pattern of its own.
  const summaries = lines
    .filter(({ owner, line }) => owner === 'summary' && line.includes(' '))
    .map(
      ({ line }) =>
        `Deployment web: ${line.replace(/(?<=[s"])7$/, '').replace(/ different .*/, '$& for its replicas')}`,
    )
  const sentences = lines
    .filter(({ owner, line, isRemedy }) => (isRemedy ? /caveat/i.test(owner) : /^[\w. ]+: [a-z].*[a-z]\.$/.test(line)))
    .map(({ line }) => line)
    .filter((line) => line.includes(' '))
  expect(Math.min(summaries.length, sentences.length)).toBeGreaterThan(8)
  expect([...summaries, ...sentences].map(inChineseCheck).filter(hasEnglish)).toEqual([])
})

test("what the lessons show of kubefold's own commands has a Chinese text", () => {
  const lines = globSync('lessons/*/*/zh-cn.mdx').flatMap((path) => {
    const essay = read(path)
    // A Check's reasons are the words of its author.
    const reasons = [...essay.matchAll(/because: (.*)/g)].map(([, reason]) => reason!)
    return [...essay.matchAll(/^\$ ([^|\n]*).*((?:\n(?!\$ |\+\d|```).*)*)/gm)]
      .filter(([, command]) => programsIn(command!).length > 0 && programsIn(command!).every(isOwnProgram))
      .flatMap(([, command = '', text = '']) => inChinese({ command, text }).text.split('\n'))
      .map((line) => reasons.reduce((rest, reason) => rest.replace(reason, ''), line))
  })
  expect(lines.length).toBeGreaterThan(150)
  expect(lines.filter(hasEnglish)).toEqual([])
})

const keysBelow = (node: SyntaxNode): readonly string[] =>
  node.type === 'Property'
    ? [node.key!.name ?? node.key!.value!]
    : Object.values(node).flatMap((child) => (child && typeof child === 'object' ? keysBelow(child) : []))

/** A sentence matches a whole line, so it stands between line breaks. */
function patternsIn(path: string): readonly string[] {
  return [...read(path).matchAll(/const (\w+): Patterns = \{$[\s\S]*?^\}/gm)].flatMap(([table, name]) =>
    keysBelow(parseAst(table, { lang: 'ts' })).map((pattern) => (name === 'SENTENCES' ? `\n${pattern}\n` : pattern)),
  )
}

/** A value, a plural ending, or the punctuation at which one file often continues the text of another. */
const GAP = / *(?:\{[n*,.;]?\}|\(s\)|[:.] |[()]) */

/** A report may change the case of a text's first letter, or print it without the marks of code. */
const withVariants = (text: string): readonly string[] =>
  text.includes(' ')
    ? [
        text,
        text.replaceAll('`', ''),
        text.charAt(0).toUpperCase() + text.slice(1),
        text.charAt(0).toLowerCase() + text.slice(1),
      ]
    : [text]

/** Words that a pattern spells out, but that the engine inserts as values from another file or from the keys of an object. */
const INSERTED =
  / is being |\bit (?=has no )|(?<=spread over )nodes|the program can deadlock|broken → held|Harmed|Survived/g

function unmatchedPatterns(patterns: readonly string[], files: readonly (readonly string[])[]): readonly string[] {
  const canSpell = speller(files)
  return patterns.filter((pattern) =>
    pattern
      .replace(INSERTED, '{}')
      .split(GAP)
      .some((text) => /[a-z]/i.test(text) && !canSpell(text)),
  )
}

test('the engine still prints the fixed text of every pattern', () => {
  const patterns = globSync('lessons/site/session/chinese/*.ts').flatMap(patternsIn)
  const files = globSync('{engine,lessons/site/session/worker}/**/*.ts')
    .filter((path) => !/(\.test|\.generated|fixtures)\.ts$/.test(path))
    .map((path) => stringsIn(read(path)).flatMap(withVariants))
  expect(patterns.length).toBeGreaterThan(900)
  expect(unmatchedPatterns(patterns, files)).toEqual([])
})

// biome-ignore-start lint/suspicious/noTemplateCurlyInString: these strings are source code
test.each([
  [true, 'print(`No case ${isDone ? "within this bound" : "that was tried"} fails: ${list}.`)'],
  [true, "const QUOTE = /['`]/; print('No case within this bound fails: ' + list)"],
  [false, 'print(`No case within the bound fails: ${list}.`)'],
  [false, 'print(`Good news: No case within this bound fails: ${list}.`)'],
  [false, "// 'No case within this bound fails: '"],
])('whether a pattern is still printed is %s for %s', (isPrinted, source) => {
  const unmatched = unmatchedPatterns(['\nNo case within this bound fails: {}.\n'], [stringsIn(source)])
  expect(unmatched.length === 0).toBe(isPrinted)
})
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: these strings are source code
