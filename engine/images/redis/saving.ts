/**
 * When Redis saves its keys, and what it refuses while it cannot.
 *
 * Upstream: serverCron, writeCommandsDeniedByDiskError and finishShutdown in src/server.c of redis 7.4
 * Left out: a timer. The snapshot of a save point is written when the next command arrives.
 */
import { seconds } from '../../std/time.ts'
import type { ProgramHost } from '../program.ts'
import type { RedisState } from './commands.ts'
import { isAppendOnly, SNAPSHOT_SAVED, writeAppendOnlyFile, writeSnapshot } from './persistence.ts'
import { settingValue } from './settings.ts'

export type Logged = readonly [state: RedisState, log: string]

const RETRY_DELAY = seconds(5)

export const hasSavePoints = ({ settings }: RedisState): boolean => settingValue(settings, 'save') !== ''

/** A failure of SAVE does not stop writes, but that of a background save does. */
export function save(state: RedisState, host: ProgramHost, isInBackground: boolean): Logged {
  const log = writeSnapshot(host, state)
  const { saveFailedAt: _, ...rest } = state
  if (log === SNAPSHOT_SAVED) return [{ ...rest, savedAt: host.now(), changes: 0 }, log]
  return isInBackground
    ? [{ ...state, saveFailedAt: host.now() }, `${log}1:M # Background saving error\n`]
    : [state, log]
}

/** A save point such as `300 100` is due after 300 seconds, if there were 100 changes. */
export function saveIfDue(state: RedisState, host: ProgramHost): Logged {
  const { savedAt = host.now(), changes = 0, saveFailedAt, settings } = state
  if (saveFailedAt !== undefined && host.now() - saveFailedAt <= RETRY_DELAY) return [state, '']
  const [, period, count] =
    [...settingValue(settings, 'save').matchAll(/(\d+) (\d+)/g)].find(
      (point) => changes >= Number(point[2]) && host.now() - savedAt > seconds(Number(point[1])),
    ) ?? []
  if (period === undefined) return [state, '']
  const [next, log] = save(state, host, true)
  return [next, `1:M * ${count} changes in ${period} seconds. Saving...\n${log}`]
}

export function syncAppendOnlyFile(state: RedisState, host: ProgramHost): Logged {
  const { appendError: _, ...rest } = state
  const log = isAppendOnly(state.settings) ? writeAppendOnlyFile(host, state) : undefined
  return log ? [{ ...rest, appendError: log.trim().split(': ').at(-1)! }, log] : [rest, '']
}

const CANNOT_SAVE =
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error."

/** The reply to writes and to PING while the server cannot persist. */
export function diskError(state: RedisState): string | undefined {
  const stopsWrites = settingValue(state.settings, 'stop-writes-on-bgsave-error') === 'yes'
  if (state.saveFailedAt !== undefined && stopsWrites && hasSavePoints(state)) return CANNOT_SAVE
  return state.appendError && `MISCONF Errors writing to the AOF file: ${state.appendError}`
}
