/** Builders for the tests of this folder, each of which states one rule and observes it through the public API. */
import { type Cluster, cluster } from '../../engine/index.ts'

export const PAUSE = 'registry.k8s.io/pause:3.10'

/** The fields of a container that runs a shell script. */
export const script = (text: string) => ({ image: 'busybox:1.37', command: ['sh', '-c', text] })

export interface PodShape {
  readonly labels?: object
  readonly metadata?: object
  /** More fields of the container `main`. */
  readonly container?: object
  /** More fields of the Pod spec. */
  readonly [field: string]: unknown
}

export const podTemplate = ({ labels = {}, metadata, container, ...spec }: PodShape = {}) => ({
  metadata: { labels, ...metadata },
  spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: PAUSE, ...container }], ...spec },
})

export const object = (apiVersion: string, kind: string, name: string, fields: { metadata?: object } = {}) => ({
  apiVersion,
  kind,
  ...fields,
  metadata: { name, ...fields.metadata },
})

export const pod = (name: string, shape?: PodShape) => object('v1', 'Pod', name, podTemplate(shape))

/** A Deployment, ReplicaSet, StatefulSet or DaemonSet whose Pods have the label `app: NAME`. */
export function workload(kind: string, name: string, spec: object = {}, shape: PodShape = {}) {
  const labels = { app: name }
  const fields = { spec: { selector: { matchLabels: labels }, template: podTemplate({ labels, ...shape }), ...spec } }
  return object('apps/v1', kind, name, fields as object)
}

/** Runs a command line that must succeed, and returns its output. */
export function output({ run }: Cluster, line: string): string {
  const { out, err, code } = run(line)
  if (code !== 0) throw new Error(`\`${line}\` exited with ${code}: ${err}`)
  return out.trim()
}

export const ZONE = 'topology.kubernetes.io/zone'

/** A cluster with node-1 in zone a and node-2 in zone b. Each has 4 CPUs and 4 `example.com/gpu`. */
export const twoZones = (): Cluster =>
  cluster({ nodes: [{ count: 2, cpu: 4, memory: '4Gi', zones: ['a', 'b'], resources: { 'example.com/gpu': 4 } }] })

export const ON_NODE_1 = { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } }

export const inZone = (zone: string) => ({
  nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: [zone] }] }],
})

/** The node of a Pod, or else the scheduler's message. */
export function placementOf({ get }: Cluster, name = 'p'): string | undefined {
  const { spec, status } = get('pods', name)!
  return spec.nodeName ?? status.conditions?.find(({ type }) => type === 'PodScheduled')?.message
}

/** Creates the objects one by one, and returns the placement of the Pod `p` after the scheduler's longest back-off. */
export function place(cluster: Cluster, ...objects: readonly object[]): string | undefined {
  for (const one of objects) {
    cluster.apply(one)
    cluster.advance('1s')
  }
  cluster.advance('11s')
  return placementOf(cluster)
}

/** Returns the placement after a command, long before the scheduler's periodic retry. */
export function placeAfter(cluster: Cluster, line: string): string | undefined {
  output(cluster, line)
  return place(cluster)
}
