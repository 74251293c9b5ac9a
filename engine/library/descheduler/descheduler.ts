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

/** For `cluster({ controllers: [descheduler] })`, and for `controllers: [descheduler]` in a Check. */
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
