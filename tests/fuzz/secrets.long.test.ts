/** A value that reaches a Secret is in no report, whatever is broken or changed near it. docs/reports.md promises what this tests. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { UsageError } from '../../cli/arguments/command.ts'
import { configLoader } from '../../cli/check/config.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { outputsOf } from '../helpers/report-outputs.ts'
import { runParameters } from './fuzz.ts'
import { FAULTS, ROUTES, WRITES } from './secret-routes.ts'

/** No report has these for another reason. A report must not have even one word of a marker. */
const WORDS = ['zorvik', 'plenth', 'Quambo', 'пароль', '秘密の合言葉', 'größer', '839201']

const SEPARATORS = [
  ' ',
  '-',
  '\n',
  ',',
  ': ',
  ' #',
  '"',
  "'",
  '\\',
  '=',
  '&',
  '$',
  '*',
  '!',
  '@',
  '/',
  '%',
  '{',
  ']',
  ',a[',
  '{{',
  '}}',
]

const marker = fc
  .tuple(
    fc.constantFrom('', '', '', '*', '!', '&', '{', '['),
    fc.shuffledSubarray(WORDS, { minLength: 1, maxLength: 3 }),
    fc.constantFrom(...SEPARATORS),
  )
  .map(([start, words, separator]) => start + words.join(separator))

const block = (header) => (text, indent) => `${header}\n${text.replace(/^/gm, ' '.repeat(indent))}`

const STYLES = {
  double: (text) => JSON.stringify(text),
  escaped: (text) =>
    JSON.stringify(text).replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`),
  single: (text) => (text.includes('\n') ? JSON.stringify(text) : `'${text.replaceAll("'", "''")}'`),
  literal: block('|-'),
  plain: (text) => (/^[\p{L}][\p{L} -]*$/u.test(text) ? text : JSON.stringify(text)),
}

/** Each changes one line. */
const DAMAGE = {
  none: (line) => line,
  indented: (line) => ` ${line}`,
  outdented: (line) => line.replace(/^ /, ''),
  tab: (line) => `\t${line}`,
  unquoted: (line) => line.replace(/["']/g, ''),
  'quote left open': (line) => line.replace(/["']([^"']*)$/, '$1'),
  'no colon': (line) => line.replace(':', ''),
  repeated: (line) => `${line}\n${line}`,
  'commented out': (line) => `#${line}\n${line}`,
  'unknown field': (line) => `${line}\n${/^ */.exec(line)[0]}unknown: 1`,
  separator: (line) => `---\n${line}`,
  'misspelt key': (line) => line.replace(/(\w)(\w)(?=\w:)/, '$2$1'),
  'singular key': (line) => line.replace(/s:/, ':'),
  'misspelt kind': (line) => line.replace(/(kind: \w+)(\w)(\w)(?=\w\b)/, '$1$3$2'),
  'misspelt function': (line) => line.replace(/quote|default|b64enc/, 'qoute'),
  'action left open': (line) => line.replace(/ \}\}$/, ''),
  'missing file': (line) => line.replace(/\.(yaml|env)\b/, '.missing'),
  'no list': (line) => line.replace('- ', '  '),
}

const hasWord = (line) => WORDS.some((word) => line.includes(word))

function damaged(text, damage, distance) {
  const lines = text.split('\n')
  // The damage moves up to the nearest line that it changes.
  const start = Math.max(0, lines.findIndex(hasWord) + distance)
  const index = lines.findLastIndex((line, at) => at <= start && DAMAGE[damage](line) !== line)
  return lines.map((line, at) => (at === index ? DAMAGE[damage](line) : line)).join('\n')
}

const setups = fc.record({
  value: marker,
  oldValue: fc.option(marker, { freq: 2, nil: undefined }),
  style: fc.constantFrom(...Object.keys(STYLES)),
  isFlow: fc.boolean(),
  isOldDamaged: fc.boolean(),
  fault: fc.constantFrom(...FAULTS),
  write: fc.constantFrom(...WRITES),
  damage: fc.oneof(fc.constant('none'), { weight: 3, arbitrary: fc.constantFrom(...Object.keys(DAMAGE)) }),
  distance: fc.integer({ min: -3, max: 1 }),
})

/** The reports and the rendered objects, up to any usage error. */
async function printed(route, setup) {
  const scalar = STYLES[setup.style]
  const { files, options, damaged: path } = route({ ...setup, scalar })
  const contents = path ? { ...files, [path]: damaged(files[path], setup.damage, setup.distance) } : files
  const before = setup.oldValue && route({ ...setup, scalar, value: setup.oldValue, fault: 'none' }).files
  const old =
    before && path && setup.isOldDamaged
      ? { ...before, [path]: damaged(before[path], setup.damage, setup.distance) }
      : before
  const outputs = []
  try {
    const config = (await configLoader(contents['kubefold.yaml'] && 'kubefold.yaml'))(memoryFiles(contents))
    const { all, rendering } = await outputsOf(contents, old, { paths: ['.'], config, ...options })
    outputs.push(all)
    outputs.push(rendering())
  } catch (error) {
    if (error.constructor !== Error && !(error instanceof UsageError)) throw error
    outputs.push(error.message)
  }
  return outputs.join('\n')
}

const spellingsOf = (value) => [
  ...WORDS.flatMap((word) => [word, encodeURIComponent(word), STYLES.escaped(word).slice(1, -1)]),
  Buffer.from(value).toString('base64').replace(/=+$/, ''),
]

test.each(Object.keys(ROUTES))('a secret that takes the route "%s" is in no report', { timeout: 0 }, async (name) => {
  const property = fc.asyncProperty(setups, async (setup) => {
    const lines = (await printed(ROUTES[name], setup)).split('\n')
    const spellings = spellingsOf(setup.value)
    expect(lines.find((line) => spellings.some((spelling) => line.includes(spelling)))).toBeUndefined()
  })
  await fc.assert(property, runParameters(0.1))
})
