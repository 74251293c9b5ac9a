import { expect, test } from 'vitest'
import { inSequence } from './edited-files.ts'

test('a file that two fixes change in turn has one change, even under two names', () => {
  const files = { realPath: (path) => path.replace('link', 'a') }
  const other = { path: 'b', before: undefined, after: '1' }
  const later = [{ path: 'link', before: '2', after: '3' }, other]
  expect(inSequence(files, [{ path: 'a', before: '1', after: '2' }], later)).toEqual([
    { path: 'a', before: '1', after: '3' },
    other,
  ])
})
