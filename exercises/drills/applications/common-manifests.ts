/** The manifests that the applications have in common. */
import { HOSTNAME_LABEL, POD_SECURITY_ENFORCE_LABEL } from '../../../engine/api/well-known-names.ts'
import { type Application, type Component, has, MONITOR } from '../application.ts'
import { claimSpec } from '../data.ts'
import type { Container, Manifest, ManifestSet, PodSpec, PodTemplate, Service, StatefulSet } from '../manifest-types.ts'
import { deployment, manifest, podTemplate, resources } from '../objects.ts'

export function namespaceManifest(app: Application): Manifest {
  const namespace = manifest('v1', 'Namespace', undefined, app.namespace, {})
  if (has(app, 'pod-security')) namespace.metadata.labels = { [POD_SECURITY_ENFORCE_LABEL]: 'baseline' }
  return namespace
}

function client(namespace: string, name: string, image: string, spec: Partial<PodSpec> = {}): readonly Manifest[] {
  const containers = [{ name, image, command: ['sleep', 'infinity'] }]
  const pod = { metadata: { labels: { app: name } }, spec: { containers, terminationGracePeriodSeconds: 1, ...spec } }
  return [manifest('v1', 'Namespace', undefined, namespace, {}), deployment(namespace, name, pod)]
}

/** The monitor, whose image has the client that tests the application, and the other team's workload. */
export function clientManifests(app: Application, monitorImage: string): readonly Manifest[] {
  // The monitor stays on the first worker, so that a fault of another node does not take the learner's client away.
  const pinned = {
    nodeSelector: { [HOSTNAME_LABEL]: app.workers[0]! },
    tolerations: [{ operator: 'Exists' as const }],
  }
  return [
    ...client(MONITOR.namespace, 'monitor', monitorImage, pinned),
    ...client(app.neighbour, 'worker', 'busybox:1.37', pinned),
  ]
}

/** A shell as PID 1 ignores SIGTERM, so the grace period is short. */
export function scriptTemplate(
  part: Component,
  script: string,
  fields: Container,
  spec: Partial<PodSpec>,
): PodTemplate {
  const container = {
    name: part.container,
    image: part.image,
    command: ['sh', '-c', script],
    resources: resources('50m', '64Mi', '128Mi'),
    ...fields,
  }
  return podTemplate(part.name, container, { terminationGracePeriodSeconds: 2, ...spec })
}

export function serverTemplate(part: Component, fields: Container = {}, spec: Partial<PodSpec> = {}): PodTemplate {
  const container = {
    name: part.container,
    image: part.image,
    ports: [{ containerPort: part.port }],
    resources: resources('200m', '256Mi', '768Mi'),
    readinessProbe: { tcpSocket: { port: part.port }, periodSeconds: 5 },
    ...fields,
  }
  return podTemplate(part.name, container, spec)
}

export const serviceFor = ({ namespace }: Application, part: Component, name = part.name): Service =>
  manifest('v1', 'Service', namespace, name, { spec: { selector: { app: part.name }, ports: [{ port: part.port }] } })

/** Each Pod gets the claim `data-POD`. */
export const statefulSet = (
  { namespace }: Application,
  { name, replicas }: Component,
  template: PodTemplate,
): StatefulSet =>
  manifest('apps/v1', 'StatefulSet', namespace, name, {
    spec: {
      serviceName: name,
      replicas,
      selector: { matchLabels: { app: name } },
      template,
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec() }],
    },
  })

/** Namespaces come first, and the objects that create Pods last. */
const rankOf = ({ kind }: Manifest): number =>
  kind === 'Namespace' ? 0 : ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod'].includes(kind) ? 2 : 1

export const inApplyOrder = (objects: readonly Manifest[]): readonly Manifest[] =>
  objects.toSorted((one, other) => rankOf(one) - rankOf(other))

/** For a set in which each field is a manifest or a list of manifests. */
export const listFlatManifests = (manifests: ManifestSet): readonly Manifest[] =>
  inApplyOrder(Object.values(manifests).flat())
