/**
 * The types of the KubeSchedulerConfiguration fields that the scheduler reads.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/config/v1
 */
import { type Struct, strings } from '../std/go-struct.ts'

export const EXTENSION_POINTS =
  'preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind multiPoint'

const WEIGHTED: Struct = { name: 'string', weight: 'int32' }
const REQUIREMENT: Struct = { ...strings('key operator'), values: ['string'] }
const NODE_TERM: Struct = { matchExpressions: [REQUIREMENT], matchFields: [REQUIREMENT] }

/** The arguments of all configurable plugins. No two of them give a field different types. */
const PLUGIN_ARGS: Struct = {
  hardPodAffinityWeight: 'int32',
  ignorePreferredTermsOfExistingPods: 'bool',
  addedAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [NODE_TERM] },
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 'int32', preference: NODE_TERM }],
  },
  resources: [WEIGHTED],
  ignoredResources: ['string'],
  ignoredResourceGroups: ['string'],
  scoringStrategy: {
    type: 'string',
    resources: [WEIGHTED],
    requestedToCapacityRatio: { shape: [{ utilization: 'int32', score: 'int32' }] },
  },
  defaultingType: 'string',
  defaultConstraints: [{ maxSkew: 'int32', ...strings('topologyKey whenUnsatisfiable'), matchLabelKeys: ['string'] }],
}

const PLUGIN_SET: Struct = { enabled: [WEIGHTED], disabled: [WEIGHTED] }

export const SCHEDULER_CONFIGURATION: Struct = {
  parallelism: 'int32',
  percentageOfNodesToScore: 'int32',
  podInitialBackoffSeconds: 'int32',
  podMaxBackoffSeconds: 'int32',
  clientConnection: strings('kubeconfig'),
  profiles: [
    {
      schedulerName: 'string',
      percentageOfNodesToScore: 'int32',
      plugins: Object.fromEntries(EXTENSION_POINTS.split(' ').map((point) => [point, PLUGIN_SET])),
      pluginConfig: [{ name: 'string', args: PLUGIN_ARGS }],
    },
  ],
  extenders: [
    {
      ...strings('urlPrefix filterVerb preemptVerb prioritizeVerb bindVerb httpTimeout'),
      weight: 'int32',
      nodeCacheCapable: 'bool',
      ignorable: 'bool',
      managedResources: [{ name: 'string', ignoredByScheduler: 'bool' }],
    },
  ],
}
