import { expect, test } from 'vitest'
import { builtInKindOf } from '../../model/objects/identity.ts'
import { applyManifests } from '../apply/apply.ts'
import {
  barePod,
  core,
  daemonSet,
  deployment,
  job,
  manifestOf,
  replicaSet,
  runningWeb,
  statefulSet,
  worldWith,
} from '../fixtures.ts'
import { worldOf } from './run.ts'
import { newDeliveryRun } from './run-steps.ts'
import { isFinished, waitFor } from './waits.ts'
import '../../../parts/index.ts'

function awaited(object, hookPhase = undefined) {
  const manifest = manifestOf(object)
  return { manifest, served: builtInKindOf(manifest), hookPhase }
}
const ON_DELETE = { updateStrategy: { type: 'OnDelete' } }
const READY = {
  observedGeneration: 2,
  replicas: 1,
  readyReplicas: 1,
  availableReplicas: 1,
  desiredNumberScheduled: 1,
  numberReady: 1,
}

test.each([
  [deployment('a'), { updatedReplicas: 1 }, true],
  [deployment('a'), { updatedReplicas: 1, observedGeneration: 1 }, false],
  [deployment('a'), { updatedReplicas: 1, replicas: 2 }, false],
  [deployment('a', { paused: true }), {}, true],
  [statefulSet('a'), {}, false],
  [statefulSet('a'), { updatedReplicas: 1 }, true],
  [statefulSet('a', ON_DELETE), {}, true],
  [statefulSet('a', { updateStrategy: { rollingUpdate: { partition: 1 } } }), {}, true],
  [daemonSet('a'), {}, false],
  [daemonSet('a'), { updatedNumberScheduled: 1 }, true],
  [daemonSet('a', ON_DELETE), {}, true],
  [replicaSet('a'), {}, true],
  [replicaSet('a'), { readyReplicas: 0 }, false],
])('a $kind has rolled out when its Pods are updated and ready (%#)', (object, status, expected) => {
  const world = worldWith([{ ...object, metadata: { name: 'a', generation: 2 }, status: { ...READY, ...status } }])
  expect(isFinished(world, awaited(object))).toBe(expected)
})

test.each([
  [undefined, 'Running', true],
  ['PreSync', 'Running', false],
  ['PreSync', 'Succeeded', true],
])('a ready Pod of the hook phase %s that is %s has finished: %s', (hookPhase, phase, expected) => {
  const pod = core('Pod', 'a', {
    metadata: { generation: 1 },
    spec: {},
    status: { phase, conditions: [{ type: 'Ready', status: 'True' }] },
  })
  expect(isFinished(worldWith([pod]), awaited(pod, hookPhase))).toBe(expected)
  expect(isFinished(worldWith([]), awaited(pod, hookPhase))).toBe(true)
})

const CRASHING = barePod('a', {
  container: { image: 'busybox:1.36', command: ['false'] },
  pod: { restartPolicy: 'Never' },
})
const HUGE = barePod('a', { container: { resources: { requests: { cpu: '99' } } } })
const UNPULLABLE = { container: { image: 'INVALID' } }
const WITH_PLACEHOLDER = { setup: { usingPlaceholders: [manifestOf(CRASHING)] } }
const failure = (type, hasFailed) => ({ failure: { step: { hasFailed, rootCause: { type } } } })

test.each([
  [
    'a crash',
    CRASHING,
    'PreSync',
    { hasInferredNodes: true, setup: { usingPlaceholders: [manifestOf(job('b'))] } },
    failure('container-crashes', true),
    false,
  ],
  [
    'a crash on made-up data',
    CRASHING,
    'PreSync',
    WITH_PLACEHOLDER,
    { simulationLimitation: 'it reads a Secret or ConfigMap whose data is not in the input' },
    false,
  ],
  ['small nodes', HUGE, 'PreSync', WITH_PLACEHOLDER, failure('request-does-not-fit', false), true],
  [
    'small inferred nodes',
    HUGE,
    'PreSync',
    { hasInferredNodes: true },
    { simulationLimitation: 'the size of the nodes is not known' },
    false,
  ],
  [
    'a stand-in that keeps running',
    barePod('a'),
    'PreSync',
    {},
    { simulationLimitation: 'its image is a stand-in' },
    false,
  ],
  [
    'a server that keeps running',
    barePod('a', { container: { image: 'nginx:1.27' } }),
    'PreSync',
    {},
    failure('may-be-slow', false),
    true,
  ],
  ['a hook without an image', job('a', UNPULLABLE), 'PreSync', {}, failure('unpullable-image', false), false],
  ['a workload without an image', deployment('a', UNPULLABLE), undefined, {}, failure('unpullable-image', false), true],
  [
    'a progress deadline',
    deployment('a', { ...UNPULLABLE, progressDeadlineSeconds: 5 }),
    undefined,
    {},
    failure('unpullable-image', true),
    false,
  ],
])('how a wait ends for %s', (_title, object, hookPhase, options, expected, timesOut) => {
  const item = awaited(object, hookPhase)
  const { history } = applyManifests(runningWeb().history, [item.manifest])
  const run = newDeliveryRun(history, options)
  expect(waitFor(run, [item], 35_000)).toMatchObject([expected])
  expect(worldOf(run).now - history.world.now === 35_000).toBe(timesOut)
})
