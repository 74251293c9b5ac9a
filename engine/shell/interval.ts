/** Parses the time intervals of sleep, watch and timeout. */
import type { Millis } from '../std/time.ts'

const UNITS: Readonly<Record<string, Millis>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** `1.5`, `30s`, `2m` in milliseconds. */
export function parseInterval(text: string): Millis | undefined {
  const match = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text)
  return match ? Math.round(Number(match[1]) * UNITS[match[2]!]!) : undefined
}
