/** Builders of Kubernetes objects for the tests of the rules. Unless a test says otherwise, each is named "web" and selects `app: web`. */

import { applyManifests } from '../deploy/apply/apply.ts'
import { NO_NODES, startCluster } from '../deploy/apply/start.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { Manifest } from '../model/objects/manifest.ts'

export interface Fields {
  readonly metadata?: object
  readonly [field: string]: unknown
}

export const object = (apiVersion: string, kind: string, name: string, fields: object = {}): Fields => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
})

const withMetadata = (metadata: object, fields: Fields): Fields => ({
  ...fields,
  metadata: { ...fields.metadata, ...metadata },
})

export const named = (name: string, fields: Fields): Fields => withMetadata({ name }, fields)
export const labelled = (labels: object, fields: Fields): Fields => withMetadata({ labels }, fields)
export const annotated = (annotations: object, fields: Fields): Fields => withMetadata({ annotations }, fields)
export const inNamespace = (namespace: string, fields: Fields): Fields => withMetadata({ namespace }, fields)

/** Moves an object to another namespace that every cluster has. */
export const inKubePublic = (fields: Fields): Fields => inNamespace('kube-public', fields)

export const selecting = (app: string): object => ({ matchLabels: { app } })

export const container = (fields: object = {}): object => ({ name: 'main', image: 'example.com/web:1', ...fields })

/** `main` holds fields of the only container, and `spec` fields of the Pod spec. */
export const pod = (main: object = {}, spec: object = {}): Fields =>
  labelled({ app: 'web' }, object('v1', 'Pod', 'web', { spec: { containers: [container(main)], ...spec } }))

export interface WorkloadShape {
  readonly name?: string
  /** Fields of the only container. */
  readonly main?: object
  readonly podSpec?: object
  readonly [specField: string]: unknown
}

function workload(kind: string, { name = 'web', main, podSpec, ...spec }: WorkloadShape = {}): Fields {
  const template = { metadata: { labels: { app: name } }, spec: pod(main, podSpec).spec }
  return object('apps/v1', kind, name, { spec: { selector: selecting(name), template, ...spec } })
}

export const deployment = (shape?: WorkloadShape): Fields => workload('Deployment', shape)
export const statefulSet = (shape?: WorkloadShape): Fields => workload('StatefulSet', shape)
export const daemonSet = (shape?: WorkloadShape): Fields => workload('DaemonSet', shape)

export const job = ({ name = 'web', main, podSpec }: WorkloadShape = {}): Fields =>
  object('batch/v1', 'Job', name, {
    spec: { template: { spec: pod(main, { restartPolicy: 'Never', ...podSpec }).spec } },
  })

/** The fields of a container that declares one port. */
export const serving = (containerPort: number, name?: string): object => ({ ports: [{ containerPort, name }] })

/** The shape of a workload that mounts one volume at /data. */
export const mounting = (source: object, mount: object = {}): WorkloadShape => ({
  main: { volumeMounts: [{ name: 'data', mountPath: '/data', ...mount }] },
  podSpec: { volumes: [{ name: 'data', ...source }] },
})

export const mountingClaim = (claimName = 'data', mount: object = {}): WorkloadShape =>
  mounting({ persistentVolumeClaim: { claimName } }, mount)

export const service = (port: object = {}, spec: object = {}): Fields =>
  object('v1', 'Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80, ...port }], ...spec } })

export function ingress({
  host = 'shop.example',
  backend = 'web',
  port = 80,
  pathType = 'Prefix',
  ...spec
} = {}): Fields {
  const paths = [{ path: '/', pathType, backend: { service: { name: backend, port: { number: port } } } }]
  return object('networking.k8s.io/v1', 'Ingress', 'web', {
    spec: { rules: [{ host: host || undefined, http: { paths } }], ...spec },
  })
}

export const route = (spec: object, kind = 'HTTPRoute'): Fields =>
  object('gateway.networking.k8s.io/v1', kind, 'web', { spec })

export const policy = (spec: object = {}): Fields =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'web', { spec: { podSelector: selecting('web'), ...spec } })

export const budget = (spec: object = {}): Fields =>
  object('policy/v1', 'PodDisruptionBudget', 'web', { spec: { selector: selecting('web'), ...spec } })

