/**
 * A Vite plugin that caches the files of the site's worker, which has the whole engine. If they are in the cache, Vite
 * bundles an empty script, and the plugin puts them in its place.
 */
import type { Plugin } from 'vite'
import { assertVersioned } from '../../lessons/site/build/cache/code-version.ts'
import { type Cache, openCache } from '../../lessons/site/build/cache/store.ts'

interface WorkerFile {
  readonly fileName: string
  readonly source: string | Uint8Array
}

/** The entry point is first. */
type WorkerFiles = readonly [WorkerFile, ...WorkerFile[]]

/** `settings` is whatever the worker's code takes from the environment. */
export function cachedWorker(root: string, settings: readonly string[]): Plugin {
  let inputs: readonly unknown[]
  let cache: Cache
  let stored: WorkerFiles | undefined
  return {
    name: 'kubefold-cached-worker',
    apply: 'build',
    enforce: 'pre',
    options({ input }) {
      inputs = ['worker', input, settings, process.env.NODE_ENV]
      cache = openCache(root)
      stored = cache.read(inputs)
    },
    load: { order: 'pre', filter: { id: /\/worker\.ts$/ }, handler: () => (stored ? '' : undefined) },
    outputOptions: (options) => (stored ? { ...options, entryFileNames: stored[0].fileName } : undefined),
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const outputs = Object.values(bundle)
        const entry = outputs.filter((output) => output.type === 'chunk').find(({ isEntry }) => isEntry)!
        if (stored) {
          entry.code = String(stored[0].source)
          for (const file of stored.slice(1)) this.emitFile({ type: 'asset', ...file })
          return
        }
        assertVersioned(root, [...this.getModuleIds()])
        const files = [entry, ...outputs.filter(({ fileName }) => fileName !== entry.fileName)].map((output) => ({
          fileName: output.fileName,
          source: output.type === 'chunk' ? output.code : output.source,
        }))
        await cache.get(inputs, () => files)
      },
    },
  }
}
