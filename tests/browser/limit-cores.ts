/** Sets how many cores a page sees in a test. Benchmarks and the scripts for pictures use site.ts too, and see the browser as a user has it. */
import type { BrowserContext } from 'playwright-core'

const isTest = process.env.VITEST !== undefined

/** A search starts one worker for each core that the page sees, and each of them compiles the engine and installs the manifests again. */
export async function limitCores(context: BrowserContext, cores: number): Promise<void> {
  if (!isTest) return
  await context.addInitScript((value) => {
    Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', { value })
  }, cores)
}
