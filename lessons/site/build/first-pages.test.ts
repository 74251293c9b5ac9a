import { afterEach, expect, test, vi } from 'vitest'
import { isInThisBuild } from './first-pages.ts'

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['lessons/pages/index/en.mdx', true],
  ['lessons/00-before-the-cluster/what-is-kubernetes/zh-cn.mdx', true],
  ['lessons/00-before-the-cluster/what-is-kubernetes/figures/one-container.yaml', true],
  ['lessons/00-before-the-cluster/what-is-kubernetes-for/en.mdx', false],
  ['lessons/01-pods/probes/en.mdx', false],
])('%s is in the whole course, and among the first pages: %s', (file, isFirst) => {
  expect(isInThisBuild(file)).toBe(true)
  vi.stubEnv('SITE_PAGES', 'first')
  expect(isInThisBuild(file)).toBe(isFirst)
})
