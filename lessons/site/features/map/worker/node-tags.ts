/** What runs on a node besides the user's Pods, and how much of the node is reserved. */
import { amountOf, cpuQuantity } from '#engine/api/quantity-units.ts'
import type { Node, Pod } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { getObject, listObjects } from '#engine/etcd/store.ts'
import { isPodTerminal } from '#engine/kinds/core/pod/pod-state.ts'
import { KUBEADM_ACCESS } from '#engine/node/kubelet/server-access.ts'
import { podRequests } from '#engine/scheduler/pod-requests.ts'
import { sum } from '#engine/std/lists.ts'
import { getSorted, hasSorted } from '#engine/std/sorted.ts'
import { membersOf } from '../../../ui/cluster/etcd-members.ts'
import { nodeView, podView } from '../../../ui/cluster/scene.ts'
import { isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'
import { COMPONENTS } from '../cluster-health.ts'
import type { Tag } from '../topics.ts'
import { meter, type Tags, tag } from './tag.ts'

const podsOn = ({ metadata }: Node, { server }: World): readonly Pod[] =>
  listObjects(server.store, 'pods').filter((pod) => pod.spec.nodeName === metadata.name && !isPodTerminal(pod))

function memoryText(bytes: number): string {
  const mebibytes = Math.round(bytes / 2 ** 20)
  return mebibytes < 1024 ? `${mebibytes}Mi` : `${Number((mebibytes / 1024).toFixed(1))}Gi`
}

/** The requests of all Pods, as the scheduler counts them, against what is allocatable. */
export function requestMeters(node: Node, world: World): Tags {
  const all = podsOn(node, world).map((pod) => podRequests(pod).requests)
  const total = (resource: string): number => sum(all.map((requests) => requests[resource] ?? 0))
  const { cpu = '0', memory } = node.status?.allocatable ?? {}
  return [
    meter('requests.cpu', cpuQuantity(total('cpu')), cpu),
    meter('requests.memory', memoryText(total('memory')), memoryText(amountOf(memory))),
  ]
}

/** The Pods of the system's DaemonSets, such as kube-proxy and the network plugin. A lost node does not report their state. */
export function agentTags(node: Node, world: World): Tags {
  const { ready, powered } = nodeView(node, world)
  return podsOn(node, world).flatMap((pod): Tags => {
    const owner = pod.metadata.ownerReferences?.find(({ kind }) => kind === 'DaemonSet')
    const health = ready && powered ? podView(pod).health : 'waiting'
    return owner && isSystemNamespace(pod.metadata.namespace) ? [{ field: owner.name, value: '', health }] : []
  })
}

/** What the kubelet reports. While it is silent, the node's conditions are Unknown. */
export function kubeletTags({ status }: Node): Tags {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status
  return [...tag('kubelet', status?.nodeInfo?.kubeletVersion), ...(ready === 'True' ? [] : tag('Ready', ready))]
}

/** The settings that the running kubelet started with. An edit of its files shows only after a restart. */
export function kubeletAccessTags({ metadata: { name }, status }: Node, { machines, faults }: World): Tags {
  const kubelet = getSorted(machines, name)?.kubelet
  if (!(kubelet?.running || kubelet?.disconnected) || hasSorted(faults.down, name)) return []
  const { allowsAnonymous, authorizationMode, readOnlyPort } = kubelet.settings?.access ?? KUBEADM_ACCESS
  return [
    ...tag('kubelet port', status?.daemonEndpoints?.kubeletEndpoint?.Port),
    { field: 'anonymous.enabled', value: String(allowsAnonymous), isWarning: allowsAnonymous },
    { field: 'authorization.mode', value: authorizationMode, isWarning: authorizationMode === 'AlwaysAllow' },
    { field: 'readOnlyPort', value: String(readOnlyPort), isWarning: readOnlyPort > 0 },
  ]
}

const RAFT_ROLES = { leads: 'leader', follows: 'follower', asks: 'candidate', learns: 'learner', off: '' }

/** The components are read from the machine, because their mirror Pods are out of date while the API server is down. */
export function controlPlaneTags(node: Node, world: World): Tags {
  const { name } = node.metadata
  const members = membersOf(world) ?? []
  const member = members.find((one) => one.name === name)
  if (!world.controlPlane || !(member || nodeView(node, world).isControlPlane)) return []
  const running = hasSorted(world.faults.down, name) ? undefined : getSorted(world.controlPlane.running, name)
  const roleOf = (component: string): string => {
    if (component === 'etcd') return RAFT_ROLES[member?.role ?? 'off']
    const lease = getObject(world.server.store, 'leases.coordination.k8s.io', `kube-system/${component}`)
    return lease?.spec?.holderIdentity?.split('_')[0] === name ? 'leader' : ''
  }
  const server = getObject(world.server.store, 'pods', `kube-system/${COMPONENTS.apiserver}-${name}`)
  const version = server?.spec.containers[0]?.image?.split(':').at(-1)
  return Object.values(COMPONENTS).map((component): Tag => {
    if (!running?.[component]) return { field: component, value: '', health: 'failing' }
    const role = members.length > 1 ? roleOf(component) : ''
    const value = component === COMPONENTS.apiserver ? (version ?? '') : role
    return { field: component, value, isLink: role === 'leader', health: 'ready' }
  })
}
