/**
 * A small descheduler, written with `defineController`. It reads `policy.yaml` from the ConfigMap
 * kube-system/descheduler, and evicts Pods once in each `interval`.
 *
 * Upstream: sigs.k8s.io/descheduler
 * Left out: all plugins except RemoveDuplicates and RemovePodsViolatingTopologySpreadConstraint. The interval is a key of
 * the ConfigMap instead of a flag.
 */
import { fail, millisOf } from '../arguments.ts'
import { isApiError } from '../controller/api-error.ts'
import { defineController } from '../controller/define.ts'
import type { Client, ControllerDefinition } from '../controller/types.ts'
import { fitsAnotherNode, isEvictable, PLUGINS, type Pod, type Snapshot } from './plugins.ts'
import { argsOf, type PluginArgs, type Policy, type Profile, readPolicy } from './policy.ts'

function snapshotOf(client: Client): Snapshot {
  const nodes = client
    .list('nodes')
    .filter(({ status }) => status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
  const names = new Set<string | undefined>(nodes.map(({ metadata }) => metadata.name))
  const pods = client.list('pods', { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' })
  return { nodes, pods: pods.filter(({ spec }) => names.has(spec.nodeName)) }
}

const isInScope = ({ metadata: { namespace = '' } }: Pod, { namespaces }: PluginArgs): boolean =>
  (!namespaces?.include?.length || namespaces.include.includes(namespace)) && !namespaces?.exclude?.includes(namespace)

function candidatesOf(profile: Profile, snapshot: Snapshot): readonly Pod[] {
  const evictor = argsOf(profile, 'DefaultEvictor')
  return profile.plugins.balance.enabled.flatMap((name) => {
    const args = argsOf(profile, name)
    const mayEvict = (pod: Pod): boolean =>
      isInScope(pod, args) &&
      isEvictable(pod, evictor) &&
      (!evictor.nodeFit || fitsAnotherNode(pod, snapshot.nodes, snapshot))
    return PLUGINS[name](snapshot, args, mayEvict).filter(mayEvict)
  })
}

function runCycle(client: Client, policy: Policy): void {
  const snapshot = snapshotOf(client)
  if (snapshot.nodes.length < 2) return
  const { maxNoOfPodsToEvictPerNode: perNode = Infinity, maxNoOfPodsToEvictTotal: total = Infinity } = policy
  const evicted: Pod[] = []
  for (const pod of new Set(policy.profiles.flatMap((profile) => candidatesOf(profile, snapshot)))) {
    const onNode = evicted.filter(({ spec }) => spec.nodeName === pod.spec.nodeName)
    if (evicted.length >= total || onNode.length >= perNode) continue
    try {
      client.evict(pod)
      evicted.push(pod)
    } catch (error) {
      // A PodDisruptionBudget may forbid the eviction. The next cycle tries again.
      if (!isApiError(error)) throw error
    }
  }
}

/**
 * A model of the Kubernetes descheduler, for the option `controllers`. A Check can also name it in `spec.controllers`. The descheduler does
 * nothing until the ConfigMap `kube-system/descheduler` exists. It then applies the ConfigMap's `policy.yaml` once in each `interval`,
 * which is 5 minutes by default.
 *
 * The policy may set `maxNoOfPodsToEvictPerNode`, `maxNoOfPodsToEvictTotal` and these plugins. Anything else is an error.
 *
 * - `DefaultEvictor` takes `nodeFit`, `evictLocalStoragePods` and `ignorePvcPods`. Its `nodeFit` ignores inter-Pod anti-affinity.
 * - `RemoveDuplicates` takes `namespaces` and `excludeOwnerKinds`.
 * - `RemovePodsViolatingTopologySpreadConstraint` takes `namespaces`, `constraints` and `topologyBalanceNodeFit`. It ignores a
 *   constraint's `nodeAffinityPolicy` and `nodeTaintsPolicy`.
 * @example
 * import assert from 'node:assert/strict'
 * import { cluster, descheduler } from 'kubefold'
 *
 * const { run, apply, list, settle } = cluster({ nodes: 2, controllers: [descheduler] })
 * run('kubectl cordon node-2 && kubectl create deployment web --image=nginx --replicas=2')
 * settle()
 * run('kubectl uncordon node-2')
 * settle()
 *
 * apply(`
 * apiVersion: v1
 * kind: ConfigMap
 * metadata: {name: descheduler, namespace: kube-system}
 * data:
 *   interval: 1m
 *   policy.yaml: |
 *     apiVersion: descheduler/v1alpha2
 *     kind: DeschedulerPolicy
 *     profiles:
 *     - name: default
 *       plugins: {balance: {enabled: [RemoveDuplicates]}}
 * `)
 * settle()
 * assert.deepEqual(list('pods', 'default').map((pod) => pod.spec.nodeName).sort(), ['node-1', 'node-2'])
 */
export const descheduler: ControllerDefinition = defineController({
  name: 'descheduler',
  for: {
    resource: 'configmaps',
    predicate: ({ after }) => after?.metadata.namespace === 'kube-system' && after.metadata.name === 'descheduler',
  },
  reconcile(request, { client }) {
    const settings = client.get('configmaps', request)
    if (!settings) return undefined
    const { 'policy.yaml': policy, interval = '5m' } = settings.data ?? {}
    const requeueAfter = millisOf('the key "interval"', interval)
    if (requeueAfter < 1000) fail(`the key "interval" must be at least 1s, but is "${interval}".`)
    runCycle(client, readPolicy(policy))
    return { requeueAfter }
  },
})
