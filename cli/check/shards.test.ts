import { expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { filesVerifiedAgainstShard, mergingExecutor } from './shards.ts'

const emptyShard = (kubefold: string) => ({
  kubefold,
  inputs: {},
  shard: { index: 1, count: 1 },
  result: [{ values: [], items: [] }],
})

test.each([
  [manifest.version, 'run in a folder with the same files'],
  ['0.2.0', `They were written by kubefold 0.2.0, and this is ${manifest.version}. Merge them with that version`],
])('shards of kubefold %s that did other work are refused with the fix', (version, fix) => {
  const shard = emptyShard(version)
  expect(() => [...mergingExecutor([shard], false).results({ id: 0, count: 1 })]).toThrow(fix)
  expect(() => filesVerifiedAgainstShard({}, shard).read('web.yaml')).toThrow(fix)
})
