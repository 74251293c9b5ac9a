/** What the control endpoints do to a served world. */
import { setImmediate } from 'node:timers/promises'
import type { Status } from '../../engine/api/status.ts'
import { badRequest } from '../../engine/apiserver/status-errors.ts'
import { loadWorld, saveWorld } from '../../engine/cluster/save.ts'
import { parseDuration } from '../../engine/std/duration.ts'
import { hasSorted, sortedKeys } from '../../engine/std/sorted.ts'
import { END_OF_TIME } from '../../engine/std/time.ts'
import type { LiveWorld } from '../live-world.ts'
import { unknownName } from '../suggest.ts'
import { restoreConflict, restored } from './restore.ts'

export interface Controlled {
  readonly live: LiveWorld
  /** The speed at which a paused clock resumes. */
  readonly speed: number
  /** Ends exec, attach, port-forward and log streams. */
  readonly closeStreams: () => void
}

export interface Call {
  readonly query: URLSearchParams
  readonly body: string
  /** Whether the client has disconnected. */
  readonly isCancelled: () => boolean
}

/** An error, a document, or nothing, for which the cluster's status is sent. */
export type Outcome = Status | string | undefined

interface Operation {
  readonly method: 'GET' | 'POST'
  readonly run: (target: Controlled, call: Call) => Outcome | Promise<Outcome>
}

/** Other requests are served between batches, so watchers keep up. */
async function advance({ live }: Controlled, { query, isCancelled }: Call): Promise<Outcome> {
  const text = query.get('duration') ?? ''
  const duration = parseDuration(text)
  if (typeof duration === 'string' || duration < 0)
    return badRequest(`invalid duration "${text}". Use a positive one with a unit, such as 30s, 5m or 1h30m`)
  const until = live.now().now + Math.round(duration)
  if (until > END_OF_TIME) return badRequest(`the duration "${text}" ends after the year 9999`)
  while (!live.skipTo(until) && !isCancelled()) await setImmediate()
  return undefined
}

const nodeOperation = (...types: readonly ('machine/crashed' | 'machine/booted')[]): Operation => ({
  method: 'POST',
  run({ live }, { query }) {
    const [machine, { machines }] = [query.get('name') ?? '', live.now()]
    if (machines.size === 0) return badRequest(`cannot find node "${machine}": no node has a simulated kubelet`)
    if (!hasSorted(machines, machine))
      return badRequest(unknownName('node', machine, sortedKeys(machines), { shouldList: machines.size <= 20 }))
    for (const type of types) live.act({ type, machine })
    return undefined
  },
})

function restore({ live, closeStreams }: Controlled, { body }: Call): Outcome {
  const snapshot = loadWorld(body)
  if (typeof snapshot === 'string') return badRequest(snapshot)
  const conflict = restoreConflict(live.now(), snapshot)
  if (conflict) return badRequest(conflict)
  closeStreams()
  return live.change((current) => [restored(current, snapshot), undefined])
}

export const OPERATIONS: ReadonlyMap<string, Operation> = new Map<string, Operation>([
  ['status', { method: 'GET', run: () => undefined }],
  ['advance', { method: 'POST', run: advance }],
  ['pause', { method: 'POST', run: ({ live }) => void live.setSpeed(0) }],
  ['resume', { method: 'POST', run: ({ live, speed }) => void live.setSpeed(speed) }],
  ['crash-node', nodeOperation('machine/crashed')],
  ['restart-node', nodeOperation('machine/crashed', 'machine/booted')],
  ['snapshot', { method: 'GET', run: ({ live }) => saveWorld(live.now()) }],
  ['restore', { method: 'POST', run: restore }],
])
