/** Builds the targets of remedies from manifests, for the tests of this folder. Nothing is simulated. */
import type { JsonObject } from '../../../std/json-value.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { targetsIn } from './catalogue.ts'
import type { Target } from './remedy.ts'

export const IMAGE = 'registry.example.com/team/web:1'

const API_VERSIONS: Readonly<Record<string, string>> = {
  DaemonSet: 'apps/v1',
  Deployment: 'apps/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  HTTPRoute: 'gateway.networking.k8s.io/v1',
  Ingress: 'networking.k8s.io/v1',
  Job: 'batch/v1',
  PodDisruptionBudget: 'policy/v1',
  ScaledObject: 'keda.sh/v1alpha1',
  StatefulSet: 'apps/v1',
}

export const objectOf = (kind: string, spec: JsonObject, metadata: JsonObject = {}): JsonObject => ({
  apiVersion: API_VERSIONS[kind] ?? 'v1',
  kind,
  metadata: { name: 'web', ...metadata },
  spec,
})

/** More fields of a workload, at each of its levels. */
interface WorkloadFields {
  readonly kind?: string
  readonly name?: string
  readonly metadata?: JsonObject
  readonly spec?: JsonObject
  readonly pod?: JsonObject
  readonly container?: JsonObject
  readonly otherContainers?: readonly JsonObject[]
}

/** By default, the Deployment `web` with one replica of the container `main`. */
export function workload(fields: WorkloadFields = {}): JsonObject {
  const { kind = 'Deployment', name = 'web', metadata, spec, pod, container, otherContainers = [] } = fields
  const containers = [{ name: 'main', image: IMAGE, ...container }, ...otherContainers]
  const template = { metadata: { labels: { app: name } }, spec: { containers, ...pod } }
  return objectOf(kind, { selector: { matchLabels: { app: name } }, template, ...spec }, { name, ...metadata })
}

export const service = (spec: JsonObject = {}, metadata?: JsonObject): JsonObject =>
  objectOf('Service', { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec }, metadata)

/** A workload, its Service and the other objects. */
export const served = (fields: WorkloadFields = {}, ...others: readonly JsonObject[]): readonly JsonObject[] => [
  workload(fields),
  service({ selector: { app: fields.name ?? 'web' } }),
  ...others,
]

export const autoscaler = (spec: JsonObject = {}, metadata?: JsonObject): JsonObject =>
  objectOf(
    'HorizontalPodAutoscaler',
    { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 5, ...spec },
    metadata,
  )

export const disruptionBudget = (spec: JsonObject, metadata?: JsonObject): JsonObject =>
  objectOf('PodDisruptionBudget', { selector: { matchLabels: { app: 'web' } }, ...spec }, metadata)

export const manifestsOf = (objects: readonly JsonObject[]): readonly Manifest[] =>
  readManifests(objects.map((object) => JSON.stringify(object, undefined, 1)).join('\n---\n'), 'app.yaml').manifests

/** The first workload among the objects. */
export const targetOf = (objects: readonly JsonObject[], fields: Partial<Target> = {}): Target => ({
  ...targetsIn(manifestsOf(objects), {})[0]!,
  ...fields,
})
