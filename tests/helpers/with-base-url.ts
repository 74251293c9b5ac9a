/** Loads a module of the site in plain Node, where `import.meta.env` is missing because Vite provides it. */
import { registerHooks } from 'node:module'

export const BASE_URL = '/k8s/'

export async function withBaseUrl<Module>(load: () => Promise<Module>): Promise<Module> {
  const hooks = registerHooks({
    load(url, context, next) {
      const loaded = next(url, context)
      if (!url.includes('/lessons/site/')) return loaded
      return {
        ...loaded,
        source: `import.meta.env = { BASE_URL: '${BASE_URL}' };${Buffer.from(loaded.source as string)}`,
      }
    },
  })
  return load().finally(() => hooks.deregister())
}
