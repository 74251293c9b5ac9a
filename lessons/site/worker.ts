/**
 * The entry point of all workers, because the bundler gives each entry point its own copy of the engine. It imports none of the
 * engine statically, so the engine and the parts that a cluster needs are downloaded together.
 */
import { downloaded } from './platform/failures.ts'
import { serve } from './platform/worker-server.ts'

type Cluster = typeof import('./session/worker/service.ts')

const SERVICES = import.meta.glob<object>('./features/*/service.ts')

/** These register themselves, under the name of their file. */
const PARTS = import.meta.glob(['../../engine/parts/*.ts', '!**/index.ts', './session/worker/lazy/*.ts'])

const partNamed = (name: string): (() => Promise<unknown>) | undefined =>
  PARTS[`../../engine/parts/${name}.ts`] ?? PARTS[`./session/worker/lazy/${name}.ts`]

/** A feature's part is named by its path, such as `map/queries`. */
const FEATURE_PARTS = import.meta.glob<object>([
  './features/*/*queries.ts',
  './features/{pictures,figures/diagrams}/*/data.ts',
])

async function importPart(name: string): Promise<object | undefined> {
  const ofFeature = FEATURE_PARTS[`./features/${name}.ts`]
  return ofFeature ? ofFeature() : void (await partNamed(name)!())
}

/** A failure is reported later, by the work that needs the part. */
const preload = (parts: readonly string[]): Promise<unknown> => Promise.allSettled(parts.map(importPart))

function clusterService(): Pick<Cluster, 'command' | 'query'> {
  const cluster = downloaded(import('./session/worker/service.ts'))
  // Each call reports a failure.
  cluster.then(({ startClock }) => startClock(), console.warn)
  // Every scene and every command needs it. The first frame of a built-in cluster does not wait for it.
  void preload(['terminal'])
  let ready = cluster
  return {
    async command(command) {
      // A scene is built again from its start after each part that it finds missing.
      if ('origin' in command) ready = Promise.all([ready, preload(command.origin.parts ?? [])]).then(() => cluster)
      return (await ready).command(command)
    },
    query: async (...args) => (await ready).query(...args),
  }
}

const service =
  self.name === 'cluster'
    ? Promise.resolve(clusterService())
    : downloaded(SERVICES[`./features/${self.name}/service.ts`]!())

serve(service, importPart)
