// Turns the ES modules that esbuild has split the code into ("chunks") into functions, which cli/start/chunks.ts calls on demand.
// Unlike an ES module, a function can be evaluated late by synchronous code, and V8 can cache its code after it has run.
import { basename } from 'node:path'
import { minifyChunk } from './minify.js'

/** @import { BuildResult, Metafile } from 'esbuild' */

/**
 * @typedef {object} Chunk
 * @property {number} id
 * @property {Metafile['outputs'][string]} output
 * @property {string} source
 */

/** @typedef {ReadonlyMap<string, Chunk>} Chunks By file name. */

/** The forms that esbuild prints: `import a, { b } from`, `import * as a from`, and an import without names. */
const IMPORT = /^import (?:(?:(\w+)(?:, )?)?(?:\{([^}]*)\}|\* as ([\w$]+))? from )?"([^"]+)";$/gm
const EXPORT = /(?<=^|\n)export \{([^}]*)\};\n$/
const DYNAMIC_IMPORT = /\bimport\("([^"]+)"\)/g
/** The stubs of deferred-imports.js load a chunk without a promise. esbuild does not know of this import. */
const DEFERRED_IMPORT = /\$now\("([^"]+)"\)/g

/**
 * `a, b as c` becomes `[['a', 'a'], ['b', 'c']]`.
 * @param {string} list
 */
const namesIn = (list) =>
  [...list.matchAll(/([\w$]+)(?: as ([\w$]+))?/g)].map(
    ([, name = '', alias = name]) => /** @type {const} */ ([name, alias]),
  )

/**
 * Numbers the chunks. Those of `entryPoints` come first, in that order.
 * @param {BuildResult<{ metafile: true, write: false }>} result
 * @param {readonly string[]} entryPoints
 * @returns {Chunks}
 */
export function chunksOf({ metafile, outputFiles }, entryPoints) {
  const sources = new Map(outputFiles.map(({ path, text }) => [basename(path), text]))
  const outputs = Object.entries(metafile.outputs)
  const first = entryPoints.flatMap((entry) => outputs.filter(([, { entryPoint }]) => entryPoint === entry))
  return new Map(
    [...new Set([...first, ...outputs])].map(([path, output], id) => [
      basename(path),
      { id, output, source: sources.get(basename(path)) ?? '' },
    ]),
  )
}

/**
 * The chunks of some entry points, and all that they import.
 * @param {Chunks} chunks
 * @param {readonly string[]} entryPoints
 * @param {{ withLazyImports: boolean }} options
 */
export function closureOf(chunks, entryPoints, { withLazyImports }) {
  const found = new Set([...chunks.values()].filter(({ output }) => entryPoints.includes(output.entryPoint ?? '')))
  for (const { output, source } of found) {
    const paths = output.imports
      .filter(({ kind }) => withLazyImports || kind !== 'dynamic-import')
      .map(({ path }) => path)
    if (withLazyImports) paths.push(...[...source.matchAll(DEFERRED_IMPORT)].map(([, path = '']) => path))
    for (const imported of paths.flatMap((path) => chunks.get(basename(path)) ?? [])) found.add(imported)
  }
  return found
}

/** @param {Chunk['output'] | undefined} output */
const staticImportsOf = (output) =>
  (output?.imports ?? []).filter(({ kind }) => kind === 'import-statement').map(({ path }) => basename(path))

/**
 * Replaces the imports of a chunk with calls. An import is a copy, so no chunk may assign to a variable after it has exported it.
 * @param {Chunk} chunk
 * @param {Chunks} chunks
 */
function withoutImports({ source, output }, chunks) {
  // The same words may be in the text of a template literal.
  const isImported = (/** @type {string} */ path) => output.imports.some((one) => basename(one.path) === basename(path))
  const load = (/** @type {string} */ path) => {
    const chunk = chunks.get(basename(path))
    return chunk ? `$load(${chunk.id})` : `$host.require("${path}")`
  }
  // An entry point names every chunk below it, but most are loaded by another of them.
  const indirect = new Set(staticImportsOf(output).flatMap((name) => staticImportsOf(chunks.get(name)?.output)))
  return source
    .replace(IMPORT, (statement, defaultName, list, namespace, path) => {
      if (!isImported(path)) return statement
      const output = chunks.get(basename(path))?.output
      const keyOf = (/** @type {string} */ name) => (output && !output.entryPoint ? output.exports.indexOf(name) : name)
      const pattern = list && `{${namesIn(list).map(([name, alias]) => `${keyOf(name)}: ${alias}`)}}`
      const bindings = [defaultName, namespace, pattern].filter(Boolean).map((target) => `${target} = ${load(path)}`)
      if (bindings.length > 0) return `var ${bindings.join(', ')};`
      return indirect.has(basename(path)) ? '' : `${load(path)};`
    })
    .replace(DYNAMIC_IMPORT, (expression, path) =>
      isImported(path) ? `Promise.resolve().then(() => ${load(path)})` : expression,
    )
    .replace(DEFERRED_IMPORT, (_expression, path) => load(path))
}

/**
 * Returns the text of a function that evaluates the chunk and returns its exports: by name for an entry point, and otherwise by position.
 * @param {Chunk} chunk
 * @param {Chunks} chunks
 * @param {Parameters<typeof minifyChunk>[1]} options
 */
export async function functionOf(chunk, chunks, options) {
  const { exports, entryPoint } = chunk.output
  if (/^var .*\b__esm = /m.test(chunk.source))
    throw new Error(
      'cannot link the bundle: a CommonJS module imports an ES module, whose exports are then assigned late',
    )
  const source = withoutImports(chunk, chunks)
  const locals = new Map(namesIn(EXPORT.exec(source)?.[1] ?? '').map(([local, name]) => [name, local]))
  const result = entryPoint
    ? `{${exports.map((name) => `${name}: ${locals.get(name)}`)}}`
    : `[${exports.map((name) => locals.get(name))}]`
  // The minifier accepts no `return` outside a function, and `var` makes this a statement of its own.
  const code = await minifyChunk(`${source.replace(EXPORT, '')}var $exports = $return(${result});\n`, options)
  return `function($load,$host){${code.replace(/var [\w$]+=\$return\(/, 'return(')}}`
}
