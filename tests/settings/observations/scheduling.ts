/** Experiments on where Pods run. No copy matches the selector of another, so they do not affect each other. */
import { object, pod, SLEEP, type Subject, type Suite } from './experiment.ts'

const ZONE = 'topology.kubernetes.io/zone'
const IN_ZONE_A = `nodeSelector: {${ZONE}: a}`
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'

const prefers = (zone: string) => `preference: {matchExpressions: [{key: ${ZONE}, operator: In, values: [${zone}]}]}`

function node({ get, name }: Subject): string {
  const found = get('pod', name)
  return found ? (found.spec.nodeName ?? 'none') : 'deleted'
}

export const SCHEDULING: Suite = {
  options: {
    nodes: [
      { count: 3, cpu: 64, memory: '256Gi', zones: ['a', 'b', 'c'], labels: { pool: 'general' } },
      { count: 1, labels: { pool: 'gpu' }, taints: ['dedicated=gpu:NoExecute'] },
    ],
  },
  fixtures: [
    object('Namespace', 'other', '', 'labels: {team: other}'),
    object('PriorityClass', 'high', 'value: 1000', '', 'scheduling.k8s.io/v1'),
    pod(SLEEP, '', 'nodeName: node-1', 'name: db-1, labels: {app: db, track: stable}'),
    pod(SLEEP, '', 'nodeName: node-1', 'name: db-2, labels: {app: db, track: stable}'),
    pod(SLEEP, '', 'nodeName: node-2', 'name: db, namespace: other, labels: {app: db}'),
    pod(SLEEP, '', 'nodeName: node-2', 'name: queue, labels: {app: queue}'),
    pod(SLEEP, '', 'nodeName: node-3', 'name: cache, labels: {app: cache}'),
  ],
  experiments: [
    {
      manifest: [pod('hostname', '', 'hostNetwork: true, nodeName: node-2')],
      vary: 'PodSpec.nodeName=node-1',
      expected: 'node-2',
    },
    {
      manifest: [pod(SLEEP, '', `${IN_ZONE_A}`)],
      vary: 'PodSpec.nodeSelector={"pool":"none"}',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [pod(SLEEP, '', 'schedulerName: other')],
      vary: 'PodSpec.schedulerName',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [pod(SLEEP, '', 'schedulingGates: [{name: example.com/wait}]')],
      vary: 'PodSpec.schedulingGates',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [pod(SLEEP, 'resources: {requests: {cpu: 100}}')],
      vary: 'ResourceRequirements.requests',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {nodeAffinity: {${REQUIRED}: {nodeSelectorTerms: [{matchExpressions: [{key: ${ZONE}, operator: In, values: [b]}]}]}}}`,
        ),
      ],
      vary: 'NodeSelectorRequirement.key=pool NodeSelectorRequirement.operator=NotIn NodeSelectorRequirement.values=[c]',
      observe: node,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {nodeAffinity: {${REQUIRED}: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-2]}]}]}}}`,
        ),
      ],
      vary: 'NodeSelectorRequirement.values=[node-3]',
      observe: node,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {nodeAffinity: {${PREFERRED}: [{weight: 80, ${prefers('a')}}, {weight: 40, ${prefers('b')}}]}}`,
        ),
      ],
      vary: 'PreferredSchedulingTerm.weight=1 NodeSelectorRequirement.values=[c]',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}}]}}`,
        ),
      ],
      vary: 'PodAffinityTerm.labelSelector={"matchLabels":{"app":"cache"}} PodAffinityTerm.topologyKey=none',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}, namespaces: [other]}]}}`,
        ),
      ],
      vary: 'PodAffinityTerm.namespaces',
      observe: node,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}, namespaceSelector: {matchLabels: {team: other}}}]}}`,
        ),
      ],
      vary: 'PodAffinityTerm.namespaceSelector',
      observe: node,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}, matchLabelKeys: [track]}]}}`,
          'labels: {track: canary}',
        ),
      ],
      vary: 'PodAffinityTerm.matchLabelKeys',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}, mismatchLabelKeys: [track]}]}}`,
          'labels: {track: stable}',
        ),
      ],
      vary: 'PodAffinityTerm.mismatchLabelKeys',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `${IN_ZONE_A}, affinity: {podAntiAffinity: {${REQUIRED}: [{labelSelector: {matchLabels: {app: db}}, topologyKey: ${ZONE}}]}}`,
        ),
      ],
      vary: `PodAntiAffinity.${REQUIRED}`,
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAffinity: {${PREFERRED}: [{weight: 80, podAffinityTerm: {labelSelector: {matchLabels: {app: queue}}, topologyKey: ${ZONE}}}, {weight: 40, podAffinityTerm: {labelSelector: {matchLabels: {app: cache}}, topologyKey: ${ZONE}}}]}}`,
        ),
      ],
      vary: 'WeightedPodAffinityTerm.weight=1 PodAffinityTerm.topologyKey=none',
      observe: node,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `affinity: {podAntiAffinity: {${PREFERRED}: [{weight: 80, podAffinityTerm: {labelSelector: {matchLabels: {app: queue}}, topologyKey: ${ZONE}}}, {weight: 40, podAffinityTerm: {labelSelector: {matchLabels: {app: cache}}, topologyKey: ${ZONE}}}]}}`,
        ),
      ],
      vary: 'PodAffinityTerm.labelSelector={"matchLabels":{"app":"db"}}',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `${IN_ZONE_A}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}, nodeAffinityPolicy: Ignore}]`,
        ),
      ],
      vary: 'TopologySpreadConstraint.maxSkew=5 TopologySpreadConstraint.topologyKey=kubernetes.io/os TopologySpreadConstraint.whenUnsatisfiable=ScheduleAnyway TopologySpreadConstraint.labelSelector TopologySpreadConstraint.nodeAffinityPolicy',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `${IN_ZONE_A}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}, minDomains: 2}]`,
        ),
      ],
      vary: 'TopologySpreadConstraint.minDomains',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `${IN_ZONE_A}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}, nodeAffinityPolicy: Ignore, matchLabelKeys: [track]}]`,
          'labels: {track: canary}',
        ),
      ],
      vary: 'TopologySpreadConstraint.matchLabelKeys',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          `${IN_ZONE_A}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: pool, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}, nodeAffinityPolicy: Ignore, nodeTaintsPolicy: Honor}]`,
        ),
      ],
      vary: 'TopologySpreadConstraint.nodeTaintsPolicy',
      observe: node,
      expected: 'node-1',
    },
    {
      manifest: [
        pod(SLEEP, '', 'nodeSelector: {pool: gpu}, tolerations: [{key: dedicated, value: gpu, effect: NoExecute}]'),
      ],
      vary: 'Toleration.key=other Toleration.value=other Toleration.effect=NoSchedule',
      observe: node,
      expected: 'node-4',
    },
    {
      manifest: [pod(SLEEP, '', 'nodeSelector: {pool: gpu}, tolerations: [{key: dedicated, operator: Exists}]')],
      vary: 'Toleration.operator',
      observe: node,
      expected: 'node-4',
    },
    {
      manifest: [
        pod(
          SLEEP,
          '',
          'nodeSelector: {pool: gpu}, tolerations: [{key: dedicated, value: gpu, effect: NoExecute, tolerationSeconds: 10}]',
        ),
      ],
      vary: 'Toleration.tolerationSeconds',
      observe: node,
      expected: 'deleted',
    },
    {
      manifest: [
        pod(
          SLEEP,
          'ports: [{containerPort: 80, hostPort: OWN_PORT, protocol: TCP, hostIP: 127.0.0.1}]',
          'nodeName: node-1, terminationGracePeriodSeconds: 0',
          'name: SELF-first',
        ),
        pod(SLEEP, 'ports: [{containerPort: 80, hostPort: OWN_PORT, hostIP: 127.0.0.1}]', `${IN_ZONE_A}`),
      ],
      vary: 'ContainerPort.hostPort ContainerPort.protocol=UDP ContainerPort.hostIP=127.0.0.2',
      observe: node,
      expected: 'none',
    },
    {
      manifest: [
        pod(
          SLEEP,
          'ports: [{containerPort: 80, hostPort: OWN_PORT}]',
          'nodeName: node-1, terminationGracePeriodSeconds: 0',
          'name: SELF-first',
        ),
        pod(SLEEP, 'ports: [{containerPort: 80, hostPort: OWN_PORT}]', `${IN_ZONE_A}, priorityClassName: high`),
      ],
      vary: 'PodSpec.priorityClassName',
      observe: node,
      expected: 'node-1',
    },
  ],
}
