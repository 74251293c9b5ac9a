import { expect, test } from 'vitest'
import { memoryCache } from '../../../tests/helpers/memory-cache.ts'
import { secretsOf } from '../load/secrets/secrets.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { newReads, observedInputs } from './reads.ts'
import { startRecording } from './recording.ts'
import { loadStored, saveStored } from './stored.ts'

const secretsWith = (...texts) =>
  secretsOf({ manifests: [], entries: () => texts.map((text) => ({ key: 'password', text })) })

/** Stores a value that depends on what `read` asks, and loads it with the files `later`. */
function storedAfter(read, { files = memoryFiles({}), later = files, secrets } = {}) {
  const cache = memoryCache()
  const recorded = startRecording({ files }, cache).files
  read(recorded)
  saveStored(cache, 'key', recorded.queries.recording.reads.list, 'result', secrets)
  return loadStored(cache, 'key', { files: later })
}

test.each([
  ['the same files', { 'a/web.yaml': 'one' }, 'result'],
  ['a file that was not read', { 'a/web.yaml': 'one', 'b/db.yaml': '' }, 'result'],
  ['other contents of the same size', { 'a/web.yaml': 'two' }, undefined],
  ['a new name in a listed folder', { 'a/web.yaml': 'one', 'a/db.yaml': '' }, undefined],
  ['a path that was absent', { 'a/web.yaml': 'one', 'absent.yaml': '' }, undefined],
  ['a folder in place of the file', { 'a/web.yaml/inner': 'one' }, undefined],
])('a stored value with %s', (_, later, expected) => {
  const read = (files) => [files.read('a/web.yaml'), files.list('a'), files.stat('absent.yaml')]
  expect(storedAfter(read, { files: memoryFiles({ 'a/web.yaml': 'one' }), later: memoryFiles(later) })).toBe(expected)
})

test.each([
  ['ssh://git@example.com/base?ref=v1', 'result'],
  [`https://example.com/${'a:/'.repeat(700)}`, undefined],
  ['https://token@example.com/base', undefined],
  ['https://example.com/base.yaml?token=abc', undefined],
])('a question is stored only without credentials (%#)', (url, expected) => {
  expect(storedAfter((files) => files.stat(url))).toBe(expected)
})

test.each([
  ['apps/Hunter2Hunter2/web.yaml', undefined],
  ['apps/jenkins/Hunter3/web.yaml', undefined],
  ['apps/jenkins/Chart.yaml', 'result'],
  ['HEAD:apps/jenkins/web.yaml', 'result'],
  ['https://github.com/acme/config/crd.yaml', 'result'],
])('a local path is stored only without a secret: %s', (path, expected) => {
  const secrets = secretsWith('Hunter2Hunter2', '/config', '/jenkins', 'jenkins/Hunter3')
  const files = memoryFiles({ 'apps/jenkins/web.yaml': '' })
  expect(storedAfter((tree) => [tree.stat('apps/jenkins'), tree.stat(path)], { files, secrets })).toBe(expected)
})

test.each([
  ['Hunter2Hunter2', undefined],
  ['main', 'result'],
])('a remote source without a URL scheme is stored only without a secret: %s', (ref, expected) => {
  const files = { ...memoryFiles({}), locate: () => ({ state: 'not-fetched' }) }
  const locate = (tree) => tree.locate({ type: 'git', url: 'git@example.com:acme/web', ref })
  expect(storedAfter(locate, { files, secrets: secretsWith('Hunter2Hunter2') })).toBe(expected)
})

test('a repeated read is collected for each query', () => {
  const { files } = startRecording({ files: memoryFiles({}) }, memoryCache())
  const { reads, collectors } = files.queries.recording
  const collected = newReads()
  files.stat('web.yaml')
  collectors.add(collected)
  files.stat('web.yaml')
  expect(collected).toEqual(reads)
})

test.each([
  [[1, 1], true],
  [[1, 2], false],
])('a file whose contents are %j in one run leaves it consistent: %s', (versions, expected) => {
  const changing = { ...memoryFiles({}), read: () => Uint8Array.of(versions.pop()) }
  const { files } = startRecording({ files: changing }, memoryCache())
  files.read('web.yaml')
  files.read('web.yaml')
  expect(files.queries.recording.isConsistent).toBe(expected)
})

test('a number from a manifest stays in a question, and the index of `map` does not', () => {
  const asked = []
  const objects = { named: (...parameters) => parameters }
  const { objects: recorded } = observedInputs(
    () => ({ objects }),
    ({ parameters }) => asked.push(parameters),
  )
  expect(recorded.named('Service', 404, 'web')).toEqual(['Service', 404, 'web'])
  expect(['web'].map(recorded.named)).toEqual([['web']])
  expect(asked).toEqual([['Service', 404, 'web'], ['web']])
})
