import { expect, test } from 'vitest'
import { chineseDuration } from './chinese-duration.ts'

test.each([
  ['200ms', '200 毫秒'],
  ['3.25s', '3.25 秒'],
  ['2m', '2 分钟'],
  ['2m5s', '2 分 5 秒'],
  ['1h30m', '1 小时 30 分钟'],
])('%s is %s', (duration, expected) => {
  expect(chineseDuration(duration)).toBe(expected)
})
