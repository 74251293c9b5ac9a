/**
 * Settings with which the browser tests use less CPU time. The tests keep every core busy, so work on a background thread takes time from
 * the test. Benchmarks and the scripts for pictures use site.ts too. They get none of these settings, and see the browser as a user has it.
 */
import type { BrowserContext } from 'playwright-core'

const isTest = process.env.VITEST !== undefined

/** They affect only the speed. Node's processes live much longer than a page, and have other flags in tests/helpers/v8-flags.ts. */
const V8_FLAGS = [
  // A page lives for seconds, so most of its code does not repay an optimizing compiler.
  '--invocation-count-for-maglev=2500',
  '--no-turbofan',
  // A simulation makes many short-lived objects.
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  // A page is closed before it needs its memory back, and the collector has no spare core.
  '--initial-old-space-size=256',
  '--no-memory-reducer',
  '--no-flush-bytecode',
  '--single-threaded-gc',
  // cli/process/tune-v8.ts explains these.
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=24',
]

export const CPU_SAVING_ARGS: readonly string[] = isTest ? [`--js-flags=${V8_FLAGS.join(' ')}`] : []

/** A search starts one worker for each core that the page sees, and each of them compiles the engine and installs the manifests again. */
export async function limitCores(context: BrowserContext, cores: number): Promise<void> {
  if (!isTest) return
  await context.addInitScript((value) => {
    Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', { value })
  }, cores)
}
