/**
 * `testdata/coreutils.jsonl` holds command lines with the output and exit code that bash gave with GNU coreutils 9.1, gawk 5.2,
 * diffutils, findutils, gzip and util-linux, in a directory with the files of `FIXTURES`.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runLine } from '../helpers/text-tools.ts'

const RECORDED = readFileSync(new URL('testdata/coreutils.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as [line: string, out: string, code: number])

for (const [line, out, code] of RECORDED) test(line, () => expect(runLine(line, true)).toMatchObject({ out, code }))

test.each([
  ["awk 'BEGIN { while (1); }'", 'steps of an awk program'],
  ["awk 'function f(n) { return f(n + 1) } BEGIN { f(1) }'", 'nested calls'],
  ['awk \'BEGIN { s = "a"; while (1) s = s s }\'', 'characters in one string'],
  ['awk \'BEGIN { s = sprintf("%999999s", ""); while (1) a[i++] = s }\'', 'characters in the arrays'],
  ["awk 'BEGIN { $1000000000 = 1 }'", 'fields in an awk record'],
  ['awk \'BEGIN { printf "%1000000000d", 1 }\'', 'characters in one string'],
  [`awk 'BEGIN { print ${'('.repeat(5000)} }'`, 'levels of nesting'],
  ['seq 1 100000000 | wc -l', 'numbers printed by seq'],
  ['yes | wc -c', 'characters that yes writes'],
  ['nl -w 999999999 f', 'characters in one string'],
  ["tr a '[b*999999999]' < f", 'characters in a set of tr'],
])('a runaway ends with the name of its limit (%#)', (line, limit) => {
  expect(runLine(line).err).toMatch(new RegExp(`kubefold's limit of \\d+ ${limit}`))
})

test.each([
  'sort -R f',
  'diff --side-by-side f g',
  'stat -c %i f',
  'awk \'{ print gensub(/a/, "b", 1) }\' f',
  'awk -v IGNORECASE=1 /a/ f',
])('a feature that is not modelled is reported: %s', (line) =>
  expect(runLine(line)).toMatchObject({ out: '', err: expect.stringMatching(/not model/) }),
)

test('awk sees the time that its commands take', () => {
  expect(runLine(`awk 'BEGIN { t = systime(); system("sleep 3"); print systime() - t }'`, true).out).toBe('3\n')
})
