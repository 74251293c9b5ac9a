/** The temporary files and folders of a fetch, or of a connection to a cluster. They are removed when it is interrupted, or by the next one if it was killed. */

import type { ChildProcess } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { lstatSync, mkdirSync, readdirSync, readlinkSync, rmSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { ENDING_SIGNALS, raiseAgain } from '../process/signals.ts'
import { deliverSignals, holdSignals } from './hold-signals.ts'

/** No download takes this long. */
const ABANDONED_AFTER_MILLIS = 24 * 60 * 60 * 1000

/** Containers may share a folder, and a process ID means something only in its own host and PID namespace. */
function processScope(): string {
  let namespace = ''
  try {
    namespace = readlinkSync('/proc/self/ns/pid')
  } catch {
    // Only Linux has PID namespaces.
  }
  return createHash('sha256').update(`${hostname()} ${namespace}`).digest('hex').slice(0, 8)
}

/** A unique name that says which process owns the file. */
export const temporaryName = (pid: number = process.pid): string =>
  `kubefold-fetch-${processScope()}-${pid}-${randomUUID()}`

const TEMPORARY_NAME = /^kubefold-fetch-([\da-f]{8})-(\d+)-[\da-f-]{36}$/

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}

/** A failure is ignored, because the next fetch tries again. */
function remove(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true, maxRetries: 3 })
  } catch {}
}

function isAbandoned(parent: string, name: string): boolean {
  const [, scope, pid] = TEMPORARY_NAME.exec(name) ?? []
  const stats = scope === undefined ? undefined : lstatSync(join(parent, name), { throwIfNoEntry: false })
  if (!stats || (process.getuid && stats.uid !== process.getuid())) return false
  if (Date.now() - stats.mtimeMs > ABANDONED_AFTER_MILLIS) return true
  return scope === processScope() && !isRunning(Number(pid))
}

/** Removes what killed fetches of this user have left in a folder. */
export function removeAbandoned(parent: string): void {
  try {
    for (const name of readdirSync(parent)) if (isAbandoned(parent, name)) remove(join(parent, name))
  } catch {
    // The folder does not exist yet or cannot be read. Writing to it reports that.
  }
}

export interface TemporaryFolder {
  readonly path: string
  /** The processes that write to it. They are stopped before it is removed. */
  readonly writers: Set<ChildProcess>
}

const inUse = new Set<TemporaryFolder>()

function release(folder: TemporaryFolder): void {
  for (const writer of folder.writers) writer.kill()
  remove(folder.path)
  inUse.delete(folder)
  if (inUse.size > 0) return
  for (const signal of ENDING_SIGNALS) process.off(signal, onSignal)
  process.off('exit', releaseAll)
}

function releaseAll(): void {
  for (const folder of inUse) release(folder)
}

function onSignal(signal: NodeJS.Signals): void {
  releaseAll()
  raiseAgain(signal)
}

/** The listeners of `release` may have caught a signal that is not delivered yet, which would be lost with them. */
function releaseKeepingSignals(folder: TemporaryFolder): void {
  holdSignals()
  release(folder)
}

/** The caller must call `remove`, unless the process ends first. Before long synchronous work, it must then await `deliverSignals`. */
export function createTemporaryFolder(): { readonly folder: TemporaryFolder; readonly remove: () => void } {
  const folder: TemporaryFolder = { path: join(tmpdir(), temporaryName()), writers: new Set() }
  if (inUse.size === 0) {
    for (const signal of ENDING_SIGNALS) process.on(signal, onSignal)
    process.on('exit', releaseAll)
  }
  inUse.add(folder)
  try {
    mkdirSync(folder.path, { mode: 0o700 })
  } catch (error) {
    releaseKeepingSignals(folder)
    throw error
  }
  return { folder, remove: () => releaseKeepingSignals(folder) }
}

export async function withTemporaryFolder<Result>(use: (folder: TemporaryFolder) => Promise<Result>): Promise<Result> {
  const { folder, remove } = createTemporaryFolder()
  try {
    return await use(folder)
  } finally {
    remove()
    await deliverSignals()
  }
}
