/** Faults that act on a client's requests: losing them, and crashing the client after a number of writes. */
import { schedule } from '../../std/agenda.ts'
import { deleteSorted, emptySorted, getSorted, hasSorted, setSorted } from '../../std/sorted.ts'
import type { World } from '../world.ts'

export interface LostRequest {
  readonly world: World
  /** The request took effect and only the response was lost. */
  readonly responseOnly: boolean
}

/** Consumes one pending loss for this client; undefined if its request is not lost. */
export function loseRequest(world: World, client: string): LostRequest | undefined {
  const lost = getSorted(world.faults.pendingLosses, client)
  if (!lost) return undefined
  const remaining = lost.count - 1
  const pendingLosses =
    remaining > 0
      ? setSorted(world.faults.pendingLosses, client, { ...lost, count: remaining })
      : deleteSorted(world.faults.pendingLosses, client)
  const lostResponses = lost.responseOnly && {
    lostResponses: setSorted(world.faults.lostResponses ?? emptySorted<true>(), client, true),
  }
  return {
    world: { ...world, faults: { ...world.faults, pendingLosses, ...lostResponses } },
    responseOnly: lost.responseOnly,
  }
}

/** Records that a controller has created the object with this uid, and has lost the response. */
export function recordUnconfirmedCreation(world: World, uid: string): World {
  const lostResponses = setSorted(world.faults.lostResponses ?? emptySorted<true>(), uid, true as const)
  return { ...world, faults: { ...world.faults, lostResponses } }
}

export const isUnconfirmedCreation = ({ faults: { lostResponses } }: World, uid: string): boolean =>
  lostResponses !== undefined && hasSorted(lostResponses, uid)

/** Whether the client has made its last write before a pending crash. It then sends nothing more. */
export const isCrashing = (world: World, client: string): boolean =>
  (getSorted(world.faults.pendingCrashes, client)?.writes ?? 0) < 0

/** Counts a write toward a pending crash, and schedules the crash after the last one. */
export function countWriteTowardCrash(world: World, client: string): World {
  const crash = getSorted(world.faults.pendingCrashes, client)
  if (!crash) return world
  const pendingCrashes = setSorted(world.faults.pendingCrashes, client, { ...crash, writes: crash.writes - 1 })
  const counted = { ...world, faults: { ...world.faults, pendingCrashes } }
  if (crash.writes > 0) return counted
  const { restartAfter } = crash
  return {
    ...counted,
    agenda: schedule(world.agenda, world.now, { type: 'component/crashed', client, restartAfter }),
  }
}
