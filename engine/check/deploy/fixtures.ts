/** Builds objects, manifests and clusters for the tests of this folder. An `id` is `NAME` or `NAME.NAMESPACE`. */

import { type KubeObject, keyOf } from '../../api/object.ts'
import { kindOfObject, resourceNameOf } from '../../api/schema-table.ts'
import { indexRules } from '../../apiserver/indexes.ts'
import type { World } from '../../cluster/world.ts'
import { put } from '../../etcd/store.ts'
import { lazy } from '../../std/cache.ts'
import { queriesOf } from '../load/references/cluster-queries.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { NO_NODES, startCluster } from './apply/start.ts'
import { type DeployOptions, deploy } from './cluster/deploy.ts'
import { type PlanOptions, planCluster } from './setup/plan.ts'

interface Fields {
  readonly metadata?: object
  readonly [field: string]: unknown
}

export function apiObject(apiVersion: string, kind: string, id: string, fields: Fields = {}) {
  const [name, namespace] = id.split('.')
  return { apiVersion, kind, ...fields, metadata: { name, namespace, ...fields.metadata } }
}

export const core = (kind: string, id: string, fields?: Fields) => apiObject('v1', kind, id, fields)

const appLabel = (id: string) => ({ app: id.split('.')[0] })

export const selecting = (app: string) => ({ matchLabels: { app } })

/** More fields of the container, the Pod spec, the Pod labels and the workload's own spec. */
interface WorkloadShape {
  readonly container?: object
  readonly pod?: object
  readonly labels?: object
  readonly [specField: string]: unknown
}

function specWithTemplate(id: string, { container, pod, labels, ...spec }: WorkloadShape) {
  const containers = [{ name: 'main', image: 'example.com/app:1', ...container }]
  return { template: { metadata: { labels: { ...appLabel(id), ...labels } }, spec: { containers, ...pod } }, ...spec }
}

const workloadBuilder =
  (kind: string) =>
  (id: string, shape: WorkloadShape = {}) =>
    apiObject('apps/v1', kind, id, {
      spec: { selector: { matchLabels: appLabel(id) }, ...specWithTemplate(id, shape) },
    })

export const deployment = workloadBuilder('Deployment')
export const statefulSet = workloadBuilder('StatefulSet')
export const daemonSet = workloadBuilder('DaemonSet')
export const replicaSet = workloadBuilder('ReplicaSet')

export const job = (id: string, shape: WorkloadShape = {}) =>
  apiObject('batch/v1', 'Job', id, {
    spec: specWithTemplate(id, { ...shape, pod: { restartPolicy: 'Never', ...shape.pod } }),
  })

export const barePod = (id: string, shape: WorkloadShape = {}) => core('Pod', id, specWithTemplate(id, shape).template)

export const service = (id: string, spec: object = {}) =>
  core('Service', id, { spec: { selector: appLabel(id), ports: [{ port: 80 }], ...spec } })

export const claim = (id: string, spec: object = {}) =>
  core('PersistentVolumeClaim', id, {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  })

export const persistentVolume = (id: string, spec: object = {}) => core('PersistentVolume', id, { spec })

export const autoscaler = (id: string, spec: object = {}) =>
  apiObject('autoscaling/v2', 'HorizontalPodAutoscaler', id, {
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: id.split('.')[0] },
      maxReplicas: 5,
      ...spec,
    },
  })

export const networkPolicy = (id: string, type: string, rules: readonly object[] = [], podSelector: object = {}) =>
  apiObject('networking.k8s.io/v1', 'NetworkPolicy', id, {
    spec: { podSelector, policyTypes: [type], [type.toLowerCase()]: rules },
  })

/** Routes `shop.example/` to a port of a Service. */
export function ingressTo(name: string, port: object) {
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name, port } } }]
  return apiObject('networking.k8s.io/v1', 'Ingress', 'shop', {
    spec: { rules: [{ host: 'shop.example', http: { paths } }] },
  })
}

export const envOf = (variables: Readonly<Record<string, string>>) => ({
  env: Object.entries(variables).map(([name, value]) => ({ name, value })),
})

/** The `file` of a field's place is the path of that field, so a test can say where a finding points. */
export const manifestOf = (object: object): Manifest => ({
  object: JSON.parse(JSON.stringify(object)),
  place: { file: 'app.yaml', line: 1, column: 1 },
  placeOf: (path) => ({ file: path.join('.'), line: 1, column: 1 }),
})

export const inventoryOf = (...objects: readonly object[]) => indexManifests(objects.map(manifestOf))

/** Other applications of the same cluster, with these objects. */
export function peersWith(...objects: readonly object[]): NonNullable<PlanOptions['peers']> {
  return {
    inventory: queriesOf(inventoryOf(...objects)),
    isEnvironment: () => true,
    unrendered: () => new Map(),
    unrenderedDeployersIn: () => [],
    isProbablyForgotten: () => false,
    possibleCreatorIn: () => undefined,
  }
}

export const emptyCluster = () => startCluster(NO_NODES, 1)

export const environment = { config: DEFAULT_CONFIG, existing: [] }

export const setupFor = (objects: readonly object[], options: Partial<PlanOptions> = {}) =>
  planCluster(objects.map(manifestOf), { environment, ...options }, emptyCluster().world, false)

export const deployObjects = (objects: readonly object[], options: Partial<DeployOptions> = {}) =>
  deploy(objects.map(manifestOf), { environment, seed: 1, ...options })

/** A running cluster with one replica of `web` behind its Service. */
export const runningWeb = lazy(() =>
  deployObjects([deployment('web', { container: { ports: [{ containerPort: 80 }] } }), service('web')]),
)

/** Puts objects straight into the store, with their status. No controller runs. By default, the uid is the name. */
export function worldWith(objects: readonly object[], world: World = emptyCluster().world): World {
  let { store } = world.server
  for (const written of objects) {
    const object = manifestOf(written).object as unknown as KubeObject
    const served = kindOfObject(object.apiVersion, object.kind)!
    const defaults: object = { uid: object.metadata.name, ...(served.namespaced && { namespace: 'default' }) }
    const stored = { ...object, metadata: { ...defaults, ...object.metadata } }
    store = put(store, indexRules, resourceNameOf(served), keyOf(stored), stored)[0]
  }
  return { ...world, server: { ...world.server, store } }
}

export const ownedBy = (kind: string, name: string) => ({
  ownerReferences: [{ kind, name, uid: name, controller: true }],
})

export const endpointSlice = (name: string, endpoints: readonly object[], ports: readonly object[] = [{ port: 80 }]) =>
  apiObject('discovery.k8s.io/v1', 'EndpointSlice', `${name}-slice`, {
    metadata: { ...ownedBy('Service', name), labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    endpoints,
    ports,
  })

/** The options for a change that takes the object out of the files. */
export const removing = (object: object, { isDeleted }: { readonly isDeleted: boolean }): Partial<PlanOptions> => ({
  changedObjects: {
    before: [queriesOf(inventoryOf(object))],
    after: [queriesOf(inventoryOf())],
    isDeleted: () => isDeleted,
  },
})
