import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { View } from '../client/controller.ts'
import { drawing } from '../std/draw.ts'
import { setSorted } from '../std/sorted.ts'
import { attempt, type Fit, type Situation } from './attempt.ts'
import { footprintOf } from './cache/footprint.ts'
import { nodeFacts } from './cache/node-facts.ts'
import { addNode, assume, displace } from './cache/snapshot.ts'
import { situationOf } from './cycle.ts'
import { incomingOf } from './incoming.ts'
import type { Node, Pod } from './objects.ts'
import { plainly } from './plainly.ts'
import { newScheduler } from './scheduler.ts'
import { profileOf } from './waking.ts'

const view: View = { now: 0, draw: drawing(1), get: () => undefined, list: () => [], by: () => [] }

const metadata = (name: string) => ({ name, uid: name, resourceVersion: '1', creationTimestamp: '' })

/** Some nodes have the Pod's image. Its score grows with the number of nodes that have it. */
const nodeNumber = (index: number, cpu: number, hasImage: boolean): Node => ({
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

function podNumber(index: number, app: number): Pod {
  const { labels, resources } = TEMPLATES[app]!
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata(`p${index}`), namespace: 'default', labels },
    spec: { containers: [{ name: 'c', image: 'web:1', resources }] },
  }
}

function beginning(cpus: readonly number[], having: number): Situation {
  const slice = newScheduler()
  const snapshot = cpus.reduce(
    (all, cpu, index) => addNode(all, nodeFacts(nodeNumber(index, cpu, index % 4 < having))),
    slice.snapshot,
  )
  const services = TEMPLATES.reduce(
    (all, { labels }) => setSorted(all, `default/${labels.app}`, labels),
    slice.services,
  )
  return situationOf({ ...slice, snapshot, services }, profileOf(slice, podNumber(0, 0))!, view)
}

/**
 * Schedules Pods in sequence, removes some, and compares both implementations at each step. Returns how often the fast
 * path was used.
 */
function play(begun: Situation, apps: readonly number[]): number {
  let [situation, quickly] = [begun, 0]
  for (const [index, app] of apps.entries()) {
    const pod = podNumber(index, app)
    const incoming = incomingOf(pod)
    const plain = attempt(situation, incoming, plainly)
    const picked = attempt(situation, incoming)
    expect({ ...picked, found: undefined }).toEqual({ ...plain, found: undefined })
    if (!plain.fits) continue
    if (!(picked as Fit).found) quickly++
    const assumed = assume(situation.snapshot, incoming.key, plain.node, footprintOf(pod))
    const snapshot = index % 7 === 3 ? displace(assumed, incoming.key, plain.node) : assumed
    situation = { ...situation, snapshot, start: plain.start }
  }
  return quickly
}

test('the fast path selects the same node as the reference implementation', () => {
  let quickly = 0
  const cpus = fc.oneof(
    fc.array(fc.constantFrom(1, 2, 4), { minLength: 1, maxLength: 260 }),
    fc.integer({ min: 1, max: 260 }).map((count) => Array<number>(count).fill(4)),
  )
  const apps = fc.array(fc.nat(2), { minLength: 5, maxLength: 60 })
  fc.assert(
    fc.property(cpus, apps, fc.constantFrom(0, 0, 1, 4), (cpus, apps, having) => {
      quickly += play(beginning(cpus, having), apps)
    }),
    { numRuns: 60 },
  )
  expect(quickly).toBeGreaterThan(50)
})
