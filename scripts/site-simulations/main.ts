/** Runs every simulation whose result is not in the cache. The build starts it as a worker thread, in the project's root. */
import { globSync, readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { lazy } from '../../engine/std/cache.ts'
import { assertVersioned } from '../../lessons/site/build/cache/code-version.ts'
import { siteCache } from '../../lessons/site/build/cache/store.ts'
import type { Simulations } from '../../lessons/site/build/simulations/engine.ts'
import { figureFileNamed, figureFiles } from '../../lessons/site/features/figures/catalogue.ts'
import { namesWithOpening } from '../../lessons/site/features/figures/opening/names.ts'

const BUNDLE = 'dist/tools/site-simulations.js'

/** Bundling the engine and loading the bundle is several times as fast as loading its sources. */
const loadSimulations = lazy(async (): Promise<Simulations> => {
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
  return (await import(pathToFileURL(BUNDLE).href)).SIMULATIONS
})

async function simulate(kind: keyof Simulations, files: readonly string[]): Promise<void> {
  for (const file of files) {
    const text = readFileSync(file, 'utf8')
    await siteCache().get<unknown>([kind, text], async () => (await loadSimulations())[kind](file, text))
  }
}

await simulate('still', figureFiles())
await simulate('opening', namesWithOpening().map(figureFileNamed))
await simulate('check', globSync('lessons/gallery/*/check.yaml'))
await simulate('search', ['lessons/site/build/simulations/promise.yaml'])
await simulate('showcase', ['lessons/site/build/simulations/shop.yaml'])
