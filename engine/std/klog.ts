/**
 * The klog line format: `E0105 09:10:00.000000       1 scraper.go:149] …`
 *
 * Upstream: k8s.io/klog/v2
 */
import { type Millis, unixTimestamp } from './time.ts'

export type LogLevel = 'E' | 'F' | 'I' | 'W'

/** `at` is a Unix time. The main process of a container has PID 1. */
export function klogLine(level: LogLevel, at: Millis, caller: string, text: string, process = 1): string {
  const [date = '', time = ''] = unixTimestamp(at).slice(0, -1).split('T')
  const [, month, day] = date.split('-')
  const micros = `${String(at % 1000).padStart(3, '0')}000`
  return `${level}${month}${day} ${time}.${micros} ${String(process).padStart(7)} ${caller}] ${text}\n`
}
