import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayApi } from './api.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/api', import.meta.url))

test('the API server matches the sessions recorded from a real one', () => {
  const items = [...replayApi(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(items.length).toBeGreaterThanOrEqual(6)
})
