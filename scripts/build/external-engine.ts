/** A Vite plugin that keeps the engine out of Astro's server bundle. Node loads the few modules that the pages import from their sources. */
import { resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plugin } from 'vite'
import { importedPath } from './imported-path.js'

/** Astro runs in the project's root. */
const ENGINE = resolve('engine') + sep

export const externalEngine = (): Plugin => ({
  name: 'kubefold-external-engine',
  apply: 'build',
  enforce: 'pre',
  applyToEnvironment: ({ config }) => config.consumer === 'server',
  resolveId: {
    filter: { id: /^(#|\.\.\/.*)engine\/.*\.ts$/ },
    handler(source, importer = '') {
      const file = importedPath(source, importer)
      return file.startsWith(ENGINE) ? { id: pathToFileURL(file).href, external: true } : null
    },
  },
})
