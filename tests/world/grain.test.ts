/** In a large cluster like things happen together. That must not let anybody do more, or less, than he may. */
import { expect, test } from 'vitest'
import { PROPERTIES } from '../../engine/check/properties/cluster.ts'
import { pendingLiveness, runMonitored, startMonitoring } from '../../engine/check/properties/monitor.ts'
import { eachStep, indexProperties } from '../../engine/check/properties/property.ts'
import { timeQuantumOf } from '../../engine/client/time-quantum.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { run } from '../../engine/cluster/run.ts'
import type { Pod } from '../../engine/kinds/core/pod/pod-state.ts'
import '../../engine/parts/index.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import { create, deployment, service } from '../bench/scene.ts'

const NODES = 500
const PODS = 1500
const RATE = { perSecond: 500, burst: 100 }
const LATENCIES_DIFFER: Millis = 2

/** A rollout under the eyes of every property, and when each Pod was made and bound. */
function rollOut() {
  const made: Millis[] = []
  const bound: Millis[] = []
  const noting = eachStep('what becomes of Pods is noted', {
    because: 'the tests look at it',
    of: 'pods',
    broken: ({ before, after }, { now }) => {
      if (!before) made.push(now)
      else if (!(before as Pod).spec.nodeName && (after as Pod).spec.nodeName) bound.push(now)
      return undefined
    },
  })
  const list = indexProperties([...PROPERTIES, noting])
  const empty = run(
    newCluster({ machines: nodes(NODES), controllerSettings: { rate: RATE, endpointBatch: 500 } }),
    seconds(60),
  )
  const asked = create(
    create(empty, 'services', 'default', service('web')),
    'deployments.apps',
    'default',
    deployment('web', PODS),
  )
  const { world, broken } = runMonitored(list, startMonitoring(asked), asked.now + seconds(60))
  return { made, bound, wrong: [...broken, ...pendingLiveness(list, world)] }
}

const { made, bound, wrong } = rollOut()

test('time has no grain below a hundred nodes, and none coarser than 100 ms', () => {
  expect([0, 3, 99, 100, NODES, 2500, 100_000].map(timeQuantumOf)).toEqual([1, 1, 1, 2, 10, 50, 100])
})

test('every property holds', () => {
  expect(wrong).toEqual([])
  expect([made.length, bound.length]).toEqual([PODS, PODS])
})

test('Pods are made and bound in groups', () => {
  expect(new Set(made).size).toBeLessThan(PODS / 4)
  expect(new Set(bound).size).toBeLessThan(PODS / 4)
})

test('a controller sends no more than its limit allows, and hardly less', () => {
  const allowedUntil = (at: Millis) => RATE.burst + ((at - made[0]! + LATENCIES_DIFFER) * RATE.perSecond) / 1000
  expect(made.filter((at, before) => before + 1 > allowedUntil(at))).toEqual([])
  expect(PODS).toBeGreaterThan(0.95 * allowedUntil(made.at(-1)!))
})
