/**
 * The default PriorityLevelConfigurations and FlowSchemas of API Priority and Fairness.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go
 */
import type { Draft } from '../../api/object.ts'
import {
  ALL_REQUESTS,
  ALL_USERS,
  group,
  MANDATORY_LEVELS,
  MANDATORY_SCHEMAS,
} from '../../kinds/flowcontrol/mandatory.ts'

const GROUP = 'flowcontrol.apiserver.k8s.io/v1'

const flowControlObject = (kind: string, name: string, spec: Draft): Draft => ({
  apiVersion: GROUP,
  kind,
  metadata: { name, annotations: { 'apf.kubernetes.io/autoupdate-spec': 'true' } },
  spec,
})

/** `queues` is [queues, handSize]. Without it, excess requests are rejected. */
const level = (name: string, shares: number, lendable: number, queues?: readonly [number, number]): Draft =>
  flowControlObject('PriorityLevelConfiguration', name, {
    type: 'Limited',
    limited: {
      nominalConcurrencyShares: shares,
      lendablePercent: lendable,
      limitResponse: queues
        ? { type: 'Queue', queuing: { queues: queues[0], handSize: queues[1], queueLengthLimit: 50 } }
        : { type: 'Reject' },
    },
  })

export const priorityLevels: readonly Draft[] = [
  level('system', 30, 33, [64, 6]),
  level('node-high', 40, 25, [64, 6]),
  level('leader-election', 10, 0, [16, 4]),
  level('workload-high', 40, 50, [128, 6]),
  level('workload-low', 100, 90, [128, 6]),
  level('global-default', 20, 50, [128, 6]),
  ...Object.entries(MANDATORY_LEVELS).map(([name, spec]) =>
    flowControlObject('PriorityLevelConfiguration', name, spec),
  ),
]

const user = (name: string): Draft => ({ kind: 'User', user: { name } })

const SYSTEM_ACCOUNTS: Draft = { kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name: '*' } }
const MANAGER = user('system:kube-controller-manager')
const SCHEDULER = user('system:kube-scheduler')

const leases = (verbs: readonly string[]): Draft => ({
  verbs,
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  namespaces: ['*'],
})

const nodesAndLeases: Draft = {
  resourceRules: [
    { verbs: ['*'], apiGroups: [''], resources: ['nodes', 'nodes/status'], clusterScope: true, namespaces: ['*'] },
    leases(['*']),
  ],
}

const probes: Draft = {
  nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
}

/** A short description of a FlowSchema, which `specOf` expands. */
interface Flow {
  readonly level: string
  readonly precedence: number
  readonly subjects: readonly Draft[]
  /** The distinguisher method. */
  readonly distinguisher?: 'User' | 'Namespace'
  /** Matches all requests when absent. */
  readonly rules?: Draft
}

const FLOWS: Readonly<Record<string, Flow>> = {
  'system-nodes': { level: 'system', precedence: 500, subjects: [group('system:nodes')], distinguisher: 'User' },
  'system-node-high': {
    level: 'node-high',
    precedence: 400,
    subjects: [group('system:nodes')],
    distinguisher: 'User',
    rules: nodesAndLeases,
  },
  'system-leader-election': {
    level: 'leader-election',
    precedence: 100,
    subjects: [MANAGER, SCHEDULER, SYSTEM_ACCOUNTS],
    distinguisher: 'User',
    rules: { resourceRules: [leases(['get', 'create', 'update'])] },
  },
  'kube-controller-manager': {
    level: 'workload-high',
    precedence: 800,
    subjects: [MANAGER],
    distinguisher: 'Namespace',
  },
  'kube-scheduler': { level: 'workload-high', precedence: 800, subjects: [SCHEDULER], distinguisher: 'Namespace' },
  'kube-system-service-accounts': {
    level: 'workload-high',
    precedence: 900,
    subjects: [SYSTEM_ACCOUNTS],
    distinguisher: 'Namespace',
  },
  probes: { level: 'exempt', precedence: 2, subjects: ALL_USERS, rules: probes },
  'service-accounts': {
    level: 'workload-low',
    precedence: 9000,
    subjects: [group('system:serviceaccounts')],
    distinguisher: 'User',
  },
}

const specOf = (flow: Flow): Draft => ({
  priorityLevelConfiguration: { name: flow.level },
  matchingPrecedence: flow.precedence,
  ...(flow.distinguisher && { distinguisherMethod: { type: `By${flow.distinguisher}` } }),
  rules: [{ subjects: flow.subjects, ...(flow.rules ?? ALL_REQUESTS) }],
})

const { exempt, ...last } = MANDATORY_SCHEMAS

const SCHEMAS = Object.entries({
  ...Object.fromEntries(Object.entries(FLOWS).map(([name, flow]) => [name, specOf(flow)])),
  exempt: exempt!,
  'global-default': specOf({ level: 'global-default', precedence: 9900, subjects: ALL_USERS, distinguisher: 'User' }),
  ...last,
})

export const flowSchemas: readonly Draft[] = SCHEMAS.map(([name, spec]) => flowControlObject('FlowSchema', name, spec))

/** The Dangling=False status that the flow control controller writes to each FlowSchema. */
export const flowSchemaStatuses = (time: string): readonly Draft[] =>
  SCHEMAS.map(([name, { priorityLevelConfiguration: level }]) => ({
    apiVersion: GROUP,
    kind: 'FlowSchema',
    metadata: { name },
    status: {
      conditions: [
        {
          type: 'Dangling',
          status: 'False',
          lastTransitionTime: time,
          reason: 'Found',
          message: `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify((level as Draft).name)} and it exists`,
        },
      ],
    },
  }))
