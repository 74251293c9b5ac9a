/**
 * Measures scheduling time per Pod: `node engine/scheduler/scheduler.bench.ts [nodes] [pods] [deployments] [zones]`.
 * Pods of several Deployments arrive interleaved in batches of 1,000, and their bindings return as watch events. The
 * total includes the stub API server.
 */

import type { Key, KubeObject } from '../api/object.ts'
import type { Node, Pod, Toleration } from '../api/types.generated.ts'
import { HOSTNAME_LABEL, OS_LABEL, POD_TEMPLATE_HASH_LABEL, ZONE_LABEL } from '../api/well-known-names.ts'
import type { Change, View } from '../client/controller.ts'
import { drawForSeed } from '../std/draw.ts'
import type { Effects } from './effects.ts'
import { newScheduler, type Scheduler, scheduler } from './scheduler.ts'

declare const process: {
  readonly argv: readonly string[]
  readonly cpuUsage: () => { readonly user: number; readonly system: number }
}
declare const console: { readonly log: (text: string) => void }

const argument = (index: number, fallback: number): number => Number(process.argv[index] ?? fallback)

const NODES = argument(2, 5_000)
const PODS = argument(3, 50_000)
const DEPLOYMENTS = argument(4, 10)
const ZONES = argument(5, 3)
const BATCH = 1_000

const metadata = (name: string, namespace?: string) => ({
  name,
  ...(namespace && { namespace }),
  uid: `uid-${name}`,
  resourceVersion: '1',
  creationTimestamp: '2026-01-05T09:00:00Z',
})

function makeNode(index: number): Node {
  const name = `node-${index}`
  const zone = ZONES > 0 ? { [ZONE_LABEL]: `zone-${index % ZONES}` } : {}
  const labels = { [HOSTNAME_LABEL]: name, [OS_LABEL]: 'linux', ...zone }
  const allocatable = { cpu: '16', memory: '64Gi', 'ephemeral-storage': '100Gi', pods: '110' }
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { ...metadata(name), labels },
    spec: {},
    status: { capacity: allocatable, allocatable },
  }
}

const replicaSet = (index: number): KubeObject & { readonly spec: unknown } => ({
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  metadata: metadata(`web-${index}`, 'default'),
  spec: { selector: { matchLabels: { app: `web-${index}`, [POD_TEMPLATE_HASH_LABEL]: 'abc' } } },
})

const tolerations: readonly Toleration[] = ['not-ready', 'unreachable'].map((what) => ({
  key: `node.kubernetes.io/${what}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 300,
}))

/** The objects that the Pods of each Deployment share. */
const templates = Array.from({ length: DEPLOYMENTS }, (_, owner) => ({
  labels: { app: `web-${owner}`, [POD_TEMPLATE_HASH_LABEL]: 'abc' },
  ownerReferences: [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `web-${owner}`, uid: `uid-web-${owner}`, controller: true },
  ],
  resources: { requests: { cpu: '100m', memory: `${100 + (owner % 7)}Mi` } },
}))

/** Each Pod has its own containers, because each mounts its own token volume. */
function makePod(index: number): Pod {
  const owner = index % DEPLOYMENTS
  const { labels, ownerReferences, resources } = templates[owner]!
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata(`web-${owner}-${index}`, 'default'), labels, ownerReferences },
    spec: {
      schedulerName: 'default-scheduler',
      priority: 0,
      tolerations,
      containers: [{ name: 'web', image: 'nginx:1', resources }],
    },
    status: { phase: 'Pending' },
  }
}

const objects = new Map<string, Map<Key, KubeObject>>(
  ['pods', 'nodes', 'replicasets.apps', 'services', 'namespaces'].map((resource) => [resource, new Map()]),
)

const view: View = {
  now: 0,
  draw: drawForSeed(1),
  get: <T extends KubeObject>(resource: string, key: Key) => objects.get(resource)?.get(key) as T | undefined,
  list: <T extends KubeObject>(resource: string) => [...(objects.get(resource)?.values() ?? [])] as T[],
  byIndex: () => [],
}

const at = { now: 0, draw: view.draw, view }

function created(resource: string, key: Key, object: KubeObject): Change {
  objects.get(resource)!.set(key, object)
  return { resource, key, before: undefined, after: object }
}

function bound(key: Key, nodeName: string): Change {
  const before = objects.get('pods')!.get(key) as Pod
  const after = { ...before, spec: { ...before.spec, nodeName } }
  objects.get('pods')!.set(key, after)
  return { resource: 'pods', key, before, after }
}

let slice: Scheduler = newScheduler()

const cpu = (): number => process.cpuUsage().user + process.cpuUsage().system

type RequestEffect = Extract<Effects[number], { readonly kind: 'request' }>

const isCycleTimer = (effect: Effects[number]): boolean => effect.kind === 'after' && effect.fact.type === 'cycle/due'

function deliver(changes: readonly Change[]): boolean {
  const [next, effects] = scheduler(slice, { type: 'changes/delivered', changes }, at)
  slice = next
  return effects.some(isCycleTimer)
}

/** Runs scheduling cycles until the queue is empty. */
function drainQueue(due: boolean): readonly RequestEffect[] {
  const requests: RequestEffect[] = []
  while (due) {
    const [next, effects] = scheduler(slice, { type: 'cycle/due' }, at)
    slice = next
    due = effects.some(isCycleTimer)
    for (const effect of effects) if (effect.kind === 'request') requests.push(effect)
  }
  return requests
}

/** Applies a binding and delivers the response. */
function respond({ request, tag = '' }: RequestEffect): Change {
  const event = bound(
    `default/${request.name}`,
    (request.body as { readonly target: { readonly name: string } }).target.name,
  )
  slice = scheduler(slice, { type: 'response/arrived', tag }, at)[0]
  return event
}

for (let i = 0; i < DEPLOYMENTS; i++) created('replicasets.apps', `default/web-${i}`, replicaSet(i))
deliver(Array.from({ length: NODES }, (_, index) => created('nodes', `node-${index}`, makeNode(index))))

const pods = Array.from({ length: PODS }, (_, index) => makePod(index))
const startTime = cpu()
let cycleTime = 0
let placed = 0
for (let from = 0; from < PODS; from += BATCH) {
  const batch = pods.slice(from, from + BATCH)
  const due = deliver(batch.map((pod) => created('pods', `default/${pod.metadata.name}`, pod)))
  const before = cpu()
  const requests = drainQueue(due)
  cycleTime += cpu() - before
  placed += requests.length
  deliver(requests.map(respond))
}
const perPod = (spent: number): string => `${(spent / PODS).toFixed(1)} µs`
console.log(
  `${NODES} nodes, ${PODS} pods of ${DEPLOYMENTS} deployments, ${ZONES} zones: ${placed} placed; ` +
    `per pod ${perPod(cycleTime)} in the scheduling cycle, ${perPod(cpu() - startTime)} with watch events and responses`,
)
