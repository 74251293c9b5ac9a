import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Node, Pod } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { withoutOptimizations } from '../std/cache.ts'
import { drawForSeed } from '../std/draw.ts'
import { setSorted } from '../std/sorted.ts'
import { cachedPodOf } from './cache/cached-pod.ts'
import { nodeInfoOf } from './cache/node-info.ts'
import { addNode, assumePod, removePod } from './cache/snapshot.ts'
import type { CycleState } from './cycle-state.ts'
import { podInfoOf } from './pod-info.ts'
import { profileOf } from './requeue.ts'
import { cycleStateOf } from './schedule-one.ts'
import { type ScheduleResult, schedulePod } from './schedule-pod.ts'
import { newScheduler } from './scheduler.ts'

const view: View = { now: 0, draw: drawForSeed(1), get: () => undefined, list: () => [], byIndex: () => [] }

const metadata = (name: string) => ({ name, uid: name, resourceVersion: '1', creationTimestamp: '' })

/** Some nodes have the Pod's image. Its score grows with the number of nodes that have it. */
const makeNode = (index: number, cpu: number, hasImage: boolean): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { ...metadata(`n${index}`), labels: { 'kubernetes.io/hostname': `n${index}` } },
  status: {
    allocatable: { cpu, memory: '16Gi', pods: 12 },
    ...(hasImage && { images: [{ names: ['web:1'], sizeBytes: 600_000_000 }] }),
  },
})

/** Pods of one app share these objects, as Pods from one template do. */
const TEMPLATES = [0, 1, 2].map((app) => ({
  labels: { app: `web-${app}` },
  resources: { requests: { cpu: `${100 + 150 * app}m` } },
}))

function makePod(index: number, app: number): Pod {
  const { labels, resources } = TEMPLATES[app]!
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata(`p${index}`), namespace: 'default', labels },
    spec: { containers: [{ name: 'c', image: 'web:1', resources }] },
  }
}

function initialState(cpus: readonly number[], withImage: number): CycleState {
  const slice = newScheduler()
  const snapshot = cpus.reduce(
    (all, cpu, index) => addNode(all, nodeInfoOf(makeNode(index, cpu, index % 4 < withImage))),
    slice.snapshot,
  )
  const services = TEMPLATES.reduce(
    (all, { labels }) => setSorted(all, `default/${labels.app}`, labels),
    slice.services,
  )
  return cycleStateOf({ ...slice, snapshot, services }, profileOf(slice, makePod(0, 0))!, view)
}

/**
 * Schedules Pods in sequence, removes some, and compares both implementations at each step. Returns how often the fast
 * path was used.
 */
function play(initial: CycleState, apps: readonly number[]): number {
  let state = initial
  let fastPathHits = 0
  for (const [index, app] of apps.entries()) {
    const pod = makePod(index, app)
    const podInfo = podInfoOf(pod)
    const reference = withoutOptimizations(() => schedulePod(state, podInfoOf(pod)))
    const picked = schedulePod(state, podInfo)
    expect({ ...picked, found: undefined }).toEqual({ ...reference, found: undefined })
    if (!reference.fits) continue
    expect(reference.found).toBeDefined()
    if (!(picked as ScheduleResult).found) fastPathHits++
    const assumed = assumePod(state.snapshot, podInfo.key, reference.node, cachedPodOf(pod))
    const snapshot = index % 7 === 3 ? removePod(assumed, podInfo.key, reference.node) : assumed
    state = { ...state, snapshot, start: reference.start }
  }
  return fastPathHits
}

test('the fast path selects the same node as the reference implementation', () => {
  let fastPathHits = 0
  const cpus = fc.oneof(
    fc.array(fc.constantFrom(1, 2, 4), { minLength: 1, maxLength: 260 }),
    fc.integer({ min: 1, max: 260 }).map((count) => Array<number>(count).fill(4)),
  )
  const apps = fc.array(fc.nat(2), { minLength: 5, maxLength: 60 })
  fc.assert(
    fc.property(cpus, apps, fc.constantFrom(0, 0, 1, 4), (cpus, apps, withImage) => {
      fastPathHits += play(initialState(cpus, withImage), apps)
    }),
    { numRuns: 60 },
  )
  expect(fastPathHits).toBeGreaterThan(50)
})
