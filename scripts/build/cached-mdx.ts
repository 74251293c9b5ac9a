/** Caches the compiled text of each page. Most of the time of compiling it goes into highlighting its code blocks. */
import type { satteri } from '@astrojs/markdown-satteri'
import { siteCache } from '../../lessons/site/build/cache/store.ts'

type Processor = ReturnType<typeof satteri>

/** `settings` is whatever the processor's plugins take from the environment. */
export const withCachedMdx = (processor: Processor, settings: readonly string[]): Processor => ({
  ...processor,
  async createMdxRenderer(...options) {
    const renderer = await processor.createMdxRenderer!(...options)
    return { process: (...page) => siteCache().get(['mdx', settings, page], () => renderer.process(...page)) }
  },
})
