/**
 * fast-check arbitraries for faults. They come from the bundled copy of fast-check, which recognizes arbitraries by
 * their methods, so they combine with those of the user's copy. The published types refer to the user's copy.
 */
import fc, { type Arbitrary } from 'fast-check'
import { DEFAULT_FAULT_KINDS, type TargetType, targetTypeOf } from '../../search/faults/catalogue.ts'
import { FAULT_KINDS, hasDuration } from '../../search/faults/kinds.ts'
import { DURATION, fail, integer, millisOf, requireKnown, requireOptions, STRINGS, type } from '../arguments.ts'
import { withVersion3Methods } from './fast-check-3.ts'
import { addVersion5Iterators } from './fast-check-5.ts'
import type { Fault, FaultKind, FaultOptions, PlanOptions, PlanStep } from './fault-types.ts'

const NAMES = type('a non-empty array of strings', (value) => STRINGS.accepts(value) && (value as string[]).length > 0)

const FAULT_OPTIONS = { kinds: NAMES, nodes: NAMES, controllers: NAMES, maxDuration: DURATION }

const MAX_INDEX = 999

/** Undefined if the options leave no target. */
function targets(kind: FaultKind, { nodes, controllers }: FaultOptions): Arbitrary<string | number> | undefined {
  const pairs = nodes?.flatMap((one, index) => nodes.slice(index + 1).map((other) => `${one} ${other}`))
  const byType: Partial<Record<TargetType, readonly string[] | undefined>> = {
    node: nodes,
    'worker node': nodes,
    'Pod or node': nodes,
    'pair of nodes': pairs,
    controller: controllers,
  }
  const names = byType[targetTypeOf(kind)]
  return !names ? fc.nat(MAX_INDEX) : names.length > 0 ? fc.constantFrom(...names) : undefined
}

function faultArbitrary(call: string, options: FaultOptions): Arbitrary<Fault> {
  addVersion5Iterators()
  const duration = fc.nat(Math.floor(millisOf(call, options.maxDuration ?? '2m')))
  const choices = (options.kinds ?? DEFAULT_FAULT_KINDS).flatMap((fault): Arbitrary<Fault>[] => {
    requireKnown(call, 'fault', fault, FAULT_KINDS)
    const target = targets(fault, options)
    if (!target && options.kinds) fail(`${call}: ${fault} needs two nodes. Add one to the option "nodes".`)
    if (!target) return []
    if (!hasDuration(fault)) return [target.map((target) => ({ fault, target }))]
    return [fc.tuple(target, duration).map(([target, duration]) => ({ fault, target, duration }))]
  })
  return fc.oneof(...choices)
}

/**
 * Returns a fast-check arbitrary that generates one fault, for `inject`.
 * @example await fc.assert(fc.property(faults({ kinds: ['NodeCrash'] }), (fault) => base.fork().inject(fault)))
 */
export function faults(options: FaultOptions = {}): Arbitrary<Fault> {
  requireOptions('faults', options, FAULT_OPTIONS)
  return withVersion3Methods(faultArbitrary('faults', options))
}

/**
 * Returns a generator of random plans for `verify`. It is for use with the testing library fast-check, which calls such a generator an
 * arbitrary. A plan is a sequence of faults and commands, with delays between them. To use this function, install fast-check 3.20, 4 or 5.
 * In version 5, `fc.assert` returns a promise, so await it.
 * @example
 * import * as fc from 'fast-check'
 * import { always, cluster, faultPlans, verify } from 'kubefold'
 * import { expect, test } from 'vitest'
 *
 * const invariants = [always('web is available', ({ get }) => get('deployment', 'web')?.status.readyReplicas)]
 *
 * async function survivesDrains(...setup: string[]) {
 *   const base = cluster()
 *   for (const line of ['kubectl create deployment web --image=nginx --replicas=2', ...setup]) base.run(line)
 *   base.settle()
 *   const plans = faultPlans({ kinds: ['NodeDrain'], maxDelay: '1s' })
 *   const property = fc.property(plans, (plan) => void verify(base, { invariants, plan }))
 *   await fc.assert(property, { numRuns: 20, seed: 1 })
 * }
 *
 * test('overlapping drains take web down, unless it has a PodDisruptionBudget', async () => {
 *   await expect(survivesDrains()).rejects.toThrow(/NodeDrain/)
 *   await survivesDrains('kubectl create pdb web --selector=app=web --min-available=1')
 * })
 */
export function faultPlans(options: PlanOptions = {}): Arbitrary<PlanStep[]> {
  const types = { ...FAULT_OPTIONS, maxSteps: integer(1, 1000), maxDelay: DURATION, commands: STRINGS }
  requireOptions('faultPlans', options, types)
  const { commands = [], maxSteps = 4, maxDelay = '30s' } = options
  const lines = commands.length > 0 ? [fc.constantFrom(...commands).map((run) => ({ run }))] : []
  const action = fc.oneof(faultArbitrary('faultPlans', options), ...lines)
  const delay = fc.nat(Math.floor(millisOf('faultPlans', maxDelay)))
  const step = fc.tuple(delay, action).map(([after, action]): PlanStep => ({ after, ...action }))
  // With `minLength: 1`, fast-check would never try to remove the last step.
  return withVersion3Methods(fc.array(step, { maxLength: maxSteps, size: 'max' })).filter((steps) => steps.length > 0)
}
