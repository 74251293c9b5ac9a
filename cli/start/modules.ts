/** What the bundle exports. Each entry registers the parts of the engine, and evaluates only its own imports. */
const registerParts = (): Promise<unknown> => import('../../engine/parts/index.ts')

export const commandLine = (): Promise<typeof import('../command-line.ts')> =>
  registerParts().then(() => import('../command-line.ts'))

export const clusterServer = (): Promise<typeof import('../serve/cluster-server.ts')> =>
  registerParts().then(() => import('../serve/cluster-server.ts'))

export const processSearch = (): Promise<typeof import('../explore/process/library.ts')> =>
  registerParts().then(() => import('../explore/process/library.ts'))
