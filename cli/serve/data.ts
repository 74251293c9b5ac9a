/**
 * `kubefold serve --data`: starts a server whose cluster, credentials and port are kept in a folder.
 *
 * The cluster continues with its Pods still running. Every acknowledged write survives, even `kill -9`. The kubeconfig
 * keeps working until its certificates expire (`VALID_FOR_DAYS` in certificates.ts). The folder holds Secrets and keys
 * without encryption.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { mkdirSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { World } from '../../engine/cluster/world.ts'
import { EPOCH, hours } from '../../engine/std/time.ts'
import { EXIT, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { syncFolder, WriteError } from '../disk/write-files.ts'
import type { Persist } from '../simulation/live-world.ts'
import { type Certificates, generateCertificates, hasKeyIdentifier } from './certificates.ts'
import { createDataFile, type DataWriter, readDataFile, type Settings, type Stored } from './data-file.ts'
import { clusterFlagsOf, requireSameFlags } from './data-flags.ts'
import { lockFolder, type Unlock } from './data-lock.ts'
import { hostKeysOf, newSigningKeyText } from './host-keys.ts'
import { initialWorld } from './initial-world.ts'
import { type Server, type ServerOptions, startServer } from './server.ts'

const DATA_FILE = 'cluster.data'

export interface StoredServer extends Server {
  /** Whether the folder had a cluster already. */
  readonly isContinued: boolean
}

async function reserve(folder: string): Promise<Unlock> {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new UsageError(`--data "${folder}" is a file. Name a folder, which need not exist yet`)
  if (mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined) syncFolder(dirname(resolve(folder)))
  const unlock = await lockFolder(folder)
  if (unlock) return unlock
  throw new UsageError(`another server is using "${folder}". Stop it, or choose another folder for --data`)
}

/** The time that the server was stopped is skipped, not simulated: timers that came due in it fire now. */
const atCurrentTime = (world: World): World => ({ ...world, now: Math.max(world.now, Date.now() - EPOCH) })

async function usableCertificates(stored: Certificates | undefined): Promise<Certificates> {
  if (!stored) return generateCertificates()
  if (Date.parse(new X509Certificate(stored.authority.cert).validTo) > Date.now() + hours(24))
    return hasKeyIdentifier(stored.authority) ? stored : generateCertificates(stored.authority.key)
  console.error('Warning: the stored certificates expire within a day, and were replaced. Use the new kubeconfig.')
  return generateCertificates()
}

/** An earlier kubeconfig names the stored port, so that is used unless --port names another. With `--port 0` it is only preferred. */
async function startOnPort(args: ParsedArgs, world: World, options: ServerOptions, stored?: number): Promise<Server> {
  const isGiven = args.given.includes('port')
  if (stored === undefined || (isGiven && options.port !== 0)) return startServer(world, options)
  return startServer(world, { ...options, port: stored }).catch((error) => {
    if (!isGiven || !(error instanceof UsageError)) throw error
    console.error(`Warning: the previous port ${stored} is not available. Use the new kubeconfig.`)
    return startServer(world, options)
  })
}

/** As etcd does, the server stops when it cannot write, instead of acknowledging what it may lose. */
function writeOrExit(writer: DataWriter, world: World, path: string): void {
  try {
    writer.write(world)
  } catch (error) {
    console.error(`kubefold serve: cannot write "${path}": ${(error as Error).message}. The server has stopped.`)
    process.exit(EXIT.failed)
  }
}

async function start(folder: string, args: ParsedArgs, options: ServerOptions, unlock: Unlock): Promise<StoredServer> {
  const path = join(folder, DATA_FILE)
  const stored: Stored | undefined = statSync(path, { throwIfNoEntry: false }) && readDataFile(path)
  if (stored) requireSameFlags(args, stored.settings.flags, folder)
  const world = stored ? atCurrentTime(stored.world) : await initialWorld(args)
  const flags = stored?.settings.flags ?? clusterFlagsOf(args)
  const certificates = await usableCertificates(stored?.settings.certificates)
  const tokens = args.given.includes('token-auth-file') ? options.tokens! : new Map(stored?.settings.tokens)
  const signingKey = stored?.settings.signingKey ?? newSigningKeyText()
  const keys = hostKeysOf({ signingKey: createPrivateKey(signingKey) })
  // No client can be served until the next turn of the event loop, and by then the writer exists.
  let writer: DataWriter | undefined
  const persist: Persist = (next) => writer && writeOrExit(writer, next, path)
  const server = await startOnPort(
    args,
    world,
    { ...options, certificates, keys, tokens, persist },
    stored?.settings.port,
  )
  const settings: Settings = { port: server.port, certificates, signingKey, tokens: [...tokens], flags }
  try {
    writer = createDataFile(path, { settings, world: server.live.now() })
  } catch (error) {
    await server.close()
    throw error
  }
  async function close(): Promise<void> {
    await server.close()
    persist(server.live.now())
    writer?.close()
    writer = undefined
    unlock()
  }
  return { ...server, close, isContinued: stored !== undefined }
}

export async function startStoredServer(
  folder: string,
  args: ParsedArgs,
  options: ServerOptions,
): Promise<StoredServer> {
  if (folder === '') throw new UsageError('--data needs a value: --data DIR')
  let unlock: Unlock | undefined
  try {
    unlock = await reserve(folder)
    return await start(folder, args, options, unlock)
  } catch (error) {
    unlock?.()
    const { syscall, message } = error as NodeJS.ErrnoException
    throw syscall || error instanceof WriteError
      ? new UsageError(`cannot use "${folder}" for --data: ${message}`)
      : error
  }
}
