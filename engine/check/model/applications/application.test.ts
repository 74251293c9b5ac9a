import { expect, test } from 'vitest'
import { leavesInputUnread } from './application.ts'

test.each([
  [{}, false],
  [{ severity: 'error' }, true],
  [{ isInconclusive: true }, true],
  [{ gap: {} }, true],
])('an error or a gap leaves input unread (case %#)', (finding, expected) => {
  expect(leavesInputUnread({ severity: 'warning', ...finding })).toEqual(expected)
})
