/**
 * The near misses of each lead. checks/verdicts/incident/spread.nightly.test.ts reaches every stage from manifests, but a
 * simulation for each combination of stages would take minutes.
 */
import { expect, test } from 'vitest'
import { presetWorld } from '../../../cluster/presets/presets.ts'
import { afterCommands } from '../../../cluster/traffic/routes/fixtures.ts'
import { allPods } from '../../../cluster/world.ts'
import { explainIncident } from '../../../diagnosis/outages/traffic/incident.ts'
import { service, targetOf, workload } from './fixtures.ts'
import { spreadLeads } from './spread-leads.ts'
import '../../../parts/index.ts'

const WEB = 'Deployment default/web'

/** web has two Pods on the only node. */
const WORLD = afterCommands(presetWorld('one-node', 1), 'kubectl create deployment web --image=nginx:1.27 --replicas=2')
const NODE = allPods(WORLD).find(({ metadata }) => metadata.namespace === 'default').spec.nodeName

const TARGET = targetOf([workload({ spec: { replicas: 2 }, container: { name: 'nginx' } }), service()])

/** The first lead, as its workloads, its adjustments, its remedies and its suggestion. */
function fixOf(stages) {
  const causes = explainIncident({ stages, worldBefore: () => WORLD, images: { rules: [] } })
  if (causes.length === 0) return undefined
  const [lead] = spreadLeads({ stages, causes }, [TARGET])
  const { workloads, adjustments = [], remedies = [], suggestion = '' } = lead
  const names = [...adjustments.map((adjustment) => Object.values(adjustment).join(' ')), ...remedies]
  return `${workloads}: ${names.join(', ')}. ${suggestion}`.replaceAll(WEB, 'web')
}

const START = 100_000

/** Requests that fail from `START` on, for a minute. */
const failing = (reason: string, fields = {}) => ({
  type: 'requests',
  at: START,
  until: START + 60_000,
  cause: { reason, subject: WEB },
  failed: 10,
  latency: 1,
  ...fields,
})

const overloaded = (load = {}, fields = {}) =>
  failing('cpu-saturated', {
    load: { pods: 2, rate: 300, capacity: 200, backlog: 0, warmingPods: 0, otherPods: 0, ...load },
    ...fields,
  })

const event = (type: string, fields = {}) => ({ type, at: START, workload: WEB, count: 1, ...fields })
const terminated = (fields = {}) => event('pod-terminated', { actor: 'kubectl', hasPreStop: false, ...fields })
const scaledDown = (fields = {}) => event('scaled-down', { actor: 'kubectl', from: 3, to: 2, ...fields })
const probeFailed = (probe: string, cause: object) => event('probe-failed', { probe, cause })
const nodeLost = (fields = {}) => event('node-lost', { nodes: [NODE], total: 1, ...fields })
const idle = (...highest: readonly number[]) =>
  event('autoscaler-idle', {
    autoscaler: 'HorizontalPodAutoscaler default/web',
    utilizations: highest.map((one) => ({ highest: one, target: 60 })),
  })

const NO_ENDPOINTS = failing('no-endpoints')
const REFUSED = failing('refused')
const KILLED = event('oom-killed', { container: 'main' })
const EVICTED = terminated({ reason: 'EvictionByEvictionAPI' })
const BUSY = { reason: 'workers-busy', subject: WEB }
const STARVED = { reason: 'cpu-saturated', subject: WEB }
const BEHIND_DB = { reason: 'refused', subject: 'db', via: ['web'] }
const NODE_SHARE = { nodeShare: { node: 'a' } }

