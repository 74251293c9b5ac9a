/** A small dump of one namespace. It has no Events, nodes, ReplicaSets or EndpointSlices, and is older than the simulation's epoch. */

const CREATED = '2024-03-01T10:00:00Z'

const metadataOf = (name: string) => ({
  name,
  namespace: 'shop',
  uid: `uid-${name}`,
  resourceVersion: '4711',
  creationTimestamp: CREATED,
  labels: { app: 'till' },
})

const SPEC = { containers: [{ name: 'app', image: 'registry.example/till:9' }] }

export const samplePod = (name: string, message = 'Back-off pulling image "registry.example/till:9"') => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: metadataOf(name),
  spec: { ...SPEC, nodeName: 'worker-a' },
  status: {
    phase: 'Pending',
    conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: '2024-03-01T10:05:00Z' }],
    containerStatuses: [
      {
        ...SPEC.containers[0],
        imageID: '',
        ready: false,
        restartCount: 0,
        state: { waiting: { reason: 'ImagePullBackOff', message } },
      },
    ],
  },
})

export const SAMPLE_OBJECTS = [
  samplePod('till-0'),
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: metadataOf('ledger'),
    spec: {
      replicas: 2,
      selector: { matchLabels: { app: 'ledger' } },
      template: { metadata: { labels: { app: 'ledger' } }, spec: SPEC },
    },
    status: { replicas: 2, readyReplicas: 2, updatedReplicas: 2, availableReplicas: 2 },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadataOf('books'),
    spec: { type: 'ClusterIP', clusterIP: '10.0.0.7', selector: { app: 'ledger' }, ports: [{ port: 80 }] },
  },
]

export const sampleDump = (items: readonly object[] = SAMPLE_OBJECTS): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
