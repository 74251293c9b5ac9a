/** The stages in which a figure plays requests. One request stops at each station, and several take a stage in turn. */
import type { HttpRouting, Trip } from './data.ts'

export type Station = 'client' | 'proxy' | 'host' | 'rule' | 'service' | 'pod' | 'response'

export function stationsOf({ code, rule, service, pod }: Trip): readonly Station[] {
  const stations: readonly (Station | false)[] = [
    'client',
    'proxy',
    code !== undefined && 'host',
    code !== undefined && 'rule',
    rule !== undefined && service !== undefined && 'service',
    pod !== undefined && 'pod',
    'response',
  ]
  return stations.filter((station) => station !== false)
}

export const stageCount = (data: HttpRouting): number =>
  data.trips.length > 1 ? data.trips.length + 1 : stationsOf(data.trips[0]!).length

/** The requests that have ended at this stage. */
export function endedTrips(data: HttpRouting, stage: number): readonly Trip[] {
  if (data.trips.length > 1) return data.trips.slice(0, stage)
  return stage >= stageCount(data) - 1 ? data.trips : []
}
