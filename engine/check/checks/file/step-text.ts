/** Writes the settings of the steps `image` and `traffic` as they are written in a Check. */
import { formatDuration } from '../../../std/duration.ts'
import { flowText } from '../../schema/json-schema.ts'
import type { ImageChange, RateChange } from './check-file.ts'

/** In the first unit that gives a short and exact number, so that 10/m does not become 0.16666666666666666/s. */
export function rateText(perSecond: number): string {
  for (const [unit, length] of Object.entries({ s: 1, m: 60, h: 3600 })) {
    const count = Number((perSecond * length).toFixed(3))
    if (count / length === perSecond) return `${count}/${unit}`
  }
  return `${perSecond}/s`
}

export const rateChangeText = ({ rate, over }: RateChange): string =>
  over > 0 ? `rate: ${rateText(rate)}, over: ${formatDuration(over)}` : `rate: ${rateText(rate)}`

const DURATION_FIELDS = ['startup', 'cpu', 'latency', 'timeout', 'backoff', 'maxAge']

function memoryText(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20}Mi`
  return bytes % 2 ** 10 === 0 ? `${bytes / 2 ** 10}Ki` : String(bytes)
}

function settingText([name, value]: [string, unknown]): string {
  if (name === 'memoryBytes') return `memory: ${memoryText(value as number)}`
  if (DURATION_FIELDS.includes(name)) return `${name}: ${formatDuration(value as number)}`
  return `${flowText(name)}: ${settingValueText(value)}`
}

function settingValueText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(settingValueText).join(', ')}]`
  return typeof value === 'object' ? `{${Object.entries(value!).map(settingText).join(', ')}}` : flowText(value)
}

/** `startup: 20s, request: {latency: 3s}` */
export const imageChangeText = ({ startup, request, paths }: ImageChange): string =>
  Object.entries({ startup, request, paths })
    .filter(([, value]) => value !== undefined)
    .map(settingText)
    .join(', ')
