/** What the HTTP routing picture shows at one stage. */
import type { HttpRouting, Trip } from './data.ts'
import { type Layout, layoutOf } from './layout.ts'
import { endedTrips, type Station, stationsOf } from './stages.ts'
import type { RouteStrings } from './strings.ts'

export interface Scene {
  readonly data: HttpRouting
  readonly layout: Layout
  readonly strings: RouteStrings
  /** The request that is under way, or the latest of several. */
  readonly trip: Trip
  /** The stations that it has reached. */
  readonly passed: readonly Station[]
  readonly ended: readonly Trip[]
}

export function sceneOf(data: HttpRouting, stage: number, strings: RouteStrings): Scene {
  const ended = endedTrips(data, stage)
  const trip = ended.at(-1) ?? data.trips[0]!
  const passed = stationsOf(trip).slice(0, ended.length > 0 ? undefined : stage + 1)
  return { data, layout: layoutOf(data), strings, trip, passed, ended }
}

export const isFailure = ({ code }: Trip): boolean => code === undefined || code >= 400

/** The proxy's own error pages begin with their status. */
export function responseText({ code, text }: Trip, strings: RouteStrings): string {
  if (code === undefined) return strings.errors[text] ?? text
  return text.startsWith(String(code)) ? text : `${code}: ${text}`
}

export const serviceLabel = (key: string): string => key.replace(/^default\//, '')
