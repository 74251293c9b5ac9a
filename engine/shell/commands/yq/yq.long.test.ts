/** `recorded.jsonl` holds command lines with the output and exit code of yq 4.53.2 and envsubst 0.21. */
import '../../../parts/helm.ts'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { lowerLimit } from '../../../../tests/helpers/limits.ts'
import { quoted, runLine } from '../../../../tests/helpers/text-tools.ts'
import { JQ_STEPS } from '../jq/limits.ts'

const read = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8')
const run = (line: string) => runLine(`printf %s ${quoted(read('m.yaml'))} > m.yaml; ${line}`)

for (const [line, out, code] of read('recorded.jsonl')
  .trim()
  .split('\n')
  .map((text) => JSON.parse(text)))
  test(line, () => expect(run(line)).toMatchObject({ out, code }))

test.each(['yq ea . m.yaml', 'yq -o props m.yaml', `yq '... comments=""' m.yaml`, `yq '.a = load("f")' m.yaml`])(
  'a feature that is not modelled is reported: %s',
  (line) => expect(run(line)).toMatchObject({ out: '', code: 125, err: expect.stringMatching(/kubefold.* model/) }),
)

test('an edit that fails leaves the file unchanged', () => {
  expect(run(`yq -i '.kind = (.spec - 1)' m.yaml; cat m.yaml`).out).toBe(read('m.yaml'))
})

test('nested aliases end with the name of a limit', () => {
  lowerLimit(JQ_STEPS, 100_000)
  const levels = Array.from({ length: 40 }, (_, at) => `l${at + 1}: &l${at + 1} [*l${at}, *l${at}]`)
  expect(runLine(`echo ${quoted(['l0: &l0 [a]', ...levels].join('\n'))} | yq -o json`).err).toMatch(/kubefold's limit/)
})
