/** Injects a `Fault`: validates it, chooses its target and schedules its end. */

import { act } from '../../cluster/run.ts'
import type { World } from '../../cluster/world.ts'
import {
  FAULT_KINDS,
  hasDuration,
  injectionFacts,
  type Fault as ResolvedFault,
  scheduleRecovery,
  targetsOf,
  targetTypeOf,
} from '../../search/faults/catalogue.ts'
import { findTarget } from '../../search/faults/find-target.ts'
import { formatDuration } from '../../std/duration.ts'
import {
  DURATION,
  either,
  type Fields,
  fail,
  integer,
  millisOf,
  NAME,
  optional,
  requireFields,
  requireKnown,
} from '../arguments.ts'
import { requireNode } from '../facts.ts'
import type { Fault } from './fault-types.ts'

export const FAULT_FIELDS: Fields = {
  fault: NAME,
  target: either(NAME, integer(0)),
  duration: optional(DURATION),
}

function namedTarget(call: string, world: World, { fault }: Fault, target: string): string {
  const targetType = targetTypeOf(fault)
  if (targetType === 'Pod') {
    const isSelector = target.includes('=')
    const pod = isSelector || target.includes('/') ? target : `default/${target}`
    return (
      findTarget(world, { fault, target: pod }) ??
      fail(`${call}: there is no Pod ${isSelector ? 'with the labels ' : ''}${pod}.`)
    )
  }
  if (targetType !== 'pair of nodes') requireKnown(call, targetType, target, targetsOf(world, fault))
  else if (target.split(' ').length !== 2 || new Set(target.split(' ')).size !== 2)
    fail(`${call}: the target of ${fault} must be two nodes, as in "node-1 node-2", but is "${target}".`)
  else for (const node of target.split(' ')) requireNode(call, world, node)
  return target
}

/** Undefined if the target is an index and nothing exists that it could refer to. */
export function resolveFault(call: string, world: World, given: Fault): ResolvedFault | undefined {
  requireFields(call, 'field', given, FAULT_FIELDS)
  requireKnown(call, 'fault', given.fault, FAULT_KINDS)
  const { fault, target: choice } = given
  const duration = hasDuration(fault) ? millisOf(call, given.duration ?? '10s') : 0
  if (typeof choice === 'string') return { fault, target: namedTarget(call, world, given, choice), duration }
  const targets = targetsOf(world, fault)
  return targets.length === 0 ? undefined : { fault, target: targets[choice % targets.length]!, duration }
}

export function injectFault(world: World, given: Fault): World {
  const fault = resolveFault('inject', world, given)
  return fault ? scheduleRecovery(injectionFacts(world, fault).reduce(act, world), fault) : world
}

export const faultText = ({ fault, target, duration }: ResolvedFault): string =>
  `${fault} of ${target}${hasDuration(fault) ? ` for ${formatDuration(duration)}` : ''}`
