/**
 * kube-controller-manager's `/metrics`: workqueues, node health by zone, and EndpointSlices.
 *
 * Upstream: cmd/kube-controller-manager, pkg/controller, staging/src/k8s.io/client-go/util/workqueue
 * Left out: latencies; secondary workqueues.
 */

import type { KubeObject } from '../../api/object.ts'
import type { EndpointSlice, Node } from '../../api/types.generated.ts'
import { SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL } from '../../api/well-known-names.ts'
import { zoneName } from '../../scheduler/cache/node-tree.ts'
import type { ObjectLister } from './api-server.ts'
import { byLabel, counter, gauge, type MetricFamily } from './prometheus.ts'

/** The total adds and the current depth of a controller's workqueue. */
export interface WorkqueueStats {
  readonly controller: string
  readonly added: number
  readonly waiting: number
}

/** Upstream's workqueue names, by controller name. */
const QUEUES: Readonly<Record<string, string>> = {
  'clusterrole-aggregation-controller': 'ClusterRoleAggregator',
  'cronjob-controller': 'cronjob',
  'daemon-set-controller': 'daemonset',
  'deployment-controller': 'deployment',
  'disruption-controller': 'disruption',
  'endpoint-controller': 'endpoint',
  'endpointslice-controller': 'endpoint_slice',
  'endpointslicemirroring-controller': 'endpoint_slice_mirroring',
  'ephemeral-volume-controller': 'ephemeral_volume',
  'expand-controller': 'volume_expand',
  'generic-garbage-collector': 'garbage_collector_attempt_to_delete',
  'horizontal-pod-autoscaler': 'horizontalpodautoscaler',
  'job-controller': 'job',
  'namespace-controller': 'namespace',
  'node-lifecycle-controller': 'node_lifecycle_controller',
  'persistent-volume-binder': 'claims',
  'pv-protection-controller': 'pvprotection',
  'pvc-protection-controller': 'pvcprotection',
  'replicaset-controller': 'replicaset',
  'replication-controller': 'replicationmanager',
  'resource-claim-controller': 'resource_claim',
  'resourcequota-controller': 'resourcequota_primary',
  'root-ca-cert-publisher': 'root_ca_cert_publisher',
  'service-account-controller': 'serviceaccount',
  'statefulset-controller': 'statefulset',
  'ttl-after-finished-controller': 'ttl_jobs_to_delete',
  'ttl-controller': 'ttlcontroller',
}

function queueMetrics(queues: readonly WorkqueueStats[]): readonly MetricFamily[] {
  const named = queues.filter(({ controller }) => controller in QUEUES)
  const each = (value: (queue: WorkqueueStats) => number) =>
    named.map((queue) => ({ labels: { name: QUEUES[queue.controller]! }, value: value(queue) }))
  return [
    counter(
      'workqueue_adds_total',
      '[BETA] Total number of adds handled by workqueue',
      each(({ added }) => added),
    ),
    gauge(
      'workqueue_depth',
      '[BETA] Current depth of workqueue',
      each(({ waiting }) => waiting),
    ),
  ]
}

const zoneOf = ({ metadata }: Node): string => zoneName(metadata?.labels ?? {})

const isReady = ({ status }: Node): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false

function nodeMetrics(nodes: readonly Node[]): readonly MetricFamily[] {
  const zones = [...new Set(nodes.map(zoneOf))].map(
    (zone) => [zone, nodes.filter((one) => zoneOf(one) === zone)] as const,
  )
  const each = (value: (nodes: readonly Node[]) => number) =>
    byLabel('zone', Object.fromEntries(zones.map(([zone, zoneNodes]) => [zone, value(zoneNodes)])))
  const ready = (zoneNodes: readonly Node[]): number => zoneNodes.filter(isReady).length
  const unhealthy = 'measuring number of not Ready Nodes'
  const health = 'measuring percentage of healthy nodes'
  const size = 'measuring number of registered Nodes'
  const per = 'per zones.'
  return [
    gauge(
      'node_collector_unhealthy_nodes_in_zone',
      `[ALPHA] Gauge ${unhealthy} ${per}`,
      each((all) => all.length - ready(all)),
    ),
    gauge(
      'node_collector_zone_health',
      `[ALPHA] Gauge ${health} ${per}`,
      each((all) => (100 * ready(all)) / all.length),
    ),
    gauge(
      'node_collector_zone_size',
      `[ALPHA] Gauge ${size} ${per}`,
      each((all) => all.length),
    ),
  ]
}

const CONTROLLED = 'endpointslice-controller.k8s.io'
const MAX_ENDPOINTS_PER_SLICE = 100

function sliceMetrics(slices: readonly EndpointSlice[]): readonly MetricFamily[] {
  const managed = slices.filter(({ metadata }) => metadata?.labels?.[SLICE_MANAGED_BY_LABEL] === CONTROLLED)
  const counts = new Map<string, number>()
  for (const { metadata, endpoints } of managed) {
    const service = `${metadata!.namespace}/${metadata!.labels![SERVICE_NAME_LABEL]}`
    counts.set(service, (counts.get(service) ?? 0) + (endpoints?.length ?? 0))
  }
  const desiredSlices = [...counts.values()].reduce(
    (sum, count) => sum + Math.max(1, Math.ceil(count / MAX_ENDPOINTS_PER_SLICE)),
    0,
  )
  const all = [...counts.values()].reduce((sum, count) => sum + count, 0)
  const ideal = '[BETA] Number of EndpointSlices that would exist with perfect endpoint allocation'
  return [
    gauge('endpoint_slice_controller_desired_endpoint_slices', ideal, desiredSlices),
    gauge('endpoint_slice_controller_endpoints_desired', '[BETA] Number of endpoints desired', all),
    gauge('endpoint_slice_controller_num_endpoint_slices', '[BETA] Number of EndpointSlices', managed.length),
  ]
}

const AUTOSCALERS = 'horizontal_pod_autoscaler_controller_num_horizontal_pod_autoscalers'

export function controllerManagerMetrics(
  stored: ObjectLister,
  queues: readonly WorkqueueStats[],
): readonly MetricFamily[] {
  const listed = <T>(resource: string) => stored(resource) as readonly KubeObject[] as readonly T[]
  const autoscalers = stored('horizontalpodautoscalers.autoscaling').length
  return [
    ...queueMetrics(queues),
    ...nodeMetrics(listed<Node>('nodes')),
    ...sliceMetrics(listed<EndpointSlice>('endpointslices.discovery.k8s.io')),
    gauge(AUTOSCALERS, '[ALPHA] Current number of controlled HPA objects.', autoscalers),
  ]
}
