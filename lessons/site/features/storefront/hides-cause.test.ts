import { expect, test } from 'vitest'
import { hidesCause } from './hides-cause.ts'

test('the cause is hidden in exercises and in the troubleshooting lessons', () => {
  expect(hidesCause(false, '/zh-cn/troubleshooting/broken-nodes/')).toBe(true)
  expect(hidesCause(true, '/networking/services/')).toBe(true)
  expect(hidesCause(false, '/networking/services/')).toBe(false)
})
