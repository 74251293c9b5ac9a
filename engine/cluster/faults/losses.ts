/** Requests that get lost on the way, as many as a fault said, and clients that die of having sent one. */
import { schedule } from '../../std/agenda.ts'
import { deleteSorted, getSorted, setSorted } from '../../std/sorted.ts'
import type { World } from '../world.ts'

export interface LostRequest {
  readonly world: World
  /** The request itself got through. */
  readonly answer: boolean
}

/** Whether the next request of this client is lost; undefined when it is not. */
export function loseRequest(world: World, client: string): LostRequest | undefined {
  const lost = getSorted(world.faults.losing, client)
  if (!lost) return undefined
  const left = lost.count - 1
  const losing =
    left > 0
      ? setSorted(world.faults.losing, client, { ...lost, count: left })
      : deleteSorted(world.faults.losing, client)
  return { world: { ...world, faults: { ...world.faults, losing } }, answer: lost.answer }
}

/** Between its last write and its death a client gets nothing more through. */
export const isDying = (world: World, client: string): boolean =>
  (getSorted(world.faults.doomed, client)?.writes ?? 0) < 0

/** One more request of this client has been carried out: it may have been the last before it is killed. */
export function survive(world: World, client: string): World {
  const doom = getSorted(world.faults.doomed, client)
  if (!doom) return world
  const doomed = setSorted(world.faults.doomed, client, { ...doom, writes: doom.writes - 1 })
  const counted = { ...world, faults: { ...world.faults, doomed } }
  if (doom.writes > 0) return counted
  const { restartAfter } = doom
  return {
    ...counted,
    agenda: schedule(world.agenda, world.now, { type: 'component/crashed', client, restartAfter }),
  }
}
