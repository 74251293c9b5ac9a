/** Loads lazy parts on demand, for tests and benchmarks that start without them. */

/** As a page does: what needs a part that is missing is done again, once the part is there. */
export async function withParts<T>(work: () => T, loaded: string[]): Promise<T> {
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
