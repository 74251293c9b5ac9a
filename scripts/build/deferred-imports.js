// An esbuild plugin that makes the bundle evaluate a few expensive modules when one of their exports is first used.
// It serves synchronous code, which cannot wait for `import()`. Each becomes an entry point, so that esbuild puts it into chunks
// of its own. Its importers get a stub, whose `$now(FILE)` chunks.js turns into a synchronous call.
// The parts of the engine (engine/std/part.ts) are evaluated on first use too.
import { readdirSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, relative, resolve } from 'node:path'
import { importedPath } from './imported-path.js'
import { fromRoot } from './targets.js'

/** @import { Plugin } from 'esbuild' */

/** Modules of Node and npm that take several milliseconds each to evaluate. */
const PACKAGES = ['node:child_process', 'node:crypto', 'node:dns/promises', 'node:net', 'fast-check', 're2js']

/**
 * Files that many checks do not use, and that import zod or many other files. They may not use `export *`.
 * `check/run.ts` and `stored-world.ts` also tell the code cache that a run went further than an earlier one that ended with an error.
 */
export const DEFERRED_FILES = [
  'cli/check/open-base.ts',
  'engine/api/expressions/cel-environment.ts',
  'engine/check/deploy/apply/stored-world.ts',
  'engine/check/risks/find-risks.ts',
  'engine/check/changes/changed-applications.ts',
  'engine/check/changes/check-change.ts',
  'engine/check/plain-check/first-install.ts',
  'engine/conditions/expression.ts',
  'engine/check/checks/file/read-check.ts',
  'engine/check/checks/file/schema.ts',
  'engine/check/checks/generate/generated-verdicts.ts',
  'engine/check/checks/run-check.ts',
  'engine/check/checks/search/search.ts',
  'engine/check/chart-values/evaluate/evaluator.ts',
  'engine/check/chart-values/search.ts',
  'engine/check/load/argocd/application-set.ts',
  'engine/check/load/files/offline-client.ts',
  'engine/check/load/flux/resource-set-templates.ts',
  'engine/check/load/helm/adjust.ts',
  'engine/check/load/helm/helm.ts',
  'engine/check/load/kustomize/kustomize.ts',
  'engine/check/load/pipeline/read-file.ts',
  'engine/check/load/snapshot/schema.ts',
  'engine/check/load/template-analysis/uses.ts',
  'engine/check/rules/charts/chart-findings.ts',
  'engine/check/rules/embedded/parsers/json.ts',
  'engine/check/rules/embedded/parsers/promql.ts',
  'engine/check/rules/embedded/parsers/toml.ts',
  'engine/check/rules/embedded/parsers/xml.ts',
  'engine/check/rules/scenarios/run.ts',
  'engine/check/run.ts',
  'engine/check/schema/json-schema.ts',
  'engine/check/schema/problems.ts',
  'engine/cluster/presets/large-add-ons.ts',
  'engine/diagnosis/causes/catalogue.ts',
  'engine/helm/chart/chart.ts',
  'engine/helm/chart/render.ts',
  'engine/helm/functions/collections.ts',
  'engine/helm/functions/formats.ts',
  'engine/helm/render-release.ts',
  'engine/kubectl/commands/apply/client-side.ts',
  'engine/kubectl/commands/apply/configuration.ts',
  'engine/library/check-controllers.ts',
].map((path) => fromRoot(path))

const PARTS_FOLDER = fromRoot('engine/parts')
const PARTS_INDEX = fromRoot('engine/parts/index.ts')
const NAMESPACE = 'deferred'

/**
 * @param {string} module A package or a file.
 * @returns {Promise<readonly string[]>}
 */
export async function exportsOf(module) {
  if (PACKAGES.includes(module)) return Object.keys(await import(module)).filter((name) => name !== 'default')
  const { build } = await import('esbuild')
  const { metafile } = await build({ entryPoints: [module], format: 'esm', metafile: true, write: false })
  return Object.values(metafile.outputs).flatMap((output) => output.exports)
}

/**
 * A stub with a getter for each export.
 * @param {string} module
 * @param {string} load An expression that evaluates the module.
 */
const moduleStub = async (module, load) => `
  let loaded
  for (const name of ${JSON.stringify(await exportsOf(module))})
    Object.defineProperty(exports, name, { enumerable: true, get: () => (loaded ??= ${load})[name] })`

/**
 * A stub for a file in engine/parts. When the file is evaluated, its own registration replaces this one.
 * @param {string} file
 * @param {string} load An expression that evaluates the file.
 */
const partStub = (file, load) => `
  import { lazyPart, registerLazyPart } from './engine/std/part.ts'
  const name = ${JSON.stringify(basename(file, '.ts'))}
  registerLazyPart(name, () => {
    ${load}
    return [lazyPart(name)()]
  })`

/** @type {Plugin} */
export const deferredImports = {
  name: 'deferred-imports',
  setup(build) {
    const parts = readdirSync(PARTS_FOLDER).map((name) => resolve(PARTS_FOLDER, name))
    const deferred = [...PACKAGES, ...DEFERRED_FILES, ...parts.sort()]
    const names = deferred.map((module) => basename(module))
    const entryName = (/** @type {string} */ module) => `deferred-${deferred.indexOf(module)}`
    const entryPoints = /** @type {(string | { in: string, out: string })[]} */ (build.initialOptions.entryPoints)
    for (const module of deferred) if (!isBuiltin(module)) entryPoints.push({ in: module, out: entryName(module) })

    // The filter only saves calls: nearly all imports are of other files.
    build.onResolve({ filter: new RegExp(`(^|[/:])(${names.join('|')})$`) }, ({ path, importer, resolveDir, kind }) => {
      if (kind !== 'import-statement' || relative(fromRoot(), importer).includes('node_modules')) return undefined
      const module = path.startsWith('#')
        ? importedPath(path, importer)
        : path.startsWith('.')
          ? resolve(resolveDir, path)
          : path
      const isDeferred = parts.includes(module) ? importer === PARTS_INDEX : deferred.includes(module)
      if (!isDeferred) return undefined
      // The path ends up in the bundle, so it is not absolute.
      return {
        path: `${deferred.indexOf(module) + 1}-${basename(module, '.ts')}`,
        namespace: NAMESPACE,
        pluginData: module,
      }
    })

    build.onLoad({ filter: /./, namespace: NAMESPACE }, async ({ pluginData: module }) => {
      const load = `$now("${isBuiltin(module) ? module : `${entryName(module)}.js`}")`
      const contents = parts.includes(module) ? partStub(module, load) : await moduleStub(module, load)
      return { contents, resolveDir: fromRoot() }
    })
  },
}
