/** Simulates a file, unless its result is in the cache. It runs in a worker thread, in the project's root. */
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { lazy } from '../../engine/std/cache.ts'
import { assertVersioned } from '../../lessons/site/build/cache/code-version.ts'
import { siteCache } from '../../lessons/site/build/cache/store.ts'
import type { Simulations } from '../../lessons/site/build/simulations/engine.ts'
import { inputText } from '../../lessons/site/build/simulations/input.ts'

const BUNDLE = 'dist/tools/site-simulations.js'

interface Bundle {
  readonly simulations: Simulations
  /** The source files, by their paths from the root. */
  readonly files: readonly string[]
}

/** Bundling the engine and loading the bundle is several times as fast as loading its sources. */
export const loadBundle = lazy(async (): Promise<Bundle> => {
  const { metafile } = await build({
    entryPoints: ['lessons/site/build/simulations/engine.ts'],
    outfile: BUNDLE,
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'silent',
    metafile: true,
  })
  // An import with a template literal is listed as a pattern, besides the files that it matches.
  const files = Object.keys(metafile.inputs).filter((file) => !file.includes('*'))
  assertVersioned(process.cwd(), files)
  return { simulations: (await import(pathToFileURL(BUNDLE).href)).SIMULATIONS, files }
})

export function simulate(kind: keyof Simulations, file: string): Promise<unknown> {
  const text = inputText(file)
  return siteCache().get<unknown>([kind, text], async () => (await loadBundle()).simulations[kind](file, text))
}
