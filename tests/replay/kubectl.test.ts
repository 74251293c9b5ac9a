import { expect, test } from 'vitest'
import { replayKubectl } from './kubectl.ts'
import '../../engine/parts/index.ts'

const testdata = new URL('testdata/kubectl', import.meta.url).pathname

test('kubectl output matches the recordings, offline and in full sessions', () => {
  const items = [...replayKubectl(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(items.length).toBeGreaterThanOrEqual(150)
})
