import { expect, test } from 'vitest'
import { draftOf, ownFilesOf } from './work.ts'

const attacked = { path: 'checks/web.yaml', files: { 'checks/web.yaml': 'check', 'a.yaml': 'old', 'b.yaml': 'same' } }

test('a draft has the repaired files, and gives back both versions', () => {
  const own = { attacked, repair: { 'a.yaml': 'new' } }
  expect(draftOf(own).files).toEqual({ ...attacked.files, 'a.yaml': 'new', '.before-repair/a.yaml': 'old' })
  expect(ownFilesOf(draftOf(own))).toEqual(own)
})

test('without a repair, the draft is the attacked source', () => {
  expect(draftOf({ attacked, repair: {} })).toEqual(attacked)
  expect(ownFilesOf(attacked)).toEqual({ attacked, repair: {} })
})
