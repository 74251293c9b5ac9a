import { expect, test } from 'vitest'
import { shortPodName } from './short-pod-name.ts'

test.each([
  ['web-7d876db474-55dzf', 'web…55dzf'],
  ['tea-shop-7d876db474-55dzf', 'tea-shop…55dzf'],
  ['backup-29460061-778m5', 'backup…778m5'],
  ['kube-proxy-x2k9p', 'kube-proxy…x2k9p'],
  ['db-0', 'db-0'],
  ['web-proxy', 'web-proxy'],
  ['batch-10001', 'batch-10001'],
])('%s is shortened to %s', (name, short) => {
  expect(shortPodName(name)).toBe(short)
})
