/**
 * Redis configuration from a file, command-line options and CONFIG SET.
 *
 * Upstream: src/config.c of redis 7.4
 * Left out: the effects of the settings that are not in MODELLED, and the validation of most values.
 */

import { matchesPattern } from '../../shell/pattern.ts'
import { raiseIgnored } from '../../std/notice.ts'
import { getOwn, hasOwn } from '../../std/own.ts'
import realSettings from './real-settings.generated.json' with { type: 'json' }

/** The settings that were given a value. */
export type Settings = Readonly<Record<string, string>>

const DEFAULTS: Settings = realSettings

export const isRealSetting = (name: string): boolean => hasOwn(DEFAULTS, name)

export const settingValue = (settings: Settings, name: keyof typeof realSettings): string =>
  getOwn(settings, name) ?? realSettings[name]

const MODELLED =
  /^(?:appendonly|bind|daemonize|dbfilename|dir|masterauth|port|protected-mode|replicaof|requirepass|save|stop-writes-on-bgsave-error)$/

/** A line of the log that names the settings that have changed and have no effect, or ''. */
export function ignoredSettingsWarning(settings: Settings, before: Settings = {}): string {
  const names = Object.keys(settings).filter(
    (name) => !MODELLED.test(name) && settings[name] !== (getOwn(before, name) ?? getOwn(DEFAULTS, name)),
  )
  return names.length > 0
    ? raiseIgnored(`1:M # WARNING: kubefold does not model the effect of ${names.join(', ')}; ignored\n`)
    : ''
}

const POLICIES =
  'volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction'

const isBoolean = (name: string): boolean =>
  ['appendonly', 'cluster-enabled', 'daemonize', 'protected-mode', 'stop-writes-on-bgsave-error'].includes(name)

export function valueProblem(name: string, value: string): string | undefined {
  if (isBoolean(name) && !/^(?:yes|no)$/i.test(value)) return "argument must be 'yes' or 'no'"
  if (name === 'port' && !/^\d+$/.test(value)) return "argument couldn't be parsed into an integer"
  if (name === 'maxmemory' && !/^\d*[kmg]?b?$/i.test(value)) return 'argument must be a memory value'
  const isUnknownPolicy = name === 'maxmemory-policy' && !POLICIES.split(', ').includes(value.toLowerCase())
  return isUnknownPolicy ? `argument(s) must be one of the following: ${POLICIES}` : undefined
}

const UNITS: Readonly<Record<string, number>> = {
  k: 1000,
  kb: 1024,
  m: 1000 ** 2,
  mb: 1024 ** 2,
  g: 1000 ** 3,
  gb: 1024 ** 3,
}

/** Converts `maxmemory` values such as `2mb` to bytes. */
function normalizeValue(name: string, value: string): string {
  if (isBoolean(name)) return value.toLowerCase()
  const [, digits = '', unit = ''] = /^(\d+)([a-z]+)$/i.exec(value) ?? []
  const size = getOwn(UNITS, unit.toLowerCase())
  return name === 'maxmemory' && size ? String(Number(digits) * size) : value
}

export function withSetting(settings: Settings, written: string, value: string): Settings {
  const name = written.toLowerCase().replace(/^slaveof$/, 'replicaof')
  return { ...settings, [name]: normalizeValue(name, value) }
}

/** The settings that match a glob, as alternating names and values. */
export const matchSettings = (settings: Settings, pattern: string): readonly string[] =>
  Object.entries({ ...DEFAULTS, ...settings })
    .filter(([name]) => isRealSetting(name) && matchesPattern(name, pattern.toLowerCase()))
    .flat()
