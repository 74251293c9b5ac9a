import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'
import { request } from '../../library/request.ts'

const POD = '/api/v1/namespaces/default/pods/web'
const BUDGET = '/apis/policy/v1/namespaces/default/poddisruptionbudgets/web'

/** A running Pod and its budget. The clock stands still, so the controller leaves the budget's status alone. */
function withBudget(status, { isReady = true, spec = {} } = {}) {
  const made = cluster({ nodes: 1 })
  const { apply, advance } = made
  const readinessProbe = { tcpSocket: { port: isReady ? 80 : 81 } }
  const metadata = { name: 'web', labels: { app: 'web' } }
  apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [{ name: 'web', image: 'nginx', readinessProbe }] },
  })
  const budgetSpec = { minAvailable: 1, selector: { matchLabels: metadata.labels }, ...spec }
  apply({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: budgetSpec })
  advance('30s')
  let world = made.world()
  const send = (...args) => {
    const response = request(world, ...args)
    world = response.world
    return response.body
  }
  const before = send('PATCH', `${BUDGET}/status`, { status }, 'application/merge-patch+json')
  expect(before.kind).toBe('PodDisruptionBudget')
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'web' } }
  return {
    before,
    evict: (rest = {}) => send('POST', `${POD}/eviction`, { ...eviction, ...rest }),
    remove: () => send('DELETE', POD),
    budget: () => send('GET', BUDGET),
    pod: () => send('GET', POD),
  }
}

const MET = { currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0 }
const SPARE = { currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1 }

test.each([
  ['is met', MET, {}],
  ['has a disruption to spare', SPARE, {}],
  ['is met and not yet observed', { ...MET, observedGeneration: 0 }, {}],
  ['always allows it', { ...MET, currentHealthy: 0 }, { unhealthyPodEvictionPolicy: 'AlwaysAllow' }],
])('an unready Pod is evicted without a write to a budget that %s', (_name, status, spec) => {
  const { evict, budget, before } = withBudget(status, { isReady: false, spec })
  expect(evict().code).toBe(201)
  expect(budget()).toEqual(before)
})

test.each([
  ['a ready Pod', SPARE, true],
  ['an unready Pod, if no Pod has to be healthy', { ...SPARE, desiredHealthy: 0 }, false],
])('the budget is charged for %s', (_name, status, isReady) => {
  const { evict, budget } = withBudget(status, { isReady })
  expect(evict().code).toBe(201)
  expect(budget().status).toMatchObject({ disruptionsAllowed: 0, disruptedPods: { web: expect.any(String) } })
})

const TIME = '2026-01-05T09:00:00Z'
const notAllowed = (reason) => [
  { type: 'DisruptionAllowed', status: 'False', reason, message: 'why', lastTransitionTime: TIME },
]
const disruptedPods = Object.fromEntries(Array.from({ length: 2001 }, (_, i) => [`pod-${i}`, TIME]))

test.each([
  ['needs 2 healthy pods and has 2 currently', 429, MET],
  ['is still being processed by the server.', 429, { ...SPARE, observedGeneration: 0 }],
  ['because it failed sync: why', 429, { ...MET, conditions: notAllowed('SyncFailed') }],
  ['currently (Other): why', 429, { ...MET, currentHealthy: 3, conditions: notAllowed('Other') }],
  ['too many pending evictions', 403, { ...SPARE, disruptedPods }],
])('the refusal says "%s"', (cause, code, status) => {
  const { evict, pod } = withBudget(status)
  expect(evict()).toMatchObject({ code, details: { causes: [{ message: expect.stringContaining(cause) }] } })
  expect(pod().metadata.deletionTimestamp).toBeUndefined()
})

test('an Eviction must name its Pod', () => {
  expect(withBudget(SPARE).evict({ metadata: {} }).code).toBe(400)
})

test('a dry run changes neither the budget nor the Pod', () => {
  const { evict, budget, pod, before } = withBudget(SPARE)
  expect(evict({ deleteOptions: { dryRun: ['All'] } }).code).toBe(201)
  expect(budget()).toEqual(before)
  expect(pod().metadata.deletionTimestamp).toBeUndefined()
})

test('the current resourceVersion passes as a precondition', () => {
  const { evict, pod } = withBudget(SPARE)
  const { resourceVersion } = pod().metadata
  expect(evict({ deleteOptions: { preconditions: { resourceVersion } } }).code).toBe(201)
})

test('a terminating Pod becomes a disruption target, whatever its budget says', () => {
  const { evict, pod, remove } = withBudget(MET)
  remove()
  expect(evict().code).toBe(201)
  expect(pod().status.conditions).toContainEqual(expect.objectContaining({ reason: 'EvictionByEvictionAPI' }))
})
