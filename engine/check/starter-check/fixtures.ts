/** The first Check for some objects, on two nodes. */
import { readConfig } from '../config/read.ts'
import type { Config } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { generateStarter } from './starter-check.ts'

export const textOf = (objects: readonly object[]) => objects.map((one) => JSON.stringify(one)).join('\n---\n')

export const EMPTY = {
  name: 'a',
  sources: [{ path: 'app.yaml' }],
  targets: [],
  restarted: [],
  images: [],
  rules: [],
  faults: [],
}

const { config } = readConfig('cluster: {nodes: [{count: 2}]}') as { config: Config }

export const starterFor = (objects: readonly object[]) =>
  generateStarter({
    files: memoryFiles({ 'app.yaml': textOf(objects) }),
    file: 'check.yaml',
    name: 'a',
    sources: EMPTY.sources,
    environment: { config, existing: [] },
    builtImages: [],
  })
