/**
 * The service controller provisions a cloud load balancer for each Service of type LoadBalancer, with the nodes as
 * backends. It adds a finalizer first, so that the load balancer is always cleaned up.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/controllers/service
 * Left out: serial processing. A Service does not wait for another Service's load balancer.
 */
import { isDeleting, type Key, keyOf } from '../../api/object.ts'
import type { Node, Service } from '../../api/types.generated.ts'
import type { Change, Command, View } from '../../client/controller.ts'
import { minutes, seconds } from '../../std/time.ts'
import { eventSpec, patchStatus, record } from '../requests.ts'
import { withoutFinalizer } from '../steps.ts'
import type { CloudController } from './cloud-controller.ts'
import type { LoadBalancer } from './provider.ts'
import { deleteInCloud, getFromCloud, putInCloud, whenRunning } from './provider-client.ts'

const BALANCERS = 'balancers'
const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup'

/** Services with a `loadBalancerClass` belong to another controller. */
const wantsLoadBalancer = ({ spec }: Service): boolean =>
  spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined

const hasFinalizer = ({ metadata }: Service): boolean => metadata.finalizers?.includes(FINALIZER) === true

const needsCleanup = (service: Service): boolean =>
  hasFinalizer(service) && (isDeleting(service) || service.spec?.type !== 'LoadBalancer')

/** The default load balancer name: `a` and the Service's uid, truncated to 32 characters. */
const loadBalancerName = ({ metadata }: Service): string => `a${metadata.uid.replaceAll('-', '')}`.slice(0, 32)

const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers'
const TO_BE_DELETED_TAINT = 'ToBeDeletedByClusterAutoscaler'

const isIncluded = ({ metadata: { labels } }: Node): boolean =>
  labels?.[EXCLUDED] === undefined || /^(0|f|false)$/i.test(labels[EXCLUDED])

/** Includes nodes that are not ready, because the load balancer runs its own health checks. */
const hostsIn = (view: View): readonly Node[] =>
  view
    .list<Node>('nodes')
    .filter(
      (node) =>
        isIncluded(node) && !isDeleting(node) && !node.spec?.taints?.some(({ key }) => key === TO_BE_DELETED_TAINT),
    )

interface Memory {
  /** The last requested configuration and backend hosts. */
  readonly wish: string
  readonly hosts: string
  readonly state: 'being set up' | 'being updated' | 'settled'
  readonly failures: number
  /** The address that the Service status should have. */
  readonly address?: string
}

/** Serializes the fields whose change requires updating the load balancer. */
function configKeyOf({ metadata, spec = {} }: Service): string {
  const { ports, sessionAffinity, sessionAffinityConfig, loadBalancerIP, loadBalancerSourceRanges, externalIPs } = spec
  const { externalTrafficPolicy, healthCheckNodePort, ipFamilies } = spec
  const outside = [loadBalancerIP, loadBalancerSourceRanges, externalIPs, externalTrafficPolicy, healthCheckNodePort]
  const all = [metadata.uid, metadata.annotations, ports, sessionAffinity, sessionAffinityConfig, outside, ipFamilies]
  return JSON.stringify(all)
}

const namesOf = (hosts: readonly Node[]): string => hosts.map(({ metadata }) => metadata.name).join(' ')

const remember = (value: Memory | undefined): Command => ({ kind: 'saveState', value })

const MAX_RETRY_DELAY = minutes(5)

