/**
 * Benchmarks the time from an empty cluster until all Pods are Ready. Each namespace has 3,000 Pods, in Deployments of
 * three sizes with one Service each. ReplicaSets, scheduling, kubelets, EndpointSlices and Events are all simulated.
 * Prints the CPU time and heap usage as one line of JSON.
 *
 * node --expose-gc tests/bench/bring-up.ts NODES PODS
 */
import { tuneV8 } from '../../cli/process/tune-v8.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { run } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { seconds } from '../../engine/std/time.ts'
import { cpuMillis, create, deployment, printMetrics, service, untilReady } from './scene.ts'

/** A third in one large Deployment, a third in Deployments of 120, a third in Deployments of 10. */
function sizesFor(pods: number): number[] {
  const third = Math.floor(pods / 3)
  const sizes = [third, ...Array<number>(Math.floor(third / 120)).fill(120)]
  const rest = pods - sizes.reduce((sum, size) => sum + size, 0)
  return [...sizes, ...Array<number>(Math.floor(rest / 10)).fill(10), ...(rest % 10 > 0 ? [rest % 10] : [])]
}

const namespace = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })

function withNamespaces(world: World, count: number): World {
  let next = world
  for (let at = 0; at < count; at++) next = create(next, 'namespaces', undefined, namespace(`ns-${at}`))
  return run(next, next.now + seconds(5))
}

/** Distributes the Pods evenly across the namespaces. */
function withWorkloads(world: World, namespaces: number, pods: number): World {
  let next = world
  for (let at = 0; at < namespaces; at++) {
    const share = Math.floor((pods * (at + 1)) / namespaces) - Math.floor((pods * at) / namespaces)
    for (const [index, size] of sizesFor(share).entries()) {
      next = create(next, 'deployments.apps', `ns-${at}`, deployment(`web-${index}`, size))
      next = create(next, 'services', `ns-${at}`, service(`web-${index}`))
    }
  }
  return next
}

function heapBytes(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

/**
 * The kube-controller-manager settings of upstream's 5,000-node test (kops,
 * tests/e2e/scenarios/scalability/run-test.sh).
 */
const LARGE_CLUSTER = { rate: { perSecond: 500, burst: 500 }, endpointBatch: 500 }

/** Returns only the final state, so that earlier states can be garbage collected before the heap is measured. */
function bringUp(nodeCount: number, podCount: number) {
  const namespaces = Math.max(1, Math.ceil(podCount / 3000))
  const machines = nodes(nodeCount, { milliCpu: 32_000, memoryBytes: 64 * 1024 ** 3 })
  const empty = run(newCluster({ machines, controllerSettings: LARGE_CLUSTER }), seconds(60))
  const prepared = withNamespaces(empty, namespaces)
  const started = cpuMillis()
  const { world, facts } = untilReady(withWorkloads(prepared, namespaces, podCount), podCount)
  return { world, facts, cpuMs: cpuMillis() - started }
}

tuneV8()
const [nodeCount = 34, podCount = 1000] = process.argv.slice(2).map(Number)
const before = heapBytes()
const { world, facts, cpuMs } = bringUp(nodeCount, podCount)
const heapPerPod = Math.round((heapBytes() - before) / podCount)
const { revision } = world.server.store
printMetrics({ nodes: nodeCount, pods: podCount, cpuMs, facts, writes: revision, heapPerPod, simulatedMs: world.now })
