/** For each topic of the map, the kinds that it adds, and the fields that it reads from the objects that are always drawn. */
import { type KubeObject, keyOf } from '#engine/api/object.ts'
import { type Labels, matchesSelector } from '#engine/api/selector.ts'
import type { Container, Ingress, NetworkPolicy, Node, Pod, Probe, Service } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import type { HttpRoute } from '#engine/controllers/gateway/objects.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { sourceOfEnvFrom, sourceOfVariable, sourcesOfVolume } from '#engine/links/config-sources.ts'
import { jsonKeysAt, jsonMapAt } from '#engine/std/json-value.ts'
import { unique } from '#engine/std/lists.ts'
import { endpointsOf, podView } from '../../../ui/cluster/scene.ts'
import type { Topic } from '../topics.ts'
import { agentTags, controlPlaneTags, kubeletAccessTags, kubeletTags, requestMeters } from './node-tags.ts'
import { pairsOf, shortFields, type Tags, tag, withHealth } from './tag.ts'

interface Readers {
  /** It also reads the template of a workload that has no Pod. */
  readonly pod?: (pod: Pod, store: Store) => Tags
  /** A Pod keeps its tags, even if all Pods of its workload share them. */
  readonly isPerPod?: true
  readonly workload?: (workload: KubeObject) => Tags
  readonly service?: (service: Service, store: Store) => Tags
  readonly route?: (route: KubeObject) => Tags
  readonly node?: (node: Node, world: World) => Tags
  readonly namespace?: (namespace: KubeObject) => Tags
  /** The objects of these kinds get cards. */
  readonly kinds?: readonly string[]
}

/** Kubernetes adds these labels itself. */
const AUTOMATIC_LABEL =
  /^(pod-template-|controller-(revision-hash|uid)=|job-name=|((batch|apps|statefulset|(failure-domain\.)?beta|node|node-role|topology)\.)?kubernetes\.io\/)/

const labelTags = ({ metadata }: KubeObject, selected: readonly string[] = []): Tags =>
  pairsOf(metadata.labels)
    .filter((pair) => selected.includes(pair) || !AUTOMATIC_LABEL.test(pair))
    .flatMap((pair) => tag('', pair, selected.includes(pair)))

function podLabelTags(pod: Pod, store: Store): Tags {
  const selectors = listObjects(store, 'services', pod.metadata.namespace).map(
    ({ spec }): Labels => spec.selector ?? {},
  )
  const matching = selectors.filter((matchLabels) => matchesSelector({ matchLabels }, pod.metadata.labels))
  return labelTags(
    pod,
    matching.flatMap((selector) => pairsOf(selector)),
  )
}

/** Marks the labels by which NetworkPolicies select the Pod. */
function policyLabelTags(pod: Pod, store: Store): Tags {
  const { namespace, labels } = pod.metadata
  const keys = (listObjects(store, 'networkpolicies.networking.k8s.io', namespace) as readonly NetworkPolicy[])
    .flatMap(({ spec }) => spec?.podSelector ?? [])
    .filter((selector) => matchesSelector(selector, labels))
    .flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
      ...Object.keys(matchLabels),
      ...matchExpressions.map(({ key }) => key),
    ])
  return labelTags(
    pod,
    keys.map((key) => `${key}=${labels?.[key]}`),
  )
}

const budgetsOf = ({ metadata }: Pod, store: Store): readonly string[] =>
  listObjects(store, 'poddisruptionbudgets.policy', metadata.namespace)
    .filter(({ spec }) => matchesSelector(spec?.selector, metadata.labels))
    .map((budget) => budget.metadata.name)

const containersOf = ({ spec }: Pod): readonly Container[] => [...(spec.initContainers ?? []), ...spec.containers]

/** In a Pod with several containers, each tag names its own. */
const ofContainers = (pod: Pod, read: (container: Container) => Tags): Tags =>
  containersOf(pod).flatMap((container, _, all) =>
    read(container).map((one) => (all.length > 1 ? { ...one, field: `${container.name}: ${one.field}` } : one)),
  )

