import { expect, test } from 'vitest'
import { worldReadNow } from '../../../tests/diagnosis/dumps.ts'
import { condition, object } from '../../../tests/diagnosis/observed-objects.ts'
import { requireRead } from '../lookup/observed.ts'
import { diagnoseWithFallback } from './fallback.ts'

const POD = { resource: 'pods', kind: 'Pod', namespace: 'shop', name: 'web' }
const NODES = { resource: 'nodes' }
const NO_ROOM = '0/3 nodes are available: 3 Insufficient cpu.'

const podWith = (...conditions) =>
  object('v1', 'Pod', 'web', 100, {
    spec: { containers: [{ name: 'web', image: 'web:1' }] },
    status: { phase: 'Pending', conditions },
  })
const rejected = podWith(condition('PodScheduled', 'False', 100, 'Unschedulable', NO_ROOM))
const starting = podWith(condition('PodScheduled', 'True', 100))
const warning = (reason) =>
  object('v1', 'Event', 'event', 5, {
    involvedObject: { kind: 'Pod', name: 'web', namespace: 'shop', uid: 'web' },
    type: 'Warning',
    reason,
    message: 'it failed',
  })

const chainOf = (...types) =>
  types.map((type) => ({ cause: { type, ...(type === 'unread' && { lookup: NODES }) }, evidence: [] }))
const typesIn = (chains) => chains.map((chain) => chain.map(({ cause }) => cause.type))
const answer = (objects, chains, subject = { type: 'object', object: POD }) =>
  diagnoseWithFallback(worldReadNow(objects), subject, () => chains)

test('a Pod whose diagnosis needs the Nodes is quoted, and the Nodes are asked for', () => {
  const world = worldReadNow([rejected])
  const chains = diagnoseWithFallback(world, { type: 'object', object: POD }, () => requireRead(world, NODES))
  expect(chains).toMatchObject([
    [{ cause: { type: 'reported', message: NO_ROOM, lookup: NODES }, evidence: [{ shows: 'Unschedulable' }] }],
  ])
})

test('an error in a detector is not taken for something that was not read', () => {
  const broken = () => {
    throw new Error('bug')
  }
  expect(() => diagnoseWithFallback(worldReadNow([rejected]), { type: 'object', object: POD }, broken)).toThrow('bug')
})

test('one specific cause keeps the report from being quoted', () => {
  const chains = [chainOf('unknown'), chainOf('no-nodes')]
  expect(answer([rejected], chains)).toEqual(chains)
})

test.each([[[]], [[chainOf('pod-starting')]], [[chainOf('workload-progressing')]]])(
  'a failure in the status overrules %j, and a healthy status does not',
  (chains) => {
    expect(typesIn(answer([rejected], chains))).toEqual([['reported']])
    expect(answer([starting], chains)).toEqual(chains)
  },
)

test('the symptoms before an unknown cause are kept, and those before an unread one are not', () => {
  expect(typesIn(answer([rejected], [chainOf('node-not-ready', 'unknown')]))).toEqual([['node-not-ready', 'reported']])
  expect(typesIn(answer([starting], [chainOf('node-not-ready', 'unread')]))).toEqual([['unread']])
})

test.each([
  ['unknown', 'Unhealthy', 'reported'],
  ['unread', 'Unhealthy', 'unread'],
  ['unread', 'FailedPostStartHook', 'reported'],
  ['pod-starting', 'FailedPostStartHook', 'pod-starting'],
])('after the answer %s, the Warning %s leads to %s', (found, reason, expected) => {
  expect(typesIn(answer([starting, warning(reason)], [chainOf(found)]))).toEqual([[expected]])
})

test('an unexplained refusal is quoted, unless the detectors find nothing wrong with it', () => {
  const refusal = { type: 'refusal', message: 'denied by policy', from: POD }
  expect(answer([starting], [chainOf('unknown')], refusal)).toMatchObject([
    [{ cause: { type: 'reported', message: 'denied by policy' }, object: POD, evidence: [] }],
  ])
  expect(answer([starting], [], refusal)).toEqual([])
})
