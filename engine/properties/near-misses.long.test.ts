/** Kubernetes allows these situations, although each looks like a broken guarantee. Each test shows that it occurs, and raises no alarm. */
import { expect, test } from 'vitest'
import type { Fact } from '../cluster/fact.ts'
import { clusterFrom } from '../index.ts'
import { indexProperties } from '../search/property.ts'
import { startRun } from '../search/property-run.ts'
import { advance, perform } from '../search/runner.ts'
import { seconds } from '../std/time.ts'
import { PROPERTIES } from './cluster.ts'
import { WORKLOADS } from './workloads/catalog.ts'
import { patch } from './workloads/workload.ts'
import { initialHistory, worldSeed } from './workloads/worlds.ts'

/** The arguments of kubectl, a fault, or a number of seconds to wait. */
type Step = string | Fact | number

/** Takes the steps on a sample workload while all invariants are checked. Returns a function that gives the lines of `kubectl get`. */
function takeSteps(workload: string, steps: readonly Step[]): (args: string) => readonly string[] {
  const seed = worldSeed(
    0,
    WORKLOADS.filter(({ name }) => name === workload),
  )
  const run = startRun(indexProperties(PROPERTIES), initialHistory('three-nodes', seed).world)
  const kubectl = `kubectl -n ${workload}`
  for (const step of steps) {
    if (typeof step === 'string') perform(run, { type: 'line/entered', terminal: 'main', line: `${kubectl} ${step}` })
    if (typeof step === 'object') perform(run, step)
    advance(run, run.world.now + seconds(typeof step === 'number' ? step : 1))
  }
  expect(run.violations).toEqual([])
  return (args) => clusterFrom(run.world).run(`${kubectl} get ${args} --no-headers`).out.split('\n').slice(0, -1)
}

test('a Job exceeds its parallelism after a lost response, while its watch is stalled', () => {
  const client = 'job-controller'
  const get = takeSteps('jobs', [
    { type: 'requests/lost', client, count: 1000 },
    'create job single --image=busybox:1.36 -- sleep 600',
    { type: 'watch/stalled', client },
    { type: 'requests/lost', client, count: 1000, responseOnly: true },
    30,
  ])
  expect(get('pods -l job-name=single').length).toBeGreaterThan(1)
})

test('a controller that has not observed a deletion creates a Pod for the deleted owner', () => {
  const client = 'job-controller'
  const get = takeSteps('jobs', [
    { type: 'requests/lost', client, count: 1000 },
    'create job single --image=busybox:1.36 -- sleep 600',
    { type: 'watch/stalled', client },
    { type: 'watch/stalled', client: 'generic-garbage-collector' },
    'delete job single --cascade=foreground --wait=false',
    { type: 'requests/lost', client, count: 1 },
    60,
  ])
  expect(get('pods -l job-name=single')).toHaveLength(1)
})

test('a scheduler that has not observed a taint binds a Pod to the node', () => {
  const client = 'kube-scheduler'
  const get = takeSteps('quota', [
    { type: 'requests/lost', client, count: 1000 },
    'run late --image=nginx:1.27',
    { type: 'watch/stalled', client },
    'taint nodes --all dedicated=batch:NoSchedule',
    { type: 'requests/lost', client, count: 1 },
    60,
  ])
  expect(get('pod late')).toEqual([expect.stringContaining('Running')])
})

test('the first Pod with affinity to itself is bound, whatever a PreferNoSchedule taint says', () => {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { run: 'first' } } }
  const spec = { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }
  const get = takeSteps('quota', [
    'taint nodes --all dedicated=batch:PreferNoSchedule',
    `run first --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`,
    30,
  ])
  expect(get('pod first')).toEqual([expect.stringContaining('Running')])
})

test('a CronJob with Forbid starts a Job beside one that was created by hand', () => {
  const get = takeSteps('cron', [
    'create job manual --from=cronjob/report',
    patch('job manual', { suspend: true }),
    120,
  ])
  expect(get('jobs')).toEqual(
    expect.arrayContaining([expect.stringMatching(/^manual +Suspended/), expect.stringMatching(/^report-/)]),
  )
})

test('a Deployment is scaled in the middle of a rollout that is stuck', () => {
  const get = takeSteps('budget', [
    'set image deployment quorum main=nginx:missing',
    'scale deployment quorum --replicas=10',
    20,
    'scale deployment quorum --replicas=2',
    20,
  ])
  expect(get('pods')).toHaveLength(3)
})

test('a user removes the finalizer of a claim that is in use', () => {
  const get = takeSteps('database', [
    'delete pvc data-database-0 --wait=false',
    `patch pvc data-database-0 -p '{"metadata":{"finalizers":null}}'`,
  ])
  expect(get('pod database-0')).toEqual([expect.stringContaining('Running')])
  expect(get('pvc data-database-0 --ignore-not-found')).toEqual([])
})

test('a sidecar restarts while the regular containers run', () => {
  const get = takeSteps('sidecars', ['exec deployment/shop -c proxy -- kill 1', 40])
  expect(get('pods')).toContainEqual(expect.stringMatching(/3\/3 +Running +1 /))
})

test('containers outlive their grace period while the kubelet is down', () => {
  const crash = (client: string): Fact => ({ type: 'component/crashed', client, restartAfter: seconds(30) })
  const steps = ['scale deployment shop --replicas=0', ...['node-1', 'node-2', 'node-3'].map(crash), 20]
  expect(takeSteps('sidecars', steps)('pods')).toHaveLength(2)
  expect(takeSteps('sidecars', [...steps, 60])('pods')).toEqual([])
})

test('a container keeps the grace period of a first deletion that arrives together with a shorter one', () => {
  const get = takeSteps('jobs', [
    'run slow --image=busybox:1.36 -- sleep 600',
    10,
    { type: 'watch/stalled', client: 'kubelets' },
    'delete pod slow --wait=false',
    'delete pod slow --wait=false --grace-period=1',
    { type: 'watch/resumed', client: 'kubelets' },
    10,
  ])
  expect(get('pod slow')).toEqual([expect.stringContaining('Terminating')])
})
