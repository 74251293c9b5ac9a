import { expect, test } from 'vitest'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { PLACE } from '../../engine/check/model/fixtures.ts'
import { withCircumstances } from '../../engine/check/report/results/circumstances.ts'
import manifest from '../../package.json' with { type: 'json' }
import { filesVerifiedAgainstShard, filesWithDigestRecording, mergingExecutor } from './shards.ts'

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

test('a README that only the shard with a certain finding reads does not prevent the merge', () => {
  const files = memoryFiles({ 'README.md': 'kube-flannel' })
  const findings = [{ rule: 'blocked-dns', severity: 'warning', place: PLACE }]
  const report = { applications: [{ path: '.', objects: [], findings }] }
  const inputs = new Map()
  withCircumstances(report, filesWithDigestRecording(files, inputs), ['.'])
  expect(inputs.size).toBe(0)
  const merged = withCircumstances(report, filesVerifiedAgainstShard(files, emptyShard(manifest.version)), ['.'])
  expect(merged.applications[0].findings).toMatchObject([{ doubts: [{ about: 'surroundings' }] }])
})
