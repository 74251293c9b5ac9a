/**
 * Benchmarks one Deployment on a few nodes with a raised Pod limit, the same workload as the peer benchmark. Prints the
 * CPU time from creating the Deployment until all Pods are Ready, as one line of JSON.
 *
 * node small-cluster.js NODES PODS
 */
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { settle } from '../../engine/cluster/run.ts'
import { minutes } from '../../engine/std/time.ts'
import { cpuMillis, create, deployment, printMetrics, untilReady } from './scene.ts'

const [nodeCount = 3, podCount = 400] = process.argv.slice(2).map(Number)
const machines = nodes(nodeCount, { milliCpu: 64_000, memoryBytes: 64 * 1024 ** 3, pods: podCount })
const cluster = settle(newCluster({ machines }), minutes(5))
const started = cpuMillis()
const { facts } = untilReady(create(cluster, 'deployments.apps', 'default', deployment('web', podCount)), podCount)
printMetrics({ nodes: nodeCount, pods: podCount, cpuMs: cpuMillis() - started, facts })