test.each([
  ['a liveness probe that calls a dependency', [probeFailed('liveness', BEHIND_DB)], 'a path that calls nothing'],
  ['a rejection without a known cause', [event('creation-rejected', { refusal: 'denied' })], 'pass admission'],
  [
    'Pods that fit no node',
    [event('unschedulable', { aboutNodes: '2 Insufficient cpu.' })],
    'lower the requests, add nodes',
  ],
  ['Pods that no node allows', [event('unschedulable', { aboutNodes: '' })], 'scheduling constraints'],
  ['a pull that fails without an outage', [event('image-pull-failed')], 'image names'],
  [
    'a preemption before a missing DNS server',
    [terminated({ reason: 'PreemptionByScheduler' }), failing('dns-unavailable')],
    'priority',
  ],
  [
    'the cause of most failures',
    [failing('too-many-connections', { failed: 11 }), failing('hung', { isOptional: true, latency: 9 })],
    'maxConnections',
  ],
  [
    'the slower of equal causes',
    [failing('too-many-connections'), failing('hung', { isOptional: true, latency: 9 })],
    'optional calls',
  ],
  ['an OOM kill a minute earlier', [{ ...KILLED, at: START - 60_000 }, failing('aborted')], 'memory-limit main'],
  [
    'an OOM kill behind a Service',
    [
      { ...KILLED, workload: 'api' },
      { ...NO_ENDPOINTS, backends: ['api'] },
    ],
    'memory-limit main',
  ],
  ['an OOM kill and a termination', [KILLED, terminated(), REFUSED], 'memory-limit main'],
  ['a scale-down to zero', [scaledDown({ to: 0 }), NO_ENDPOINTS], 'Do not scale web down to 0'],
  ['a scale-down from enough replicas', [scaledDown(), overloaded()], 'Do not scale web down to 2'],
  [
    'a scale-down that overrides an autoscaler',
    [event('scaled-up', { actor: 'horizontal-pod-autoscaler' }), scaledDown(), overloaded()],
    'web: autoscaled-replicas',
  ],
  ['an eviction, and then a scale-up', [EVICTED, event('scaled-up'), NO_ENDPOINTS], 'web: budget.'],
  ['a probe that waits for workers', [probeFailed('readiness', BUSY), NO_ENDPOINTS], 'bypassesQueue'],
  [
    'a probe on a busy node',
    [probeFailed('readiness', STARVED), NO_ENDPOINTS, overloaded(NODE_SHARE, { failed: 1 })],
    'cpu-request.',
  ],
  ['the loss of the only node', [nodeLost(), NO_ENDPOINTS], 'Add a node to the cluster'],
  [
    'a termination without preStop',
    [terminated({ at: START - 60_000 }), event('scaled-up'), REFUSED],
    'web: pre-stop-sleep.',
  ],
  [
    'a termination behind a slow load balancer',
    [terminated({ hasPreStop: true }), { ...REFUSED, endpointDelay: 9000 }],
    'web: pre-stop-sleep 14',
  ],
  [
    'a scale-down behind a slow load balancer',
    [scaledDown(), { ...REFUSED, endpointDelay: 9000 }],
    'pre-stop-sleep 14',
  ],
  ['throttling at the capacity', [overloaded({ isThrottled: true, rate: 200 })], 'web: cpu-limit.'],
  [
    'a dependency without CPU',
    [overloaded({ awaited: { reason: 'cpu-saturated', subject: 'db' } })],
    'db: cpu-limit, replicas',
  ],
  [
    'a dependency without workers',
    [overloaded({ awaited: { reason: 'workers-busy', subject: 'db' } })],
    'Give db more workers',
  ],
  ['a busy node below the capacity', [overloaded({ rate: 200, ...NODE_SHARE })], 'cpu-request.'],
  ['a busy node above the capacity', [overloaded({ hasRetries: true, ...NODE_SHARE })], 'cpu-request.'],
  ['connections that stay on their Pods', [overloaded({ otherPods: 1, hasKeepAlive: true })], 'maxAge'],
  ['retries', [overloaded({ hasRetries: true })], 'web: replicas 4. Retry less'],
  [
    'retries at a server that waits for another',
    [overloaded({ hasRetries: true, awaited: { reason: 'slow-server' } })],
    'web: . Retry less',
  ],
  ['an autoscaler at its target', [idle(60, 10), overloaded()], 'metric that rises'],
  ['Pods that are ready too late', [event('scaled-up', { readyAt: START + 1 }), overloaded()], 'up earlier'],
  ['Pods that are never ready', [event('scaled-up'), overloaded()], 'up earlier'],
  ['Pods that warm up', [event('scaled-up', { readyAt: START }), overloaded({ warmingPods: 1 })], 'warm-up'],
])('the lead of %s', (_title, stages, words) => {
  expect(fixOf(stages)).toContain(words)
})

