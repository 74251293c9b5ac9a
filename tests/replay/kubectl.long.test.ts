import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayKubectl } from './kubectl.ts'
import '../../engine/parts/index.ts'

const testdata = fileURLToPath(new URL('testdata/kubectl', import.meta.url))

test('kubectl output matches the recordings, offline and in full sessions', () => {
  const items = [...replayKubectl(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(items.length).toBeGreaterThanOrEqual(150)
})
