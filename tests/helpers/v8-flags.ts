/**
 * The flags of Node for a test process that simulates for a long time, as in `fork(worker, { execArgv: V8_FLAGS })`. They affect only the
 * speed. Other test processes keep every core busy, so work on V8's background threads costs as much as any other.
 */
export const V8_FLAGS = [
  // A simulation makes many short-lived objects.
  '--min-semi-space-size=128',
  '--max-semi-space-size=128',
  '--initial-old-space-size=1024',
  '--single-threaded-gc',
  // While a test waits for a child process, V8 would collect the whole heap, and then discard the free gaps inside its pages with
  // `madvise`. That splits the huge pages of .ci/huge-page-heap.c into small ones.
  '--no-memory-reducer',
  // The command uses these too, and cli/process/tune-v8.ts explains them.
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=24',
  '--max-inlined-bytecode-size-cumulative=300',
  // Each test brings objects of new shapes, which discard optimized code. So only the hottest functions repay the slowest compiler.
  '--invocation-count-for-turbofan=20000',
  '--max-maglev-inlined-bytecode-size-cumulative=400',
  // A function that has not run for a while is usually needed by a later test.
  '--no-flush-bytecode',
]
