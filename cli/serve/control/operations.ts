/** Implements the server side of `kubefold ctl`: the clock, fault injection, snapshots and restores. */
import { setImmediate } from 'node:timers/promises'
import type { Status } from '../../../engine/api/status.ts'
import { badRequest } from '../../../engine/apiserver/status-errors.ts'
import { loadWorld, saveWorld } from '../../../engine/cluster/save.ts'
import type { World } from '../../../engine/cluster/world.ts'
import type { ClientFaults } from '../../../engine/library/client-fault-types.ts'
import {
  type Fault,
  injectionFacts,
  recoveryFacts,
  scheduleRecovery,
  targetsOf,
  targetTypeOf,
} from '../../../engine/search/faults/catalogue.ts'
import { isClientFaultKind } from '../../../engine/search/faults/client-faults.ts'
import { faultsOnTargets } from '../../../engine/search/faults/find-target.ts'
import { FAULT_KINDS, type FaultKind, hasDuration, isFaultKind } from '../../../engine/search/faults/kinds.ts'
import { parseDuration } from '../../../engine/std/duration.ts'
import { END_OF_TIME, type Millis } from '../../../engine/std/time.ts'
import { unknownName } from '../../arguments/suggest.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import { restoreConflict, restored } from './restore.ts'
import { answerWhy } from './why.ts'

export interface Controlled {
  readonly live: LiveWorld
  /** The speed at which a paused clock resumes. */
  readonly speed: number
  /** Ends exec, attach, port-forward and log streams. */
  readonly closeStreams: () => void
  readonly faults?: ClientFaults | undefined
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

function durationFrom({ now }: World, text: string): Millis | Status {
  const duration = parseDuration(text)
  if (typeof duration === 'string' || duration < 0)
    return badRequest(`invalid duration "${text}". Use a positive one with a unit, such as 30s, 5m or 1h30m`)
  const rounded = Math.round(duration)
  return now + rounded > END_OF_TIME ? badRequest(`the duration "${text}" ends after the year 9999`) : rounded
}

/** Other requests are served between batches, so watchers keep up. */
async function advance({ live }: Controlled, { query, isCancelled }: Call): Promise<Outcome> {
  const world = live.now()
  const duration = durationFrom(world, query.get('duration') ?? '')
  if (typeof duration !== 'number') return duration
  const until = world.now + duration
  while (!live.skipTo(until) && !isCancelled()) await setImmediate()
  return undefined
}

const MAX_LISTED = 20

function unknownTarget(world: World, kind: FaultKind, target: string): Status {
  const type = targetTypeOf(kind)
  const targets = targetsOf(world, kind)
  if (targets.length > 0)
    return badRequest(unknownName(type, target, targets, { shouldList: targets.length <= MAX_LISTED }))
  const cause = type === 'node' ? 'no node has a simulated kubelet' : `the cluster has no ${type}`
  return badRequest(`cannot find ${type} "${target}": ${cause}`)
}

/** `NodeCrash` without a scheduled end: the node stays down, or boots again at once. */
const nodeOperation = ({ reboots }: { readonly reboots: boolean }): Operation => ({
  method: 'POST',
  run({ live }, { query }) {
    const target = query.get('name') ?? ''
    const world = live.now()
    const [fault] = faultsOnTargets<Fault>(world, { fault: 'NodeCrash', target, duration: 0 })
    if (fault?.target !== target) return unknownTarget(world, 'NodeCrash', target)
    for (const fact of [...injectionFacts(world, fault), ...(reboots ? recoveryFacts(fault) : [])]) live.act(fact)
    return undefined
  },
})

const DEFAULT_FAULT_DURATION = '10s'

function inject({ live }: Controlled, { query }: Call): Outcome {
  const kind = query.get('fault') ?? ''
  const written = query.get('target') ?? ''
  if (isClientFaultKind(kind) && !isFaultKind(kind))
    return badRequest(`${kind} applies only to a real client. Write the target as user/NAME`)
  if (!isFaultKind(kind)) return badRequest(unknownName('fault', kind, FAULT_KINDS))
  if (!hasDuration(kind) && query.has('duration')) return badRequest(`${kind} happens once. Remove the duration`)
  const world = live.now()
  const duration = hasDuration(kind) ? durationFrom(world, query.get('duration') ?? DEFAULT_FAULT_DURATION) : 0
  if (typeof duration !== 'number') return duration
  const faults = faultsOnTargets(world, { fault: kind, target: written, duration })
  if (faults.length === 0) return unknownTarget(world, kind, written)
  for (const fact of faults.flatMap((fault) => injectionFacts(world, fault))) live.act(fact)
  return live.change((current) => [faults.reduce(scheduleRecovery, current), undefined])
}

/** Its errors are those of the library, which start with the name of the method. */
const clientOperation = (
  method: Operation['method'],
  run: (faults: ClientFaults, call: Call) => unknown,
): Operation => ({
  method,
  run({ faults }, call) {
    if (!faults) return badRequest('this server cannot inject faults into clients')
    try {
      return JSON.stringify(run(faults, call))
    } catch (error) {
      return badRequest((error as Error).message.replace(/^\w+: /, ''))
    }
  },
})

function clearFaults(faults: ClientFaults, { query }: Call): void {
  const id = query.get('id')
  if (id !== null && !/^\d+$/.test(id)) throw new Error(`invalid id "${id}". Use a number from the list of faults`)
  faults.clearFaults(id === null ? undefined : Number(id))
}

function restore({ live, closeStreams, faults }: Controlled, { body }: Call): Outcome {
  const snapshot = loadWorld(body)
  if (typeof snapshot === 'string') return badRequest(snapshot)
  const conflict = restoreConflict(live.now(), snapshot)
  if (conflict) return badRequest(conflict)
  closeStreams()
  faults?.clearFaults()
  return live.change((current) => [restored(current, snapshot), undefined])
}

export const OPERATIONS: ReadonlyMap<string, Operation> = new Map<string, Operation>([
  ['status', { method: 'GET', run: () => undefined }],
  ['advance', { method: 'POST', run: advance }],
  ['pause', { method: 'POST', run: ({ live }) => void live.setSpeed(0) }],
  ['resume', { method: 'POST', run: ({ live, speed }) => void live.setSpeed(speed) }],
  ['crash-node', nodeOperation({ reboots: false })],
  ['restart-node', nodeOperation({ reboots: true })],
  ['inject', { method: 'POST', run: inject }],
  ['inject-client', clientOperation('POST', (faults, { body }) => ({ id: faults.injectFault(JSON.parse(body)) }))],
  ['faults', clientOperation('GET', (faults) => ({ items: faults.listFaults() }))],
  ['clear-faults', clientOperation('POST', clearFaults)],
  ['why', { method: 'GET', run: ({ live }, { query }) => answerWhy(live.now(), query) }],
  ['snapshot', { method: 'GET', run: ({ live }) => saveWorld(live.now()) }],
  ['restore', { method: 'POST', run: restore }],
])