/** Request options that record an Event on failure and retry with exponential backoff. */
function onFailure(service: Service, failures: number, what: string) {
  const onError = eventSpec(service, 'Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${what}: %s`)
  const after = Math.min(MAX_RETRY_DELAY, seconds(5) * 2 ** failures)
  return { onError, fallback: [{ kind: 'requeueAfter', after } as const] }
}

const REQUEUE_NOW: Command = { kind: 'requeueAfter', after: 0 }

const bodyOf = (service: Service, hosts: readonly Node[]) => ({
  service: keyOf(service),
  ports: (service.spec?.ports ?? []).map(({ protocol = 'TCP', port }) => ({ protocol, port })),
  hosts: hosts.map(({ metadata }) => metadata.name),
  ...(service.spec?.loadBalancerIP && { address: service.spec.loadBalancerIP }),
})

const recordNoNodes = (service: Service): Command =>
  record(service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer')

function addFinalizer(service: Service, failures: number): readonly Command[] {
  if (hasFinalizer(service)) return []
  const finalizers = [...(service.metadata.finalizers ?? []), FINALIZER]
  const held = patchStatus('services', service, 'strategic', { metadata: { finalizers } })
  return [{ ...held, ...onFailure(service, failures, 'failed to add load balancer cleanup finalizer') }]
}

function ensureLoadBalancer(service: Service, hosts: readonly Node[], failures: number): readonly Command[] {
  const failureOptions = onFailure(service, failures, 'failed to ensure load balancer')
  return [
    remember({ wish: configKeyOf(service), hosts: namesOf(hosts), state: 'being set up', failures: failures + 1 }),
    record(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer'),
    ...addFinalizer(service, failures),
    ...(hosts.length === 0 ? [recordNoNodes(service)] : []),
    putInCloud(BALANCERS, loadBalancerName(service), bodyOf(service, hosts), failureOptions),
    REQUEUE_NOW,
  ]
}

const hasAddress = ({ status }: Service, address: string): boolean =>
  status?.loadBalancer?.ingress?.some(({ ip }) => ip === address) === true

/** Writes the load balancer's address to the Service status. */
function publishAddress(service: Service, address: string, memory: Memory): readonly Command[] {
  const isKnown = hasAddress(service, address)
  const statusPatch = patchStatus('services', service, 'strategic', {
    status: { loadBalancer: { ingress: [{ ip: address }] } },
  })
  return [
    remember({ ...memory, state: 'settled', failures: 0, address }),
    record(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer'),
    ...(isKnown ? [] : [{ ...statusPatch, ...onFailure(service, 0, 'failed to update load balancer status') }]),
  ]
}

function updateHosts(service: Service, hosts: readonly Node[], memory: Memory): readonly Command[] {
  const names = namesOf(hosts)
  const why = `[${names}] [node names limited, total number of nodes: ${hosts.length}], error: %s`
  const message = `Error updating load balancer with new hosts ${why}`
  const onError = eventSpec(service, 'Warning', 'UpdateLoadBalancerFailed', message)
  const updatedEvent = record(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
  return [
    remember({ ...memory, hosts: names, state: 'being updated' }),
    putInCloud(BALANCERS, loadBalancerName(service), bodyOf(service, hosts), { onError, fallback: [REQUEUE_NOW] }),
    hosts.length === 0 ? recordNoNodes(service) : updatedEvent,
    REQUEUE_NOW,
  ]
}

/** Polls a pending operation, and starts over if the provider has no such load balancer. */
function pollLoadBalancer(view: View, service: Service, hosts: readonly Node[], memory: Memory): readonly Command[] {
  const { code, body } = getFromCloud(view, `${BALANCERS}/${loadBalancerName(service)}`)
  if (code !== 200) return ensureLoadBalancer(service, hosts, memory.failures)
  const balancer = body as LoadBalancer
  if (memory.state === 'being updated')
    return balancer.hosts.join(' ') === memory.hosts
      ? [remember({ ...memory, state: 'settled' }), REQUEUE_NOW]
      : ensureLoadBalancer(service, hosts, 0)
  const isStale = JSON.stringify(balancer.ports) !== JSON.stringify(bodyOf(service, hosts).ports)
  if (isStale) return ensureLoadBalancer(service, hosts, memory.failures)
  const after = balancer.readyAt - view.now
  return after > 0 ? [{ kind: 'requeueAfter', after }] : publishAddress(service, balancer.address, memory)
}

function deleteLoadBalancer(view: View, service: Service, failures: number): readonly Command[] {
  const name = loadBalancerName(service)
  const isGone = getFromCloud(view, `${BALANCERS}/${name}`).code === 404
  const { finalizers = null } = withoutFinalizer(service, FINALIZER).metadata
  const removeFinalizer = patchStatus('services', service, 'merge', { metadata: { finalizers } })
  const hasIngress = (service.status?.loadBalancer?.ingress ?? []).length > 0
  const clearStatus = patchStatus('services', service, 'merge', { status: { loadBalancer: null } })
  return [
    remember({ wish: '', hosts: '', state: 'settled', failures: failures + 1 }),
    ...(isGone ? [] : [record(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer')]),
    deleteInCloud(BALANCERS, name, onFailure(service, failures, 'failed to delete load balancer')),
    ...(hasFinalizer(service) ? [removeFinalizer] : []),
    record(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer'),
    ...(hasIngress ? [{ ...clearStatus, ignoredErrors: ['NotFound'] as const }] : []),
  ]
}

function syncService(view: View, service: Service, memory: Memory | undefined): readonly Command[] {
  if (!wantsLoadBalancer(service) || needsCleanup(service))
    return deleteLoadBalancer(view, service, memory?.failures ?? 0)
  const hosts = hostsIn(view)
  if (memory?.wish !== configKeyOf(service)) return ensureLoadBalancer(service, hosts, 0)
  const isUnpublished = memory.address !== undefined && !hasAddress(service, memory.address)
  if (memory.state !== 'settled' || isUnpublished) return pollLoadBalancer(view, service, hosts, memory)
  return memory.hosts === namesOf(hosts) ? [] : updateHosts(service, hosts, memory)
}

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  const service = view.get<Service>('services', key)
  if (!service) return [remember(undefined)]
  return whenRunning(view, () => syncService(view, service, memory as Memory | undefined))
}

/** Whether the change affects the load balancer. Deletion starts as an update. */
function needsUpdate(before: Service | undefined, after: Service | undefined): boolean {
  if (!before) return wantsLoadBalancer(after!) || needsCleanup(after!)
  if (!after) return wantsLoadBalancer(before)
  const isWanted = wantsLoadBalancer(after)
  return (
    needsCleanup(after) ||
    isWanted !== wantsLoadBalancer(before) ||
    (isWanted && configKeyOf(before) !== configKeyOf(after))
  )
}

const hostText = (node: Node | undefined): string => (node ? `${isIncluded(node)} ${node.spec?.providerID}` : '')

const servicesForNodeChange = ({ before, after }: Change, view: View): readonly Key[] =>
  hostText(before as Node | undefined) === hostText(after as Node | undefined)
    ? []
    : view.list<Service>('services').filter(wantsLoadBalancer).map(keyOf)

export const serviceController: CloudController = {
  name: 'service-controller',
  watches: {
    services: ({ key, before, after }) =>
      needsUpdate(before as Service | undefined, after as Service | undefined) ? [key] : [],
    nodes: servicesForNodeChange,
  },
  reconcile,
}
