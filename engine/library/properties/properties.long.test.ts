import { createRequire } from 'node:module'
import bundled from 'fast-check'
import { expect, test } from 'vitest'
import {
  always,
  builtInProperties,
  cluster,
  eachWrite,
  eventually,
  faultPlans,
  faults,
  never,
  type PlanStep,
  type Property,
  sometimes,
  verify,
} from '../../index.ts'
import { FAULT_KINDS } from '../../search/faults/kinds.ts'

/** The CommonJS build has classes of its own, as a user's copy has. */
const fc: typeof bundled = createRequire(import.meta.url)('fast-check')

const base = cluster({ nodes: 2 })
base.run('kubectl create deployment web --image=nginx --replicas=2')
base.settle()

const DELETE_POD: PlanStep = { after: '5s', fault: 'PodDeletion', target: 0 }

const verifying =
  (property: Property, ...plan: readonly PlanStep[]) =>
  () =>
    verify(base, { invariants: [property], plan })

const twoReady = always('web has two ready replicas', ({ get }) => get('deployment', 'web')?.status.readyReplicas === 2)

test('a violation has a timeline, and leaves the cluster as it was', () => {
  const before = base.world()
  expect(verifying(twoReady, DELETE_POD)).toThrow(
    /^Property violated: web has two ready replicas\n {2}\+5s +PodDeletion of default\/web-\S+\n {2}\+5\.\d+s +Deployment default\/web/,
  )
  expect(base.world()).toBe(before)
})

test('an invariant is judged at the start, and when a resource that it reads changes', () => {
  expect(verifying(never('there is a Pod', { of: 'pods', happens: () => true }))).toThrow(/\+0s +Pod default\/web-/)
  const reading = always('no Deployment has a lock', {
    of: 'deployments',
    holds: ({ metadata }, { get }) => !get('configmap', metadata.name),
    message: () => 'it is locked',
  })
  expect(verifying(reading, { run: 'kubectl create configmap web' })).toThrow(
    /ConfigMap default\/web: after this write, for Deployment default\/web: it is locked/,
  )
})

test('each builder reports whether it had something to judge', () => {
  const pair = (name: string, build: (description: string, is: boolean) => Property) => [
    build(`${name}: yes`, true),
    build(`${name}: no`, false),
  ]
  const properties = [
    ...pair('always', (text, is) => always(text, { of: 'pods', when: () => is, holds: () => is })),
    ...pair('never', (text, is) => never(text, { of: is ? 'pods' : 'jobs', happens: () => !is })),
    ...pair('eventually', (text, is) => eventually(text, { when: () => is, holds: () => is })),
    ...pair('eachWrite', (text, is) => eachWrite(text, { of: is ? 'pods' : 'secrets', holds: () => is })),
    ...pair('sometimes', (text, is) => sometimes(text, { of: 'pods', happens: ({ spec }) => is && !spec.nodeName })),
  ]
  const { exercised, notExercised } = verify(base, { invariants: properties, plan: [DELETE_POD] })
  expect(exercised.map((text) => text.split(' ')[1])).toEqual(Array(5).fill('yes'))
  expect(notExercised).toHaveLength(5)
})

test('eventually has its own deadline, from the end of the faults', () => {
  const ready = (within: string) =>
    eventually('web is ready', { of: 'deploy', within, holds: ({ status }) => status.readyReplicas === 2 })
  const crash: PlanStep = { fault: 'NodeCrash', target: 'node-1', duration: '2m' }
  expect(verifying(ready('1m'), crash)).not.toThrow()
  expect(verifying(ready('20s'), { run: 'kubectl scale deployment web --replicas=1' })).toThrow(/\+50s +Deployment/)
})

test('eachWrite sees objects as the API serves them', () => {
  const deleted: string[] = []
  const property = eachWrite('Pods', {
    of: 'po',
    holds: (write, { list }) => {
      if (write.type === 'delete') deleted.push(write.before.status.containerStatuses![0]!.containerID!)
      return list('pods', { labelSelector: { app: 'web' }, fieldSelector: 'status.phase=Running' }).length > 0
    },
  })
  verifying(property, DELETE_POD)()
  expect(deleted[0]).toBe(base.list('pods', 'default')[0]!.status.containerStatuses![0]!.containerID)
})

test('another copy of fast-check generates, combines and shrinks plans', () => {
  expect(fc.Arbitrary).not.toBe(bundled.Arbitrary)
  const plans = faultPlans({ kinds: ['WatchDelay', 'PodDeletion'] })
  const property = fc.property(fc.record({ plan: plans }), ({ plan }) => void verifying(twoReady, ...plan)())
  expect(fc.check(property, { seed: 1 }).counterexample?.[0].plan).toEqual([
    { after: 0, fault: 'PodDeletion', target: 0 },
  ])
})

test('every kind of fault can be injected, and the built-in properties hold', () => {
  const sample = fc.sample(faults({ kinds: FAULT_KINDS, maxDuration: '20s' }), { seed: 1, numRuns: 300 })
  const plan = FAULT_KINDS.map((kind) => sample.find(({ fault }) => fault === kind)!)
  expect(verify(base, { invariants: builtInProperties, plan }).exercised.length).toBeGreaterThan(10)
  const { inject, get, waitFor } = base.fork()
  const isReady = () =>
    get('node', 'node-2')?.status.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
  inject({ fault: 'NodeCrash', target: 3, duration: '2m' })
  waitFor(() => !isReady())
  expect(waitFor(isReady)).toBe(true)
})

test.each<[() => unknown, RegExp]>([
  [() => always('a', { of: 'pods', hold: () => true } as never), /always\("a"\): unknown option "hold". Did you mean/],
  [() => never('a', async () => false), /must be a synchronous function/],
  [() => eachWrite('a', { holds: () => true } as never), /missing required option "of"/],
  [verifying(always('a', { of: 'pdos', holds: () => true })), /always\("a"\): unknown resource "pdos"/],
  [verifying(never('a', ({ get }) => get('pod', 'gone')!.spec)), /the property threw: Cannot read/],
  [verifying(twoReady, { fault: 'NodeCrash', target: 'node-9' }), /plan\[0\]: unknown node "node-9"/],
  [verifying(twoReady, { fault: 'NetworkPartition', target: 'node-1' }), /must be two nodes/],
  [verifying((() => true) as never), /invariants\[0\] must be a result of always/],
  [() => verify(base, { invariants: [twoReady, twoReady] }), /two properties have the description/],
  [() => faults({ kinds: ['NodeCrush' as never] }), /Did you mean "NodeCrash"/],
])('mistake %#', (call, message) => expect(call).toThrow(message))

test('an index as the target cannot have a container', () => {
  expect(() => base.fork().inject({ fault: 'ContainerHang', target: 0, container: 'typo' })).toThrow(
    'does not apply to an index',
  )
})
