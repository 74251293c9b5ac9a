import { expect, test } from 'vitest'
import { memoryCache } from '../../../tests/helpers/memory-cache.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { startRecording } from './recording.ts'
import { askStored } from './stored-query.ts'

/** Returns a function that tells whether the query is computed with the given files and inputs. */
function computing(result, ask = () => {}) {
  const cache = memoryCache()
  return (contents, inputs = {}) => {
    let isComputed = false
    const compute = (recorded) => {
      isComputed = true
      ask(recorded)
      return result
    }
    const { queries } = startRecording({ files: memoryFiles(contents) }, cache).files
    askStored(queries, { name: 'result', subject: 'web', key: () => 'web', inputs, compute, isReusable: () => true })
    return isComputed
  }
}

test.each([
  'apps/web.yaml',
  'team apps/web (old).yaml',
  'apps/web.yaml.tmpl',
  'apps/Kustomization',
  'apps/.env',
  'apps/WEB.YML',
])('a result that cites a line of %s is computed again when that file changes', (file) => {
  const isComputed = computing({ because: [`Its keys (${file}:3:1): a`] })
  expect(isComputed({ [file]: 'one', 'other.yaml': '' })).toBe(true)
  expect(isComputed({ [file]: 'one', 'other.yaml': 'edited' })).toBe(false)
  expect(isComputed({ [file]: '\none', 'other.yaml': 'edited' })).toBe(true)
})

test('an answer that cannot be described is no error, and matches no stored one', () => {
  const isComputed = computing('result', ({ others }) => others.all())
  const endless = []
  endless.push(endless)
  expect(isComputed({}, { others: { all: () => [] } })).toBe(true)
  expect(isComputed({}, { others: { all: () => endless } })).toBe(true)
})
