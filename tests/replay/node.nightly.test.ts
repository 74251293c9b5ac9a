import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayNode } from './node.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/node', import.meta.url))

test('Pod lifecycles match the recordings of a real kubelet', () => {
  const items = [...replayNode(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(items.length).toBeGreaterThanOrEqual(10)
})
