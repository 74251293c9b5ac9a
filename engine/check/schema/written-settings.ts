/** Writes parsed image rules and sources of traffic as users write them. It is the inverse of their schemas. */
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { formatDuration } from '../../std/duration.ts'
import type { JsonObject } from '../../std/json-value.ts'
import type { TrafficSource } from '../../traffic/settings.ts'

const DURATION_FIELD =
  /^(?:startup|from|to|exitAfter|drainAfter|cpu|latency|duration|timeout|backoff|maxAge|endpointDelay)$/

const MEBIBYTE = 2 ** 20

function writtenField([name, value]: [string, unknown]): [string, unknown] {
  if (typeof value !== 'number') return [name, written(value)]
  if (name === 'memoryBytes') return ['memory', value % MEBIBYTE === 0 ? `${value / MEBIBYTE}Mi` : `${value / 1024}Ki`]
  return [name, DURATION_FIELD.test(name) ? formatDuration(value) : value]
}

function written(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(written)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  // A call without settings is written as its URL.
  if (fields.length === 1 && 'url' in value) return value.url
  return Object.fromEntries(fields.map(writtenField))
}

export function writtenRule({ minStartup, milliCpu, defined: _, ...rule }: ImageRule): JsonObject {
  const range = minStartup !== undefined && { startup: { from: minStartup, to: rule.startup } }
  const cpu = milliCpu && Object.fromEntries(Object.entries(milliCpu).map(([phase, usage]) => [phase, `${usage}m`]))
  return written({ ...rule, ...range, cpu }) as JsonObject
}

export const writtenSource = (source: TrafficSource): JsonObject =>
  written({ ...source, rate: `${source.rate}/s` }) as JsonObject