function probeText({ httpGet, tcpSocket, grpc, exec }: Probe = {}): string | undefined {
  if (httpGet) return `GET :${httpGet.port}${httpGet.path ?? ''}`
  if (tcpSocket) return `TCP :${tcpSocket.port}`
  return grpc ? `gRPC :${grpc.port}` : exec && 'exec'
}

type Taint = Readonly<Partial<Record<'key' | 'value' | 'effect', string | undefined>>>

const taintText = ({ key, value, effect }: Taint): string =>
  `${key || '*'}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`

/** Admission and the DaemonSet controller add the tolerations of `node.kubernetes.io`. That controller also writes the node affinity. */
const placementTags = ({ spec, metadata }: Pod): Tags => [
  ...tag('nodeSelector', pairsOf(spec.nodeSelector).join(', ')),
  ...(spec.tolerations ?? []).flatMap((one) =>
    one.key?.startsWith('node.kubernetes.io/') ? [] : tag('toleration', taintText(one), true),
  ),
  ...Object.entries(spec.affinity ?? {})
    .filter(([type]) => type !== 'nodeAffinity' || metadata.ownerReferences?.[0]?.kind !== 'DaemonSet')
    .flatMap(([type, rules]) =>
      tag(
        type,
        Object.keys(rules ?? {})
          .map((rule) => rule.replace(/During.*/, ''))
          .join(', '),
      ),
    ),
  ...(spec.topologySpreadConstraints ?? []).flatMap(({ topologyKey }) => tag('topologyKey', topologyKey)),
]

/** Admission gives every Pod a volume for its token. */
const volumesOf = ({ spec }: Pod) => (spec.volumes ?? []).filter(({ name }) => !name?.startsWith('kube-api-access-'))

/** A variable is read once and a file follows its source, so the tags tell them apart. */
function configurationTags(pod: Pod): Tags {
  const variables = containersOf(pod).flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(sourceOfVariable),
    ...envFrom.map(sourceOfEnvFrom),
  ])
  return [
    ...tag('env', unique(variables.flatMap((source) => source?.name ?? [])).join(', ')),
    ...tag(
      'volumes',
      unique(
        volumesOf(pod)
          .flatMap(sourcesOfVolume)
          .map(({ name }) => name),
      ).join(', '),
    ),
  ]
}

/** A container that fails says how, unless it is the only one and the Pod's status does. */
function containerTags(pod: Pod): Tags {
  const views = pod.status ? podView(pod).containers : []
  return containersOf(pod).flatMap((container, _, all) => {
    const view = views.find(({ name }) => name === container.name)
    const role = pod.spec.containers.includes(container)
      ? 'container'
      : container.restartPolicy === 'Always'
        ? 'sidecar'
        : 'init'
    const status = all.length > 1 && view && view.health === 'failing' ? ` · ${view.status}` : ''
    return withHealth(tag(role, container.name + status), view?.health)
  })
}

/** The status does not record the result of a liveness probe. */
const probeTags = (pod: Pod): Tags =>
  ofContainers(pod, ({ name, startupProbe, readinessProbe, livenessProbe }) => {
    const status = pod.status?.containerStatuses?.find((one) => one.name === name)
    return [
      ...withHealth(tag('startup', probeText(startupProbe)), status && (status.started ? 'done' : 'starting')),
      ...withHealth(tag('readiness', probeText(readinessProbe)), status && (status.ready ? 'ready' : 'unready')),
      ...tag('liveness', probeText(livenessProbe)),
    ]
  })

/** The fields of a spec that people change most often. */
const CONTESTED_FIELDS = ['replicas', 'image', 'env', 'resources', 'ports', 'selector']

const managerTags = ({ metadata }: KubeObject): Tags =>
  (metadata.managedFields ?? []).flatMap(({ manager = '', fieldsV1 }) => {
    const owned = JSON.stringify(jsonMapAt(fieldsV1, 'f:spec'))
    const fields = CONTESTED_FIELDS.filter((field) => owned.includes(`"f:${field}"`))
    return tag(manager, fields.join(', ') || jsonKeysAt(fieldsV1, 'f:spec').join(', ').replaceAll('f:', ''))
  })

