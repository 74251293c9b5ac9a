/** `waitFor`, and the explanation of its timeout. */
import { controllerOf, keyOf } from '../api/object.ts'
import type { World } from '../cluster/world.ts'
import { readinessIn } from '../diagnosis/readiness/readiness.ts'
import { listObjects } from '../etcd/store.ts'
import { poll } from '../search/runner.ts'
import { formatDuration } from '../std/duration.ts'
import { isRecord } from '../std/json-value.ts'
import { type Millis, seconds } from '../std/time.ts'
import { DURATION, fail, millisOf, requireOptions, requireType, type, valueText } from './arguments.ts'
import { reconcileErrors } from './controller/install.ts'
import { type FailedCalls, failedCallLines } from './failed-calls.ts'
import { optionHints } from './option-hints.ts'
import type { State } from './state.ts'
import type { WaitOptions } from './types.ts'
import { explain } from './why.ts'

export const DEFAULT_TIMEOUT = '5m'

const STEP: Millis = 100
const MAX_REPORTED = 10

const JUDGED = [
  'nodes',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'replicasets.apps',
  'replicationcontrollers',
  'jobs.batch',
  'pods',
  'services',
]

/** A Pod or ReplicaSet with a controller is explained by that controller. */
const COVERED_BY_OWNER = ['pods', 'replicasets.apps']

function unreadyObjects(world: World): readonly string[] {
  return JUDGED.flatMap((resource) =>
    listObjects(world.server.store, resource).flatMap((object) => {
      if (COVERED_BY_OWNER.includes(resource) && controllerOf(object)) return []
      const verdict = readinessIn(world, resource, keyOf(object))
      if (verdict.status !== 'not ready') return []
      return [[`  ${object.kind} ${keyOf(object)}: ${verdict.message}`, ...verdict.explain().because].join('\n    ')]
    }),
  )
}

function causeLines(world: World): readonly string[] {
  const known = explain(world).filter(({ isKnown }) => isKnown)
  const lines = known
    .slice(0, MAX_REPORTED)
    .flatMap(({ cause, fix }) => [`  ${cause}`, ...(fix ? [`    Fix: ${fix}`] : [])])
  return known.length > 0 ? ['Causes, which why() explains in full:', ...lines] : []
}

function timeoutMessage(world: World, timeout: Millis, value: unknown, failedCalls: FailedCalls): string {
  const unready = [...reconcileErrors(world).map((line) => `  ${line}`), ...unreadyObjects(world)]
  const more = unready.length > MAX_REPORTED ? [`  and ${unready.length - MAX_REPORTED} more`] : []
  const failed = failedCallLines(failedCalls)
  const allReady =
    failed.length > 0 ? [] : ['All nodes, workloads and Services are ready, so check the predicate itself.']
  return [
    `waitFor: timed out after ${formatDuration(timeout)} of simulated time. The predicate last returned ${valueText(value)}.`,
    ...failed,
    ...(unready.length > 0 ? ['Not ready:'] : allReady),
    ...unready.slice(0, MAX_REPORTED),
    ...more,
    ...causeLines(world),
    ...optionHints(world, failedCalls),
  ].join('\n')
}

/** Runs to the end of the first step in which something is written, but for at most a second. */
function untilChange(before: World, deadline: Millis): World {
  const limit = Math.min(before.now + seconds(1), deadline)
  return poll(before, STEP, limit, ({ server }) => server.store.revision !== before.server.store.revision)
}

const FUNCTION = type('a function', (value) => typeof value === 'function')

type Truthy<T> = Exclude<T, false | 0 | '' | null | undefined>

const isTruthy = <T>(value: T): value is Truthy<T> => Boolean(value)

export function waitFor<T, Argument>(
  state: State,
  failedCalls: FailedCalls,
  predicate: (argument: Argument) => T,
  argument: Argument,
  options: WaitOptions = {},
): Truthy<T> {
  requireType('waitFor: the predicate', predicate, FUNCTION)
  requireOptions('waitFor', options, { timeout: DURATION })
  const timeout = millisOf('waitFor: the timeout', options.timeout ?? DEFAULT_TIMEOUT)
  const deadline = state.world.now + timeout
  for (;;) {
    failedCalls.missing.clear()
    const value = predicate(argument)
    if (isRecord(value) && typeof value.then === 'function')
      fail('waitFor: the predicate returned a Promise. It must be synchronous, like all methods of a cluster.')
    if (isTruthy(value)) return value
    if (state.world.now >= deadline) fail(timeoutMessage(state.world, timeout, value, failedCalls))
    state.world = untilChange(state.world, deadline)
  }
}