export function autoscaler(spec: object = {}, target = 'web', kind = 'Deployment'): Fields {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind, name: target }
  return object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
    spec: { scaleTargetRef, maxReplicas: 5, ...spec },
  })
}

export const monitor = (kind: string, spec: object = {}): Fields =>
  object('monitoring.coreos.com/v1', kind, 'metrics', { spec: { selector: selecting('web'), ...spec } })

export function webhook(fields: object = {}): Fields {
  const clientConfig = { service: { name: 'web', namespace: 'default', port: 80 } }
  const webhooks = [
    { name: 'check.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig, ...fields },
  ]
  return object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'web', { webhooks })
}

export const configMap = (data: object = {}): Fields => object('v1', 'ConfigMap', 'settings', { data })
export const secret = (stringData: object = {}): Fields => object('v1', 'Secret', 'login', { stringData })
export const quota = (hard: object): Fields => object('v1', 'ResourceQuota', 'team', { spec: { hard } })

export const claim = (name = 'data', spec: object = {}): Fields =>
  object('v1', 'PersistentVolumeClaim', name, {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  })

export const volume = (spec: object = {}): Fields =>
  object('v1', 'PersistentVolume', 'disk', {
    spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, nfs: { server: 'nas', path: '/a' }, ...spec },
  })

export const storageClass = (fields: object = {}): Fields =>
  object('storage.k8s.io/v1', 'StorageClass', 'fast', { provisioner: 'ebs.csi.aws.com', ...fields })

/** The StatefulSet "db", with the claim template "data". */
export const database = (shape: WorkloadShape = {}): Fields =>
  statefulSet({ name: 'db', ...mountingClaim(), podSpec: {}, volumeClaimTemplates: [claim()], ...shape })

export const role = (rules: readonly object[], kind = 'Role'): Fields =>
  object('rbac.authorization.k8s.io/v1', kind, 'reader', { rules })

export const binding = ({
  kind = 'RoleBinding',
  roleKind = 'Role',
  roleName = 'reader',
  subjects = [{ kind: 'User', name: 'ann' }],
} = {}): Fields =>
  object('rbac.authorization.k8s.io/v1', kind, 'web', {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: roleKind, name: roleName },
    subjects,
  })

/** A custom resource whose operator is unknown, and so may create any object. */
export const customResource = (name: string, spec: object = {}): Fields =>
  object('example.com/v1', 'Broker', name, { spec })

export const helmRelease = (name: string, spec: object = {}): Fields =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, { spec })

export const yamlOf = (objects: readonly Fields[]): string =>
  objects.map((fields) => JSON.stringify(fields)).join('\n---\n')

export const manifestsOf = (objects: readonly Fields[]): readonly Manifest[] =>
  readManifests(yamlOf(objects), 'app.yaml').manifests

/** Manifests whose places have the path of the field as their `file`, so that a test can say where a finding points. */
export const tracedManifestsOf = (objects: readonly Fields[]): readonly Manifest[] =>
  manifestsOf(objects).map(
    (manifest): Manifest => ({ ...manifest, placeOf: (path) => ({ ...manifest.place, file: path.join('.') }) }),
  )

/** Throws if the API server finds a manifest invalid, because a test would then pass for the wrong reason. */
export function applyValid(
  manifests: readonly Manifest[],
  history = startCluster(NO_NODES, 1),
): ReturnType<typeof applyManifests> {
  const result = applyManifests(history, manifests)
  const invalid = result.findings.find(({ rule }) => rule === 'invalid-manifest')
  if (invalid) throw new Error(invalid.message)
  return result
}

interface Located {
  readonly cause: object
  readonly place: { readonly file: string }
}

/**
 * The named fields of a cause, without those that are false. `at` is the traced field, and `events` the timeline without its times and its
 * first entry.
 */
export function factsOf({ cause, place }: Located, ...names: string[]): object {
  const { timeline = [] } = cause as { readonly timeline?: readonly string[] }
  const events = timeline.slice(1).map((line) => line.replace(/^\s*\+\S+\s+/, ''))
  const facts = Object.entries({ ...cause, at: place.file, events })
  return Object.fromEntries(facts.filter(([name, value]) => names.includes(name) && (value as unknown) !== false))
}

export const factsOfEach = (findings: readonly Located[], ...names: string[]): readonly object[] =>
  findings.map((finding) => factsOf(finding, ...names))
