/** Released codes and seeds open the same drills. Links, attempts, sessions and progress all refer to a drill by its code. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { chooseDrill } from '../../exercises/drills/index.ts'
import { describeDrill } from '../../lessons/site/features/drills/service.ts'
import { drillSummary, podSummaries } from './drill-summaries.ts'

const { seeds, codes, pods } = JSON.parse(readFileSync(new URL('./testdata/drills-1.json', import.meta.url), 'utf8'))

test('a seed draws the same code', () => {
  for (const { code, ...request } of seeds) expect(chooseDrill(request)).toBe(code)
})

test('a code has the same causes, cluster and tasks', () => {
  expect(Object.fromEntries(Object.keys(codes).map((code) => [code, drillSummary(code)]))).toEqual(codes)
})

test('a link opens its drill under the same exercise id', () => {
  for (const code of Object.keys(codes))
    expect(describeDrill({ drill: code, locale: 'en' })).toMatchObject({ code, exercise: `drill/${code}` })
})

test.each(Object.keys(pods))('%s starts with the same Pods', (code) => {
  expect(podSummaries(code)).toEqual(pods[code])
})
