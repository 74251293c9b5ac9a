/**
 * Explains a violation by a fault that hits none of the application's Pods, but something on which it depends. For example, requests fail
 * during a DNS outage, or a deadline is missed while a controller is down.
 */

import { withDistinctRoots } from '../../../../diagnosis/model/chain.ts'
import type { FaultKind } from '../../../../search/faults/kinds.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import { causeOfChain, lastingChains } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'

const CONTROL_PLANE_DELAY: DetectedCause = detected({ type: 'control-plane-delay' })

const OF_REQUESTS: Readonly<Partial<Record<FaultKind, DetectedCause>>> = {
  DnsOutage: detected({ type: 'dns-outage' }),
  NetworkDelay: detected({ type: 'slow-network' }),
}

const OF_DEADLINES: Readonly<Partial<Record<FaultKind, DetectedCause>>> = {
  ControllerCrash: CONTROL_PLANE_DELAY,
  WatchDelay: CONTROL_PLANE_DELAY,
  WatchDrop: CONTROL_PLANE_DELAY,
}

/**
 * Blames the latest such fault that still lasts. A fault of DNS or of the network explains failed requests, and one of the control plane
 * explains a missed deadline.
 */
export function dependencyCause(
  { actions, world }: Past,
  { type }: Breach,
  hasDeadline: boolean,
): DetectedCause | undefined {
  const causes = { ...(type === 'requests' && OF_REQUESTS), ...(hasDeadline && OF_DEADLINES) }
  return actions
    .flatMap(
      ({ step, world: { now } }) => ('fault' in step && now + step.duration >= world.now && causes[step.fault]) || [],
    )
    .at(-1)
}

/**
 * Diagnoses the whole cluster, and returns a problem that was not there at the start of the run. That helps if a condition waits for the
 * work of an object that it does not name, such as a Job.
 */
export function faultElsewhereCause(past: Past): DetectedCause | undefined {
  // A run with an injected fault is skipped, because the diagnosis would blame the program for its effects.
  if (past.actions.some(({ step }) => 'fault' in step)) return undefined
  const chains = lastingChains(past.world, { type: 'cluster' })
  const earlier = chains.length > 0 ? lastingChains(past.start, { type: 'cluster' }) : []
  const arisen = withDistinctRoots([...earlier, ...chains]).find((chain) => !earlier.includes(chain))
  return arisen && causeOfChain(past.world, arisen)
}
