import { expect, test } from 'vitest'
import { unifiedDiff } from './unified-diff.ts'

test('a changed line has three lines of context on each side', () => {
  const before = 'a\nb\nc\nd\ne\nf\ng\nh\n'
  expect(unifiedDiff(before, before.replace('e', 'E'))).toBe('@@ -2,7 +2,7 @@\n b\n c\n d\n-e\n+E\n f\n g\n h\n')
})

test('equal texts give an empty diff', () => {
  expect(unifiedDiff('a\nb\n', 'a\nb\n')).toBe('')
})
