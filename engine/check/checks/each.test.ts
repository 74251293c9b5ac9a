import { expect, test } from 'vitest'
import { NO_STEP_FILES } from './inputs/inputs.ts'
import '../../parts/index.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { runChecksWith, tableText } from './each.ts'
import { checkYaml, configMapYaml, HOLDS } from './fixtures.ts'

const resultOf = (spec: string, text = configMapYaml('a'), options = {}) =>
  runChecksWith(
    { path: 'check.yaml', text: `${checkYaml(`duration: 1s, ${spec}`)}---\n${configMapYaml('own')}` },
    { path: 'a.yaml', text },
    { seed: 1, ...options },
  )

test.each([
  ['{always: "true"}', 'held', /^$/],
  ['{always: "true"}, {always: "false"}', 'broken', /^always false$/],
  ['{always: "false", name: up}', 'broken', /^up$/],
  ['{always: "false", name: up, because: SLA}', 'broken', /^SLA$/],
  ['{always: "true"}, {sometimes: "false"}', 'unknown', /never true/],
  ['', 'unknown', /^spec.expect: must not be empty$/],
])('the expectations [%s] are %s', (expectations, is, text) => {
  expect(resultOf(`expect: [${expectations}]`)).toEqual([{ check: 'a', is, text: expect.stringMatching(text) }])
})

test('an invalid manifest is named', () => {
  expect(resultOf(HOLDS, configMapYaml('A'))[0].text).toMatch(/^ConfigMap default\/A: /)
})

test('a result is reused unless the caller supplies an environment', () => {
  const inEnvironment = () => resultOf(HOLDS, '', { environment: { config: DEFAULT_CONFIG, existing: [] } })
  expect(resultOf(HOLDS)).toBe(resultOf(HOLDS))
  expect(inEnvironment()).not.toBe(inEnvironment())
})

test('a result is not reused if a step reads a file', () => {
  const withFiles = (files) => ({ find: () => ({ ...NO_STEP_FILES, files }) })
  expect(resultOf(HOLDS, '', withFiles({}))).toBe(resultOf(HOLDS, ''))
  const spec = `steps: [{run: kubectl apply -f next.yaml}], expect: [{never: "configmaps.exists(c, c.metadata.name == 'bad')"}]`
  const verdictWith = (name) => resultOf(spec, undefined, withFiles({ 'next.yaml': configMapYaml(name) }))[0].is
  expect(['good', 'bad'].map(verdictWith)).toEqual(['held', 'broken'])
})

test('the table names a Check only if there are several', () => {
  const held = { check: 'up', is: 'held', text: '' }
  expect(
    tableText([
      ['a', [held]],
      ['b', [held, { check: 'fast', is: 'broken', text: 'SLA' }]],
    ]),
  ).toBe('a       held\nb up    held\nb fast  broken: SLA\n')
})