const JOB_FIELDS = /^(completions|parallelism|backoffLimit|activeDeadlineSeconds|ttlSeconds|concurrencyPolicy)/

const ownerTags = ({ metadata }: KubeObject): Tags => [
  ...(metadata.ownerReferences ?? []).flatMap(({ kind, name }) => tag('owner', `${kind} ${name}`)),
  ...tag('finalizers', metadata.finalizers?.join(', '), true),
]

const imageTags = (pod: Pod): Tags =>
  containersOf(pod).flatMap(({ image }) => tag('', image?.replace(/(@sha256:.{8}).+/, '$1…')))

const addressOf = ({ spec }: Service): string | undefined =>
  spec.externalName ?? (spec.clusterIP === 'None' ? undefined : spec.clusterIP)

function endpointTags(service: Service, store: Store): Tags {
  const ready = endpointsOf(store, keyOf(service)).filter((endpoint) => endpoint.ready)
  return ready.flatMap(({ pod }) => tag('→', getObject(store, 'pods', pod)?.status?.podIP))
}

function volumeTags(pod: Pod): Tags {
  const mounts = containersOf(pod).flatMap(({ volumeMounts = [] }) => volumeMounts)
  return volumesOf(pod).flatMap(({ name, ...source }) => {
    const type = source.persistentVolumeClaim ? 'PVC' : (Object.keys(source)[0] ?? '')
    return mounts.flatMap((mount) => (mount.name === name ? tag(type, mount.mountPath) : []))
  })
}

const ingressTags = ({ spec }: Ingress): Tags => [
  ...(spec.rules ?? []).flatMap(({ host = '*', http }, _, all) =>
    (http?.paths ?? []).flatMap(({ path = '/', backend }) =>
      tag(`${all.length > 1 ? host : ''}${path} →`, backend?.service?.name),
    ),
  ),
  ...tag('defaultBackend', spec.defaultBackend?.service?.name),
  ...(spec.tls ?? []).flatMap(({ secretName }) => tag('TLS', secretName)),
]

const httpRouteTags = ({ spec }: HttpRoute): Tags =>
  (spec.rules ?? []).flatMap(({ matches = [], backendRefs = [] }) => {
    const conditions = matches.map(({ path, headers = [] }) =>
      [path?.value ?? '/', ...headers.map(({ name, value }) => `${name}: ${value}`)].join(' '),
    )
    const backends = backendRefs.map(({ name, weight = 1 }) => (backendRefs.length > 1 ? `${name} ×${weight}` : name))
    return tag(`${conditions.join(', ') || '/'} →`, backends.join(', '))
  })

function securityTags(pod: Pod): Tags {
  const ofPod = (['runtimeClassName', 'hostNetwork', 'hostPID', 'hostUsers'] as const).flatMap((field) =>
    tag(field, pod.spec[field]),
  )
  const fields = ['privileged', 'runAsUser', 'runAsNonRoot', 'readOnlyRootFilesystem'] as const
  const own = ofContainers(pod, ({ securityContext }) => {
    const context = { ...pod.spec.securityContext, ...securityContext }
    return [
      ...fields.flatMap((field) => tag(field, context[field])),
      ...tag('add', context.capabilities?.add?.join(', ')),
      ...tag('drop', context.capabilities?.drop?.join(', ')),
      ...tag('seccomp', context.seccompProfile?.type),
      ...tag('AppArmor', context.appArmorProfile?.type),
    ]
  })
  return [...ofPod, ...volumesOf(pod).flatMap(({ hostPath }) => tag('hostPath', hostPath?.path)), ...own]
}