test.each([
  ['no stage', []],
  ['a readiness probe that calls a dependency', [probeFailed('readiness', BEHIND_DB)]],
  ['a liveness probe that calls nothing', [probeFailed('liveness', BUSY)]],
  ['a termination that is no preemption', [terminated()]],
  ['an OOM kill over a minute earlier', [{ ...KILLED, at: START - 60_001 }, NO_ENDPOINTS]],
  ['an OOM kill after the first failure', [{ ...KILLED, at: START + 1 }, NO_ENDPOINTS]],
  ['an OOM kill in another workload', [{ ...KILLED, workload: 'api' }, NO_ENDPOINTS]],
  ['Pending Pods after the last failure', [NO_ENDPOINTS, event('unschedulable', { at: START + 60_001 })]],
  ['Pending Pods and aborted requests', [event('unschedulable'), failing('aborted', { load: overloaded().load })]],
  ['a scale-down by a controller', [scaledDown({ actor: 'horizontal-pod-autoscaler' }), overloaded()]],
  ['a scale-down from too few replicas', [scaledDown(), overloaded({ rate: 301 })]],
  ['a scale-down that leaves Pods', [scaledDown(), NO_ENDPOINTS]],
  ['a deletion', [terminated(), NO_ENDPOINTS]],
  ['an eviction with preStop that leaves endpoints', [{ ...EVICTED, hasPreStop: true }, REFUSED]],
  [
    'a probe that waits for the workers of another workload',
    [probeFailed('readiness', { ...BUSY, subject: 'db' }), NO_ENDPOINTS],
  ],
  [
    'a probe that lacks CPU on a quiet node',
    [probeFailed('readiness', STARVED), NO_ENDPOINTS, overloaded({}, { failed: 1 })],
  ],
  ['a busy node and no failed probe', [NO_ENDPOINTS, overloaded(NODE_SHARE, { failed: 1 })]],
  ['the loss of a node with some of the Pods', [nodeLost({ total: 2 }), terminated(), REFUSED]],
  ['the loss of two nodes', [nodeLost({ nodes: ['a', 'b'] }), NO_ENDPOINTS]],
  ['a termination over a minute earlier', [terminated({ at: START - 60_001 }), REFUSED]],
  ['a termination after the first failure', [REFUSED, terminated({ at: START + 1 })]],
  ['a termination and a load balancer without nodes', [terminated(), failing('no-backend-nodes')]],
  ['a slow load balancer and no termination', [{ ...REFUSED, endpointDelay: 9000 }]],
  ['a slow server', [event('unschedulable'), failing('slow-server')]],
  ['throttling above the capacity', [overloaded({ isThrottled: true })]],
  ['throttling with a backlog', [overloaded({ isThrottled: true, rate: 100, backlog: 1 })]],
  ['retries at the capacity', [overloaded({ rate: 200, hasRetries: true })]],
  ['a slow dependency', [overloaded({ awaited: { reason: 'slow-server', subject: 'db' } })]],
  ['open connections that reach every Pod', [overloaded({ hasKeepAlive: true })]],
  ['idle Pods without open connections', [overloaded({ otherPods: 1 })]],
  ['an autoscaler above its target', [idle(61, 10), overloaded()]],
  ['an autoscaler without readings', [idle(), overloaded()]],
])('there is no cause, and so no lead of one, for %s', (_title, stages) => {
  expect(fixOf(stages)).toBeUndefined()
})

test.each([
  ['aborted requests and a termination', [terminated(), failing('aborted')], 1],
  ['aborted requests alone', [failing('aborted')], 0],
  ['a termination in another workload', [terminated({ workload: 'api' }), failing('aborted')], 0],
  ['a termination beside a slow server', [terminated(), failing('slow-server')], 0],
])('without a cause, the remedies for a shutdown are tried only if that fits: %s', (_title, stages, count) => {
  expect(spreadLeads({ stages, causes: [] }, [TARGET])).toHaveLength(count)
})
