/** Injects a `Fault`: validates it, chooses its target and schedules its end. */

import { act } from '../../cluster/run.ts'
import type { World } from '../../cluster/world.ts'
import {
  faultOnPickedTarget,
  injectionFacts,
  parametersOf,
  type Fault as ResolvedFault,
  scheduleRecovery,
  targetsOf,
  targetTypeOf,
} from '../../search/faults/catalogue.ts'
import { FAULT_PARAMETERS } from '../../search/faults/fault.ts'
import { faultDetailsText } from '../../search/faults/fault-text.ts'
import { faultsOnTargets } from '../../search/faults/find-target.ts'
import { FAULT_KINDS, hasDuration } from '../../search/faults/kinds.ts'
import { isLabelSelector } from '../../search/faults/target-selector.ts'
import {
  BOOLEAN,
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
  all: optional(BOOLEAN),
  container: optional(NAME),
  delay: optional(DURATION),
  notice: optional(DURATION),
}

/** Explains why nothing matches the target. */
function rejectTarget(call: string, world: World, { fault, target, container }: ResolvedFault): never {
  const targetType = targetTypeOf(fault)
  const withContainer = container === undefined ? '' : ` that has a container "${container}"`
  if (isLabelSelector(target)) fail(`${call}: there is no ${targetType} with the labels ${target}${withContainer}.`)
  if (targetType === 'pair of nodes') {
    const nodes = target.split(' ')
    if (nodes.length !== 2 || nodes[0] === nodes[1])
      fail(`${call}: the target of ${fault} must be two nodes, as in "node-1 node-2", but is "${target}".`)
    for (const node of nodes) requireNode(call, world, node)
  } else if (targetType !== 'Pod')
    requireKnown(call, targetType === 'registry' ? 'registry name' : targetType, target, targetsOf(world, fault))
  fail(`${call}: there is no ${targetType} ${target}${withContainer}.`)
}

/** Checks all that does not depend on the cluster, and fills in the defaults. */
export function validFault(call: string, given: Fault): Omit<ResolvedFault, 'target'> & Pick<Fault, 'target'> {
  requireFields(call, 'field', given, FAULT_FIELDS)
  requireKnown(call, 'fault', given.fault, FAULT_KINDS)
  const { fault, target: choice, all, container, delay, notice } = given
  const unused = FAULT_PARAMETERS.find((name) => given[name] !== undefined && !parametersOf(fault).includes(name))
  if (unused) fail(`${call}: field "${unused}" has no effect with ${fault}. Remove it.`)
  if (all && !isLabelSelector(String(choice))) fail(`${call}: field "all" needs a label selector as the target.`)
  if (typeof choice === 'number' && container !== undefined)
    fail(`${call}: field "container" does not apply to an index. Use a label selector as the target.`)
  const settings = {
    fault,
    all,
    container,
    duration: hasDuration(fault) ? millisOf(call, given.duration ?? '10s') : 0,
    ...(delay !== undefined && { delay: millisOf(call, delay) }),
    ...(notice !== undefined && { notice: millisOf(call, notice) }),
  }
  if (typeof choice === 'number') return { ...settings, target: choice }
  const isBarePodName = targetTypeOf(fault) === 'Pod' && !isLabelSelector(choice) && !choice.includes('/')
  return { ...settings, target: isBarePodName ? `default/${choice}` : choice }
}

/** One fault for each target. It is an error if there is none, unless the target is an index or the step `mayFail`. */
export function resolveFaults(call: string, world: World, given: Fault, mayFail = false): readonly ResolvedFault[] {
  const { target, ...settings } = validFault(call, given)
  if (typeof target === 'number') return faultOnPickedTarget(world, settings, target)
  const written = { ...settings, target }
  const faults = faultsOnTargets(world, written)
  return faults.length > 0 || mayFail ? faults : rejectTarget(call, world, written)
}

export const injectFault = (world: World, given: Fault): World =>
  resolveFaults('inject', world, given).reduce(
    (next, fault) => scheduleRecovery(injectionFacts(next, fault).reduce(act, next), fault),
    world,
  )

export const faultText = (fault: ResolvedFault): string => `${fault.fault} of ${faultDetailsText(fault)}`
