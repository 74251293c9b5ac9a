import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { worldWith } from '../../fixtures.ts'
import { spreadOf } from './spread.ts'

const MINUTE = 60_000
const END = 10 * MINUTE

const event = (at: number, pod: string | undefined, type: string, fields = {}) => ({
  at,
  pod,
  workload: 'web',
  change: { type, ...fields },
})
const terminated = (at: number, pod: string, fields = {}) =>
  event(at, pod, 'pod-terminated', { actor: 'kubectl', ...fields })
const scaled = (at: number, from: number, to: number) =>
  event(at, undefined, to > from ? 'scaled-up' : 'scaled-down', { from, to, actor: 'kubectl' })
const probeFailed = (at: number, pod: string, probe: string) => event(at, pod, 'probe-failed', { probe })
const crashed = (at: number, pod: string) => event(at, pod, 'container-crashed')
const BY_CONTROLLER = { actor: 'replicaset-controller' }

/** The stages of the workload web, in a run whose requests fail until `END`. The violation is a minute later. */
function stagesOf(events: readonly object[], points = []) {
  const histories = [
    { cause: { reason: 'refused', subject: 'web' }, samples: [{ from: 0, until: END, failed: 1, latency: 0 }] },
  ]
  const incident = { causes: { histories }, events, autoscalers: [], moments: [], preemptors: new Map() }
  const watch = { servingWorkloads: new Set(['web']), counts: { workloads: new Map([['web', points]]) } }
  const violation = { monitor: { expectation: { is: 'converges' } }, snapshot: { world: { now: END + MINUTE } } }
  const run = {
    initial: { world: { ...worldWith(), now: 0 } },
    world: { ...worldWith(), traffic: { sources: [] } },
    violation,
  }
  return spreadOf(incident, watch, run).stages.filter(({ type }) => type !== 'requests')
}

test.each([
  ['terminations within three minutes', [terminated(1, 'a'), terminated(3 * MINUTE + 1, 'b')], '2 pod-terminated'],
  [
    'terminations further apart',
    [terminated(1, 'a'), terminated(3 * MINUTE + 2, 'b')],
    '1 pod-terminated, 1 pod-terminated',
  ],
  [
    'a slow rollout',
    [terminated(1, 'a', { reason: 'Rollout' }), terminated(END, 'b', { reason: 'Rollout' })],
    '2 pod-terminated',
  ],
  [
    'terminations by two actors',
    [terminated(1, 'a'), terminated(2, 'b', BY_CONTROLLER)],
    '1 pod-terminated, 1 pod-terminated',
  ],
  ['crashes with a back-off', [crashed(1, 'a'), crashed(END, 'a')], '1 container-crashed'],
  [
    'OOM kills of two containers',
    [event(1, 'a', 'oom-killed', { container: 'a' }), event(2, 'a', 'oom-killed', { container: 'b' })],
    '1 oom-killed, 1 oom-killed',
  ],
  ['two probes', [probeFailed(1, 'a', 'readiness'), probeFailed(2, 'a', 'liveness')], '1 probe-failed, 1 probe-failed'],
  ['the kill after a liveness probe', [probeFailed(1, 'a', 'liveness'), crashed(1, 'a')], '1 probe-failed'],
  [
    'a crash after a readiness probe',
    [probeFailed(1, 'a', 'readiness'), crashed(2, 'a')],
    '1 probe-failed, 1 container-crashed',
  ],
  [
    'a crash before a liveness probe',
    [crashed(1, 'a'), probeFailed(2, 'a', 'liveness')],
    '1 container-crashed, 1 probe-failed',
  ],
  ['a crash in another Pod', [probeFailed(1, 'a', 'liveness'), crashed(2, 'b')], '1 probe-failed, 1 container-crashed'],
  ['the deletions of a scale-down', [scaled(1, 2, 1), terminated(1, 'a', BY_CONTROLLER)], '1 scaled-down'],
  [
    'a deletion by kubectl after a scale-down',
    [scaled(1, 2, 1), terminated(2, 'a')],
    '1 scaled-down, 1 pod-terminated',
  ],
  [
    'a rollout after a scale-down',
    [scaled(1, 2, 1), terminated(2, 'a', { ...BY_CONTROLLER, reason: 'Rollout' })],
    '1 scaled-down, 1 pod-terminated',
  ],
  [
    'a deletion before a scale-down',
    [terminated(1, 'a', BY_CONTROLLER), scaled(2, 2, 1)],
    '1 pod-terminated, 1 scaled-down',
  ],
  [
    'the scale-down of a workload without requests',
    [{ ...scaled(1, 2, 1), workload: 'batch' }, terminated(2, 'a', BY_CONTROLLER)],
    '1 pod-terminated',
  ],
  ['a slow scale-up', [scaled(1, 1, 2), scaled(END, 2, 3)], '2 scaled-up'],
  ['a slow scale-down', [scaled(1, 3, 2), scaled(END, 2, 1)], '1 scaled-down, 1 scaled-down'],
  ['a crash after the last failure', [crashed(END + 1, 'a')], ''],
  [
    'a registry outage until the violation',
    [event(END + MINUTE, 'a', 'image-pull-failed', { downRegistry: 'a' })],
    '1 image-pull-failed',
  ],
  [
    'a registry outage after the violation',
    [event(END + MINUTE + 1, 'a', 'image-pull-failed', { downRegistry: 'a' })],
    '',
  ],
  ['another failed pull after the last failure', [event(END + 1, 'a', 'image-pull-failed')], ''],
])('the stages of %s', (_title, events, expected) => {
  expect(
    stagesOf(events)
      .map(({ count, type }) => `${count} ${type}`)
      .join(', '),
  ).toBe(expected)
})

test('a stage sums up its events, and has the time at which its Pods came', () => {
  const lost = (node: string) => event(1, node, 'node-lost', { nodes: [node] })
  const points = [
    { at: 0, ready: 9, total: 1 },
    { at: 5, ready: 2, total: 2 },
    { at: 6, ready: 3, total: 2 },
    { at: 7, ready: 4, total: 3 },
  ]
  const events = [
    lost('a'),
    lost('b'),
    scaled(2, 5, 4),
    scaled(3, 4, 1),
    scaled(4, 1, 3),
    event(5, undefined, 'creation-rejected'),
  ]
  expect(stagesOf(events, points)).toMatchObject([
    { nodes: ['a', 'b'] },
    { from: 5, to: 1 },
    { from: 1, to: 3, readyAt: 6 },
    { retry: { rejectedAt: 5, createdAt: 7 } },
  ])
})
