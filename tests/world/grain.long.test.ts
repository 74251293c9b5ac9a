/**
 * Large clusters quantize time so that similar work is batched. Batching must preserve all invariants and client rate
 * limits.
 */

import { expect, test } from 'vitest'
import type { Pod } from '../../engine/api/types.generated.ts'
import { timeQuantumOf } from '../../engine/client/time-quantum.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { run } from '../../engine/cluster/run.ts'
import { PROPERTIES } from '../../engine/properties/cluster.ts'
import { eachStep, indexProperties } from '../../engine/search/property.ts'
import { pendingViolations, startRun } from '../../engine/search/property-run.ts'
import { advance } from '../../engine/search/runner.ts'
import '../../engine/parts/index.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import { create, deployment, service } from '../bench/scene.ts'

const NODES = 500
const PODS = 1500
const RATE = { perSecond: 500, burst: 100 }
const LATENCY_TOLERANCE: Millis = 2

/** Runs a rollout with all invariants checked, recording when each Pod is created and bound. */
function rollOut() {
  const created: Millis[] = []
  const bound: Millis[] = []
  const recorder = eachStep('records Pod creation and binding times', {
    because: 'the tests assert on them',
    of: 'pods',
    check: ({ before, after }, { now }) => {
      if (!before) created.push(now)
      else if (!(before as Pod).spec.nodeName && (after as Pod).spec.nodeName) bound.push(now)
      return undefined
    },
  })
  const list = indexProperties([...PROPERTIES, recorder])
  const empty = run(
    newCluster({ machines: nodes(NODES), controllerSettings: { rate: RATE, endpointBatch: 500 } }),
    seconds(60),
  )
  const withDeployment = create(
    create(empty, 'services', 'default', service('web')),
    'deployments.apps',
    'default',
    deployment('web', PODS),
  )
  const checked = startRun(list, withDeployment)
  advance(checked, withDeployment.now + seconds(60))
  const pending = list.eventually.flatMap((property) => pendingViolations(property, checked.world))
  return { made: created, bound, wrong: [...checked.violations, ...pending] }
}

const { made: created, bound, wrong: violations } = rollOut()

test('the time quantum is 1 ms below 100 nodes, and at most 100 ms', () => {
  expect([0, 3, 99, 100, NODES, 2500, 100_000].map(timeQuantumOf)).toEqual([1, 1, 1, 2, 10, 50, 100])
})

test('every property holds', () => {
  expect(violations).toEqual([])
  expect([created.length, bound.length]).toEqual([PODS, PODS])
})

test('Pods are created and bound in batches', () => {
  expect(new Set(created).size).toBeLessThan(PODS / 4)
  expect(new Set(bound).size).toBeLessThan(PODS / 4)
})

test('a controller stays within its rate limit and nearly saturates it', () => {
  const allowedUntil = (at: Millis) => RATE.burst + ((at - created[0]! + LATENCY_TOLERANCE) * RATE.perSecond) / 1000
  expect(created.filter((at, before) => before + 1 > allowedUntil(at))).toEqual([])
  expect(PODS).toBeGreaterThan(0.95 * allowedUntil(created.at(-1)!))
})
