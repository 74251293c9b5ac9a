/** Gives a test its own copies of modules that keep state, because quick tests share one process and its modules. */
import { registerHooks, stripTypeScriptTypes } from 'node:module'
import { onTestFinished } from 'vitest'

let copyCount = 0

/** Stripping the types takes longer than evaluating a module. */
const scripts = new Map<string, string>()

/**
 * Evaluates the modules again, and returns all of their exports. The copies import each other, and share all other modules.
 * @param paths Relative to `base`, which is the URL of the test's file.
 */
export async function importCopies<Exports>(base: string, paths: readonly string[]): Promise<Exports> {
  const urls = paths.map((path) => new URL(path, base).href)
  const suffix = `?copy=${copyCount++}`
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context)
      const isCopied = context.parentURL?.endsWith(suffix) && urls.includes(resolved.url)
      return isCopied ? { ...resolved, url: resolved.url + suffix } : resolved
    },
    load(url, context, next) {
      if (!url.endsWith(suffix)) return next(url, context)
      // A copy gets the source of its original, also if another hook supplies that, as in `npm run test-the-tests`.
      const original = url.slice(0, -suffix.length)
      if (!scripts.has(original)) scripts.set(original, stripTypeScriptTypes(String(next(original, context).source)))
      return { format: 'module', source: scripts.get(original)!, shortCircuit: true }
    },
  })
  onTestFinished(() => hooks.deregister())
  const modules: object[] = []
  for (const url of urls) modules.push(await import(url + suffix))
  return Object.assign({}, ...modules)
}
