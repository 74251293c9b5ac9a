/**
 * Injects the fault of a run at its fault point.
 *
 * A fault point with `verb` hits a write of the controller's process, one with `cacheStep` restarts the process with a stale cache after a
 * step, and any other begins before a step and lasts.
 */
import { storedName } from '../../../engine/apiserver/resources.ts'
import type { FaultPoint, NamedWrite } from '../../../engine/library/process-types.ts'
import type { ClientFaultKind } from '../../../engine/search/faults/client-faults.ts'
import { formatDuration } from '../../../engine/std/duration.ts'
import { matchesWildcard } from '../../../engine/std/wildcard.ts'
import type { ClientRequest, WriteDecision, WriteFailure } from '../../serve/client-faults/types.ts'
import { startProcess } from './lifecycle.ts'
import { expectRelist } from './relist.ts'
import { type ActiveRun, currentStep, fire, note, type ProcessWrite } from './run-state.ts'
import { isRoutine, nameOfWrite } from './traffic.ts'

const FAILURES: Readonly<Partial<Record<ClientFaultKind, readonly [WriteFailure, string]>>> = {
  WriteConflict: ['conflict', 'the next write fails with 409 Conflict'],
  ServerError: ['server-error', 'the next write fails with 500 InternalError'],
  RequestLoss: ['lose-request', 'the next write times out, and has no effect'],
  ResponseLoss: ['lose-response', 'the next write takes effect, but times out'],
}

const NO_STALE_READ =
  'In at least one run, StaleControllerRestart tested only the restart: the process made no read that may be stale, such as a list with resourceVersion=0.'

/** What happens to a write of the process. Undefined lets it pass, because it is not the one that the point names. */
function decide(run: ActiveRun, point: FaultPoint & NamedWrite, request: ClientRequest): WriteDecision | undefined {
  const step = currentStep(run)
  if (run.firedAt !== undefined || step.name !== point.step || isRoutine(run, request)) return undefined
  const isAlike = ({ verb, resource, object }: ProcessWrite['name']): boolean =>
    verb === point.verb && resource === point.resource && matchesWildcard(object, point.object)
  const earlier = step.writes.filter(({ name }) => isAlike(name)).length
  if (!isAlike(nameOfWrite(run, request)) || earlier + 1 < point.occurrence) return undefined
  if (point.fault === 'WriteConflict' && !request.canConflict) return undefined
  const failure = FAILURES[point.fault]
  if (failure) {
    fire(run, failure[1])
    return failure[0]
  }
  return {
    after({ hasEffect }) {
      if (!hasEffect || run.firedAt !== undefined) return false
      void run.session.kill()
      const downtime = formatDuration(run.prepared.spec.timing.downtime)
      fire(run, `the process is killed once the next write is stored, and is down for ${downtime} of simulated time`)
      return true
    },
  }
}

export function interceptWrites(run: ActiveRun): void {
  const { server, user } = run.session
  server.clients.intercept(user, (request) =>
    run.point && 'verb' in run.point ? decide(run, run.point, request) : undefined,
  )
}

/** Moves a shared run on to the point of the current step, if it has one. */
export function takeNextPoint(run: ActiveRun, laterPoints: readonly FaultPoint[] = []): void {
  const next = laterPoints.find(({ step }) => step === currentStep(run).name)
  if (!next) return
  if (run.firedAt !== undefined) {
    run.earlierPoints.push(run.point!)
    run.earlierFiredAt = run.firedAt
  }
  run.point = next
  run.exits = 0
  delete run.firedAt
}

/** A shared run that fails before its current point fires has failed with the previous one. */
export function returnToFiredPoint(run: ActiveRun): void {
  if (run.firedAt !== undefined || run.earlierFiredAt === undefined) return
  run.point = run.earlierPoints.pop()
  run.firedAt = run.earlierFiredAt
}

async function kill({ session }: ActiveRun): Promise<void> {
  session.server.clients.disconnect(session.user)
  await session.kill()
}

export async function injectBeforeStep(run: ActiveRun): Promise<void> {
  const { point, session } = run
  if (point?.step !== currentStep(run).name || 'verb' in point || 'cacheStep' in point) return
  if (point.fault === 'ControllerCrash') {
    fire(run, 'the process is killed, and stays down')
    run.isKeptDown = true
    run.endFault = () => {
      run.isKeptDown = false
    }
    return kill(run)
  }
  const resource = 'resource' in point ? point.resource : undefined
  const release = session.server.clients.holdEvents(session.user, resource && storedName(resource))
  fire(run, `the watch events${resource ? ` of ${resource}` : ''} are held back`)
  run.endFault = () => {
    const expire = point.fault === 'WatchDrop'
    note(run, 'FAULT', expire ? 'the watches expire, so the process lists again' : 'the watch events are sent')
    if (expire) expectRelist(run, resource)
    release({ expire })
  }
}

/** Returns whether it has restarted the process. */
export async function injectAfterStep(run: ActiveRun): Promise<boolean> {
  const { point, session } = run
  if (point?.step !== currentStep(run).name || !('cacheStep' in point)) return false
  const earlier = run.steps.find(({ name }) => name === point.cacheStep)
  const world = point.cacheFrom === 'start' ? earlier?.start : earlier?.afterFirstWrite
  if (!world) return false
  await kill(run)
  const end = session.server.clients.serveStale(session.user, world)
  fire(run, `the process restarts, and lists the cluster as it was at the ${point.cacheFrom} of "${point.cacheStep}"`)
  run.endFault = () => {
    run.hadNoStaleRead = end() === 0
    note(run, 'FAULT', run.hadNoStaleRead ? 'the fault ends, and no read was stale' : 'the cache catches up')
    if (run.hadNoStaleRead) run.notes.add(NO_STALE_READ)
  }
  await startProcess(run)
  return true
}

export async function endFault(run: ActiveRun): Promise<void> {
  await run.endFault?.()
  run.endFault = undefined
}