export const READERS: Readonly<Record<Topic, Readers>> = {
  labels: {
    pod: podLabelTags,
    service: ({ spec }) => tag('selector', pairsOf(spec.selector).join(', '), true),
    node: (node) => labelTags(node),
    namespace: (namespace) => labelTags(namespace),
  },
  images: { pod: imageTags, node: ({ status }) => tag('kubelet', status?.nodeInfo?.kubeletVersion) },
  containers: { pod: (pod) => [...containerTags(pod), ...tag('restartPolicy', pod.spec.restartPolicy)] },
  probes: { pod: probeTags },
  resources: {
    pod: (pod) =>
      ofContainers(pod, ({ resources }) =>
        (['requests', 'limits'] as const).flatMap((field) => tag(field, pairsOf(resources?.[field]).join(', '))),
      ),
    node: requestMeters,
    kinds: ['ResourceQuota', 'LimitRange', 'HorizontalPodAutoscaler'],
  },
  managers: { workload: managerTags, kinds: ['HorizontalPodAutoscaler'] },
  owners: { pod: ownerTags, isPerPod: true, workload: ownerTags, kinds: ['ConfigMap', 'CustomResourceDefinition'] },
  jobs: { workload: (job) => shortFields(jsonMapAt(job, 'spec')).filter(({ field }) => JOB_FIELDS.test(field)) },
  configuration: { pod: configurationTags, kinds: ['ConfigMap', 'Secret'] },
  scheduling: {
    pod: placementTags,
    node: (node) => [
      ...labelTags(node),
      ...tag('providerID', node.spec?.providerID),
      ...(node.spec?.taints ?? []).flatMap((taint) => tag('taint', taintText(taint), true)),
    ],
  },
  priority: {
    kinds: ['PriorityClass', 'PodDisruptionBudget'],
    node: requestMeters,
    pod: (pod, store) => [...tag('priority', pod.spec.priority), ...tag('PDB', budgetsOf(pod, store).join(', '), true)],
  },
  addresses: {
    pod: ({ status }) => tag('', status?.podIP),
    isPerPod: true,
    service: (service, store) => [...tag('', addressOf(service), true), ...endpointTags(service, store)],
    node: (node, world) => [...tag('podCIDR', node.spec?.podCIDR), ...agentTags(node, world)],
  },
  dns: {
    pod: ({ spec }) => tag('dnsPolicy', spec.dnsPolicy === 'ClusterFirst' ? undefined : spec.dnsPolicy),
    service: (service, store) => [
      ...tag('', `${service.metadata.name}.${service.metadata.namespace}.svc`, true),
      ...(addressOf(service) ? tag('→', addressOf(service)) : endpointTags(service, store)),
    ],
  },
  routes: {
    kinds: ['Gateway', 'ReferenceGrant'],
    route: (route) => (route.kind === 'HTTPRoute' ? httpRouteTags(route as HttpRoute) : ingressTags(route as Ingress)),
  },
  policies: { pod: policyLabelTags, namespace: (namespace) => labelTags(namespace), kinds: ['NetworkPolicy'] },
  volumes: { pod: volumeTags, kinds: ['PersistentVolumeClaim', 'PersistentVolume', 'StorageClass'] },
  accounts: {
    // Any other ServiceAccount has a card.
    pod: ({ spec }) => [
      ...((spec.serviceAccountName || 'default') === 'default' ? tag('ServiceAccount', 'default') : []),
      ...tag('automountServiceAccountToken', spec.automountServiceAccountToken),
    ],
    kinds: [
      'User',
      'Group',
      'ServiceAccount',
      'RoleBinding',
      'ClusterRoleBinding',
      'Role',
      'ClusterRole',
      'CertificateSigningRequest',
    ],
  },
  admission: {
    pod: imageTags,
    namespace: (namespace) => labelTags(namespace),
    kinds: ['Validating', 'Mutating'].flatMap((type) =>
      ['AdmissionPolicy', 'AdmissionPolicyBinding', 'WebhookConfiguration'].map((kind) => type + kind),
    ),
  },
  custom: { kinds: ['CustomResourceDefinition'] },
  components: {
    node: (node, world) => [...controlPlaneTags(node, world), ...kubeletTags(node), ...agentTags(node, world)],
  },
  security: {
    kinds: ['RuntimeClass', 'NetworkPolicy'],
    pod: securityTags,
    node: kubeletAccessTags,
    namespace: ({ metadata }) =>
      ['enforce', 'warn', 'audit'].flatMap((mode) =>
        tag(mode, metadata.labels?.[`pod-security.kubernetes.io/${mode}`], true),
      ),
  },
}
