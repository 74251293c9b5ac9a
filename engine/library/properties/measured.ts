/** Says what a predicate saw, for the message of a violation. It calls the predicate again, with arguments that record each read. */
import { keyOf } from '../../api/object.ts'
import { nameOfObject } from '../../search/property.ts'
import { isRecord } from '../../std/json-value.ts'
import type { KubernetesObject } from '../resource-types.ts'
import type { TrafficReport } from '../traffic/types.ts'

const MAX_READS = 6
const MAX_VALUE_LENGTH = 80

/** By the expression that was read, such as `get("deployment", "web").status.readyReplicas`, what to say about it. */
type Reads = Map<string, string>

const rounded = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(4)))

function valueText(value: unknown): string {
  if (typeof value === 'number') return String(rounded(value))
  const text = JSON.stringify(value) ?? 'undefined'
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

function trafficText({ sent, failed, errorRate, causes: [cause] }: TrafficReport): string {
  const mainCause = cause ? `, main cause: ${cause.reason} at ${cause.subject}` : ''
  return `${rounded(failed)} of ${Math.round(sent)} requests failed (error rate ${rounded(100 * errorRate)}%${mainCause})`
}

const isApiObject = (value: unknown): value is KubernetesObject =>
  isRecord(value) && typeof value.kind === 'string' && isRecord(value.metadata)

/** An item of a list is easier to recognise by its name than by its index. */
function pathOf(parent: string, container: object, key: string, value: unknown): string {
  if (!Array.isArray(container) || key === 'length') return parent ? `${parent}.${key}` : key
  if (isApiObject(value)) return `(${nameOfObject(value.kind, keyOf(value))})`
  const label = isRecord(value) ? ['type', 'name'].find((field) => typeof value[field] === 'string') : undefined
  return `${parent}[${label ? `${label}=${(value as Record<string, string>)[label]}` : key}]`
}

/** Records that `value` was read at `path`, and returns a stand-in for it that records the reads of its parts. */
function recording(reads: Reads, path: string, value: unknown): unknown {
  if (typeof value === 'function')
    return (...args: readonly unknown[]): unknown => {
      const call = `${path}(${args.map(valueText).join(', ')})`
      const result = value(...args)
      if (path === 'traffic') reads.set(`${call}:`, trafficText(result))
      return recording(reads, call, result)
    }
  if (path) reads.set(path, isApiObject(value) ? 'exists' : `is ${valueText(value)}`)
  if (typeof value !== 'object' || value === null) return value
  // The target is a copy, because a proxy of a frozen object must return the original fields.
  return new Proxy(Array.isArray(value) ? [...value] : { ...value }, {
    get(target, key) {
      const part: unknown = Reflect.get(target, key)
      if (typeof key === 'symbol' || (key in target && !Object.hasOwn(target, key))) return part
      reads.delete(path)
      return recording(reads, pathOf(path, target, key, part), part)
    },
  })
}

/** The last reads are kept, because a predicate that searches a list stops at the item that decides. */
export function measuredBy(predicate: (...args: readonly unknown[]) => unknown, args: readonly unknown[]): string {
  const reads: Reads = new Map()
  try {
    predicate(...args.map((argument) => recording(reads, '', argument)))
  } catch {
    // A proxy cannot stand in everywhere, as in structuredClone. The reads up to there are still true.
  }
  const all = [...reads].map(([path, text]) => `${path} ${text}`)
  const omitted = all.length > MAX_READS ? [`${all.length - MAX_READS} earlier values`] : []
  return [...omitted, ...all.slice(-MAX_READS)].join('; ')
}
