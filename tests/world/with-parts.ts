/** Loads lazy parts on demand, for tests and benchmarks that start without them. */

/** Retries `work` after importing each missing module, as the site does. */
export async function withLazyModules<T>(work: () => T, loaded: string[]): Promise<T> {
  const { isMissingPart } = await import('../../engine/std/part.ts')
  for (;;)
    try {
      return work()
    } catch (thrown) {
      if (!isMissingPart(thrown)) throw thrown
      loaded.push(thrown.part)
      await import(`../../engine/parts/${thrown.part}.ts`)
    }
}
