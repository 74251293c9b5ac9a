// Resolves an import of the project's own files. Plain JavaScript, like the bundler that loads it.
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fromRoot } from './targets.js'

/** @type {Record<string, string>} */
const ALIASES = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8')).imports

/**
 * The absolute path of a relative import, or of one such as `#engine/std/part.ts`.
 * @param {string} specifier
 * @param {string} importer
 */
export function importedPath(specifier, importer) {
  const [alias, ...rest] = specifier.split('/')
  const target = ALIASES[`${alias}/*`]
  return target ? fromRoot(target.replace('*', rest.join('/'))) : resolve(dirname(importer), specifier)
}
