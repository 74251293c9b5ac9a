/** The library as one file, for who imports `kubefold` without a TypeScript loader. */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const at = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url))

export async function buildLibrary(): Promise<void> {
  // Loading the engine takes more than a second, which `npm start` need not wait for when all is built.
  const { cluster, saveWorld } = await import('../engine/index.ts')
  await build({
    entryPoints: [at('cli/library.ts')],
    outfile: at('dist/kubefold.js'),
    bundle: true,
    format: 'esm',
    platform: 'neutral',
    mainFields: ['module', 'main'],
    target: 'es2023',
    define: { USUAL_WORLD: JSON.stringify(saveWorld(cluster().world())) },
    logLevel: 'error',
  })
}
