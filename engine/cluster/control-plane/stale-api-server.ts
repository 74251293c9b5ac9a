/**
 * Simulates a fault: a kubelet restarts and lists its Pods with `resourceVersion=0` from an API server whose watch
 * cache is stale. The kubelet starts Pods that have already been deleted, and stops them again when that API server
 * catches up.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/cache/reflector.go (relistResourceVersion), used if WatchListClient is off
 * Left out: stale versions of Pods that still exist; stopping the Pods that were created since.
 */
import { keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { objectsByIndex } from '../../etcd/store.ts'
import { recordIn } from '../../node/kubelet/compact-pod.ts'
import { deleteSorted, emptySorted, getSorted, hasSorted, setSorted } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { onMachineFact } from '../components.ts'
import type { StaleApiServerFact } from '../fact.ts'
import { withFaults } from '../faults/machine-faults.ts'
import { machineOf, scheduleFact, storeOf, type World } from '../world.ts'

/** How long the API server stays stale after the kubelet has listed from it. */
const CATCH_UP_TIME: Millis = seconds(30)

const podsOn = (world: World, node: string): readonly Pod[] => objectsByIndex(storeOf(world), 'pods', 'node', node)

function deliver(world: World, node: string, side: 'before' | 'after', pods: readonly Pod[]): World {
  const changes = pods.map((pod) => ({ resource: 'pods', key: keyOf(pod), [side]: pod }))
  return onMachineFact(world, node, { type: 'changes/delivered', changes })
}

function restartKubelet(world: World, node: string): World {
  const { staleLists = emptySorted<readonly Pod[]>() } = world.faults
  const cleared = withFaults(world, { staleLists: deleteSorted(staleLists, node) })
  if (!machineOf(world, node).kubelet.running) return cleared
  const current = new Set(podsOn(world, node).map(keyOf))
  const deleted = (getSorted(staleLists, node) ?? []).filter((pod) => !current.has(keyOf(pod)))
  const stopped = onMachineFact(cleared, node, { type: 'kubelet/stopped' })
  const listed = deliver(onMachineFact(stopped, node, { type: 'kubelet/started' }), node, 'after', deleted)
  const pods = deleted.map(({ metadata }) => metadata.uid)
  return scheduleFact(listed, CATCH_UP_TIME, { type: 'apiserver/resumed', node, pods })
}

export function onStaleApiServer(world: World, fact: StaleApiServerFact): World {
  const { node } = fact
  if (!hasSorted(world.machines, node)) return world
  if (fact.type === 'apiserver/listed') return restartKubelet(world, node)
  if (fact.type === 'apiserver/stalled')
    return withFaults(world, {
      staleLists: setSorted(world.faults.staleLists ?? emptySorted(), node, podsOn(world, node)),
    })
  const pods = fact.pods.flatMap((uid) => recordIn(machineOf(world, node), uid)?.pod ?? [])
  return deliver(world, node, 'before', pods)
}
