/** The worker thread of the development server, which simulates a file when a page needs it. */
import { parentPort } from 'node:worker_threads'
import { createBirpc } from 'birpc'
import { siteCache } from '../../lessons/site/build/cache/store.ts'
import { loadBundle, simulate } from './simulate.ts'

// Both read the code now, so that no result is stored under the version of other code. A request reports a failure.
siteCache()
loadBundle().catch(() => {})

const calls = { simulate, sourceFiles: async (): Promise<readonly string[]> => (await loadBundle()).files }

export type SimulatorCalls = typeof calls

createBirpc(calls, {
  post: (message) => parentPort!.postMessage(message),
  on: (receive) => parentPort!.on('message', receive),
})
