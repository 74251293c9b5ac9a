/** Becomes dist/cli/cluster-server.js, which the library loads for `listen`. */
import { importBundle } from './bundle.ts'

export const { serveCluster } = await (await importBundle()).clusterServer()
