/** The entry point of the built library. It adds a prebuilt default cluster, the disk, sockets, and the texts of `kubectl explain`. */

import { remarkTexts } from '#shared/files/report.ts'
import type { Remark } from '#shared/files/rules.ts'
import {
  type check as checkInMemory,
  type clusterFrom as clusterFromWorld,
  type findRisks as findRisksInMemory,
  loadWorld,
  type World,
} from '../engine/index.ts'
import { checkOn } from '../engine/library/check.ts'
import type { Disk } from '../engine/library/check-input.ts'
import { clusterFactory, continueCluster, type ReadFolder } from '../engine/library/cluster.ts'
import type { ExploreProcess } from '../engine/library/process-types.ts'
import { findRisksOn } from '../engine/library/risks.ts'
import type { Listen } from '../engine/library/state.ts'
import { repositoryOf } from './base/repository.ts'
import { findConfig } from './check/find-config.ts'
import { diskFiles } from './disk/files.ts'
import { readFolder } from './disk/read-folder.ts'
import { cacheFolder } from './fetch/cache.ts'
import { withCache } from './fetch/mount.ts'
import { throwFromLibrary, withLibraryErrors } from './library-errors.ts'
import { importFile } from './process/import-file.ts'
import { loadInstalledDescriptions } from './simulation/descriptions.ts'

/** The default cluster, saved by the build. Starting it would cost every test file a tenth of a second. */
declare const USUAL_WORLD: string

/** The bundle reaches Node's modules through `getBuiltinModule`, which browsers lack. */
const hasDisk = typeof globalThis.process?.getBuiltinModule === 'function'

/**
 * The server is a separate file of the package, which is loaded by its relative path. A user who bundles tests that
 * call `listen` must therefore mark the package `kubefold` as external.
 */
const listen: Listen = async (state, options) => {
  if (!globalThis.process?.versions?.node) throw new Error('listen: serving a cluster needs Node.js.')
  const server = await importFile('./cluster-server.js')
  return (server as typeof import('./serve/cluster-server.ts'))
    .serveCluster(state, options)
    .then(withLibraryErrors, throwFromLibrary)
}

export const exploreProcess: ExploreProcess = async (exploration, options) => {
  if (!globalThis.process?.versions?.node) throw new Error('exploreProcess: starting a process needs Node.js.')
  const module = await importFile('./explore-process.js')
  return (module as typeof import('./explore/process/library.ts'))
    .exploreProcess(exploration, options)
    .catch(throwFromLibrary)
}

/** The remarks that a test would not expect. Every repository has ignored and binary files. */
const WARNED: readonly Remark[] = ['unreadable', 'outside', 'large', 'converted']

const filesOfFolder: ReadFolder = (path) => {
  const imported = readFolder(path)
  if (typeof imported === 'string') throw new Error(`cluster: the option "files" names "${path}". ${imported}`)
  const remarks = new Map([...imported.remarks].filter(([kind]) => WARNED.includes(kind)))
  for (const text of remarkTexts(remarks, 'en')) process.emitWarning(`cluster: files of "${path}": ${text}`)
  return imported.files
}

export const cluster = clusterFactory(
  () => loadWorld(USUAL_WORLD) as World,
  listen,
  hasDisk ? filesOfFolder : undefined,
)

export const clusterFrom: typeof clusterFromWorld = (world, options) => continueCluster(listen, world, options)

const mountCache: NonNullable<Disk['mountCache']> = (files, folder) => withCache(files, cacheFolder(folder))

const disk = (): Disk | undefined => (hasDisk ? { files: diskFiles, findConfig, mountCache, repositoryOf } : undefined)

export const check: typeof checkInMemory = (input, options) => checkOn(disk(), input, options)

export const findRisks: typeof findRisksInMemory = (input, options) => findRisksOn(disk(), input, options)

loadInstalledDescriptions()

export * from '../engine/index.ts'
