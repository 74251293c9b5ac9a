import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayControllers } from './controllers.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/controllers', import.meta.url))

test('controllers make the same writes as the recorded ones, in the same order', () => {
  const items = [...replayControllers(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(new Set(items.map(({ area }) => area))).toEqual(
    new Set(['attach', 'bootstrap', 'cron', 'ds', 'eps', 'job', 'node', 'pdb', 'pv', 'sts', 'volumeattributesclass']),
  )
})
