/** Redis's snapshot and append-only file. Both hold the keys as JSON. */
import { absolutePath } from '../../shell/command.ts'
import { tryObject } from '../../std/foreign-data.ts'
import { reasonOf, serverFiles } from '../entrypoint.ts'
import { WRITE } from '../file-permissions.ts'
import { isFileError } from '../file-tree.ts'
import type { ProgramHost } from '../program.ts'
import type { RedisState } from './commands.ts'
import { type Settings, settingValue } from './settings.ts'

export type Keyspace = Pick<RedisState, 'values' | 'expiries'>

export const encodeKeyspace = ({ values, expiries = {} }: Keyspace): string => JSON.stringify({ values, expiries })

export function decodeKeyspace(text: string): Keyspace | undefined {
  const { values, expiries = {} } = tryObject<Keyspace>(text, 'values') ?? {}
  return values ? { values, expiries } : undefined
}

const directoryOf = (host: ProgramHost, settings: Settings): string =>
  absolutePath(host.workingDirectory, settingValue(settings, 'dir'))

const APPEND_ONLY_FILE = 'appendonly.aof.1.incr.aof'

export const isAppendOnly = (settings: Settings): boolean => settingValue(settings, 'appendonly') === 'yes'

/** With `appendonly yes`, the snapshot is not read. */
export function loadKeyspace(host: ProgramHost, settings: Settings): Keyspace | undefined {
  const name = isAppendOnly(settings) ? `appendonlydir/${APPEND_ONLY_FILE}` : settingValue(settings, 'dbfilename')
  const text = serverFiles(host, 'redis').read(`${directoryOf(host, settings)}/${name}`)
  return isFileError(text) || host.isReplayingWith('lenient-redis') ? undefined : decodeKeyspace(text)
}

/** Returns the log of a failure. */
export function writeAppendOnlyFile(host: ProgramHost, state: RedisState): string | undefined {
  const files = serverFiles(host, 'redis')
  const directory = `${directoryOf(host, state.settings)}/appendonlydir`
  const notCreated = files.stat(directory) ? undefined : files.makeDirectory(directory)
  if (notCreated?.problem === 'ENOENT') return undefined
  if (notCreated) return `1:M # Can't open or create append-only dir appendonlydir: ${reasonOf(notCreated)}\n`
  const failed = files.write(`${directory}/${APPEND_ONLY_FILE}`, encodeKeyspace(state))
  return failed && `1:M # Can't open the append-only file ${APPEND_ONLY_FILE}: ${reasonOf(failed)}\n`
}

export const SNAPSHOT_SAVED = '1:M * DB saved on disk\n'

/** Returns the log. */
export function writeSnapshot(host: ProgramHost, state: RedisState): string {
  const files = serverFiles(host, 'redis')
  const directory = directoryOf(host, state.settings)
  const failed =
    files.access(directory, WRITE) ??
    files.write(`${directory}/${settingValue(state.settings, 'dbfilename')}`, encodeKeyspace(state))
  return failed
    ? `1:M # Failed opening the temp RDB file temp-1.rdb (in server root dir ${directory}) for saving: ${reasonOf(failed)}\n`
    : SNAPSHOT_SAVED
}
