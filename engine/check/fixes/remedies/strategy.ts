/** The remedies that change how a Deployment replaces its Pods. */

import { jsonAtPath } from '../../../std/json-value.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { Proposal, Target } from './remedy.ts'
import { isRecreated, stateOf, whyNoMoreReplicas } from './single-instance.ts'

const STRATEGY = ['spec', 'strategy'] as const
const ROLLING_UPDATE = [...STRATEGY, 'rollingUpdate'] as const

const SIDE_BY_SIDE_CAVEAT =
  'The simulation cannot show that the old and the new version of a program work side by side.'

/** `maxSurge` is 0 or `0%`. */
const hasNoSurge = ({ workload }: Target): boolean =>
  Number.parseInt(String(jsonAtPath(workload.object, ...ROLLING_UPDATE, 'maxSurge')), 10) === 0

function rollingUpdate({ workload }: Target): Proposal {
  return {
    remedy: 'strategy',
    summary: 'use the RollingUpdate strategy',
    changes: [setField(workload.manifest, [...STRATEGY, 'type'], 'RollingUpdate')],
    parameters: { order: 'rolling-update' },
    rank: 0,
    caveat: SIDE_BY_SIDE_CAVEAT,
  }
}

function surgeFirst(target: Target): Proposal {
  const { manifest } = target.workload
  const addsSurge = hasNoSurge(target)
  return {
    remedy: 'strategy',
    summary: `set maxUnavailable: 0${addsSurge ? ' and maxSurge: 1' : ''} in its strategy`,
    changes: [
      setField(manifest, [...ROLLING_UPDATE, 'maxUnavailable'], 0),
      ...(addsSurge ? [setField(manifest, [...ROLLING_UPDATE, 'maxSurge'], 1)] : []),
    ],
    parameters: { order: 'surge-first' },
    rank: 0,
    ...(addsSurge && { caveat: SIDE_BY_SIDE_CAVEAT }),
  }
}

const makeRoomFirst = ({ workload }: Target): Proposal => ({
  remedy: 'strategy',
  summary: 'set maxUnavailable: 1 in its strategy',
  changes: [setField(workload.manifest, [...ROLLING_UPDATE, 'maxUnavailable'], 1)],
  parameters: { order: 'make-room-first' },
  rank: 2,
})

export function whyStrategyIsKept(target: Target): string | undefined {
  // A surge would run the second copy that the workload must not have.
  const runsOneAtATime = target.workload.maxReplicas === 1 && hasNoSurge(target)
  return runsOneAtATime ? whyNoMoreReplicas(target) : stateOf(target)
}

export function strategy(target: Target): readonly Proposal[] {
  const { kind, object } = target.workload
  if (kind !== 'Deployment' || whyStrategyIsKept(target)) return []
  if (isRecreated(target)) return [rollingUpdate(target)]
  const maxUnavailable = jsonAtPath(object, ...ROLLING_UPDATE, 'maxUnavailable')
  return [
    ...(maxUnavailable === 0 ? [] : [surgeFirst(target)]),
    ...(maxUnavailable === 1 ? [] : [makeRoomFirst(target)]),
  ]
}
