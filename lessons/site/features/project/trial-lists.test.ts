/** The cause of a failed run is never folded away. */
import { expect, test } from 'vitest'
import { trialLists } from './trial-lists.ts'

test('an earlier trial comes first only if it fails', () => {
  expect(trialLists('releases', [{ trial: 'opens', failure: undefined }]).shown).toEqual(['rollout', 'broken-release'])
  expect(trialLists('releases', [{ trial: 'opens', failure: { reason: 'unreachable' } }])).toEqual({
    shown: ['opens', 'rollout', 'broken-release'],
    earlier: ['takes-orders', 'deleted-pod'],
  })
})
