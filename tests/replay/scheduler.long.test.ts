import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayScheduler } from './scheduler.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/scheduler', import.meta.url))

test('the scheduler matches the recorded placements, scores and filter failures', () => {
  const items = [...replayScheduler(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(new Set(items.map(({ area }) => area))).toEqual(new Set(['device-errors', 'full-nodes', 'served-resources']))
})
