/** The entry point of the built library. It adds a prebuilt default cluster, the disk, and the texts of `kubectl explain`. */

import { type check as checkInMemory, loadWorld, type World } from '../engine/index.ts'
import { checkOn } from '../engine/library/check.ts'
import { clusterFactory } from '../engine/library/cluster.ts'
import { diskFiles } from './check/files.ts'
import { findConfig } from './check/find-config.ts'
import { loadInstalledDescriptions } from './descriptions.ts'

/** The default cluster, saved by the build. Starting it would cost every test file a tenth of a second. */
declare const USUAL_WORLD: string

export const cluster = clusterFactory(() => loadWorld(USUAL_WORLD) as World)

/** The bundle reaches Node's modules through `getBuiltinModule`, which browsers lack. */
const hasDisk = typeof globalThis.process?.getBuiltinModule === 'function'

export const check: typeof checkInMemory = (input, options) =>
  checkOn(hasDisk ? { files: diskFiles, findConfig } : undefined, input, options)

loadInstalledDescriptions()

export * from '../engine/index.ts'
