/** The one place that names the worker's script. Vite bundles the whole engine again for each file that does so. */

/** The name selects the worker's job (worker.ts). Without one, it runs a cluster. */
export type WorkerName = 'files' | 'search' | 'player' | 'figures' | 'project' | 'drills' | 'grader'

export const createWorker = (name?: WorkerName): Worker =>
  new Worker(new URL('../worker.ts', import.meta.url), { type: 'module', name: name ?? '' })
