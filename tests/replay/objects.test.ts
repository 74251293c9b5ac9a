import { expect, test } from 'vitest'
import { replayObjects } from './objects.ts'
import '../../engine/parts/index.ts'

const testdata = new URL('testdata/objects', import.meta.url).pathname

test('defaulting, validation, updates and table output match the recordings', () => {
  const items = [...replayObjects(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(new Set(items.map(({ area }) => area))).toEqual(
    new Set(['defaults', 'validation', 'accepted', 'updates', 'tables', 'conversations']),
  )
})
