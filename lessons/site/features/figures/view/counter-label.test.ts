import { expect, test } from 'vitest'
import { labelAfter } from './counter-label.ts'

test.each([
  ['1', 'failed requests', 'failed request'],
  ['1', 'Ready Pods', 'Ready Pod'],
  ['1', 'Jobs created', 'Job created'],
  ['0', 'failed requests', 'failed requests'],
  ['11', 'failed requests', 'failed requests'],
  ['1', 'of at most 6 Pods', 'of at most 6 Pods'],
  ['1', '个请求失败', '个请求失败'],
])('%s with the label "%s" is followed by "%s"', (value, label, expected) => {
  expect(labelAfter(value, label)).toBe(expected)
})
