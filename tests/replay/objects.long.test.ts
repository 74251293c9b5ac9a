import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayObjects } from './objects.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/objects', import.meta.url))

test('defaulting, validation, updates and table output match the recordings', () => {
  const items = [...replayObjects(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(new Set(items.map(({ area }) => area))).toEqual(
    new Set(['defaults', 'validation', 'accepted', 'updates', 'tables', 'conversations']),
  )
})
