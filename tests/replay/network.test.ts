import { expect, test } from 'vitest'
import { replayNetwork } from './network.ts'
import '../../engine/parts/index.ts'

const testdata = new URL('testdata/network', import.meta.url).pathname

test('kube-proxy rules, packet traces and DNS match the recordings of real nodes', () => {
  const items = [...replayNetwork(testdata)]
  expect(items.filter(({ agrees }) => !agrees)).toEqual([])
  expect(new Set(items.map(({ area }) => area)).size).toBeGreaterThanOrEqual(5)
})
