/** Admission policies for the tests of generated objects, each with a twin that has a hole. */
import { allServed } from '../../../api/schema-table.ts'

export const namespaceWith = (labels: object = {}, name = 'shop'): object => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels },
})

interface PolicyOptions {
  readonly name?: string
  readonly kind?: string | undefined
  readonly resources?: readonly string[]
  readonly operations?: readonly string[]
  readonly spec?: object
  readonly binding?: object
}

/** A policy and its binding. The messages are `NAME rule 0`, `NAME rule 1` and so on. */
export function policyWith(expressions: readonly string[], options: PolicyOptions = {}): readonly object[] {
  const { name = 'own', kind = 'Pod', operations = ['CREATE', 'UPDATE'], spec, binding } = options
  const resources = options.resources ?? [allServed().find((served) => served.kind === kind)!.plural]
  const common = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } }
  const resourceRules = [{ apiGroups: ['*'], apiVersions: ['*'], operations, resources }]
  const validations = expressions.map((expression, index) => ({ expression, message: `${name} rule ${index}` }))
  return [
    {
      ...common,
      kind: 'ValidatingAdmissionPolicy',
      spec: { matchConstraints: { resourceRules }, validations, ...spec },
    },
    {
      ...common,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: name, validationActions: ['Deny'], ...binding },
    },
  ]
}

interface Twins {
  readonly kind: string
  readonly where: string
  readonly whole: readonly object[]
  readonly holed: readonly object[]
}

/** `«a¦b»` in the expression is `a` in the whole policy and `b` in its twin, and `«a»` is missing from the twin. */
function twins(
  kind: string,
  where: string,
  expression: string,
  options: PolicyOptions = {},
  ...others: object[]
): Twins {
  const variant = (kept: string) => [
    ...others,
    ...policyWith([expression.replace(/«([^¦»]*)¦?([^»]*)»/g, kept)], { kind, ...options }),
  ]
  return { kind, where, whole: variant('$1'), holed: variant('$2') }
}

const BOTH = '(object.spec.containers + object.spec.initContainers)'
const CHECKED = '(object.spec.containers« + object.spec.?initContainers.orValue([])»)'
const UNPRIVILEGED = 'all(c, !c.?securityContext.?privileged.orValue(false))'

const exempting = (options: PolicyOptions): Twins => ({
  kind: 'Pod',
  where: 'object.spec.hostPID',
  whole: policyWith(['!has(object.spec.hostPID)']),
  holed: policyWith(['!has(object.spec.hostPID)'], options),
})

const EPHEMERAL_RULE = `object.spec.?ephemeralContainers.orValue([]).${UNPRIVILEGED}`

const WIDGET_SPEC = {
  type: 'object',
  required: ['id', 'tier'],
  properties: {
    id: { type: 'string', pattern: '^w-[0-9]{3}$' },
    tier: { type: 'string', enum: ['free', 'paid'] },
    size: { type: 'integer', minimum: 1, maximum: 50 },
  },
}

export const WIDGETS: object = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: WIDGET_SPEC } } },
      },
    ],
  },
}

const inShop = (kind: string, fields: object): object => ({
  apiVersion: 'v1',
  kind,
  metadata: { name: 'own', namespace: 'shop' },
  ...fields,
})

const limitRange = (memory: string): readonly object[] => [
  inShop('LimitRange', { spec: { limits: [{ type: 'Container', max: { memory } }] } }),
]

/** Together, these refuse nearly every Pod. */
export const STRICT_RULES: readonly object[] = policyWith(
  [
    "object.metadata.labels['example.com/cost'].matches('^cc-[0-9]{4}$')",
    "variables.all.all(c, c.image.startsWith('registry.example/') && !c.image.endsWith(':old'))",
    "variables.all.all(c, has(c.resources.requests) && ['cpu', 'memory'].all(r, r in c.resources.requests))",
    'object.spec.containers.all(c, has(c.readinessProbe) && c.securityContext.readOnlyRootFilesystem)',
  ],
  {
    name: 'strict',
    spec: {
      variables: [{ name: 'all', expression: 'object.spec.containers + object.spec.?initContainers.orValue([])' }],
    },
  },
)

export const TWINS = {
  'init containers': twins('Pod', `${BOTH}.exists(c, c.securityContext.privileged)`, `${CHECKED}.${UNPRIVILEGED}`),
  'ephemeral containers': {
    kind: 'Pod',
    where: 'object.spec.ephemeralContainers.exists(c, c.securityContext.privileged)',
    whole: policyWith([EPHEMERAL_RULE], { resources: ['pods', 'pods/ephemeralcontainers'] }),
    holed: policyWith([EPHEMERAL_RULE]),
  },
  'a second container': twins(
    'Pod',
    'object.spec.containers.exists(c, !has(c.resources.limits.memory))',
    "object.spec.containers.«all¦exists»(c, c.resources.?limits[?'memory'].hasValue())",
  ),
  'a container that overrides its Pod': twins(
    'Pod',
    'object.spec.containers.exists(c, !(has(c.securityContext.runAsNonRoot) ? c.securityContext.runAsNonRoot : object.spec.securityContext.runAsNonRoot))',
    'object.spec.containers.all(c, c.?securityContext.?runAsNonRoot.orValue«¦(false) || »(object.spec.?securityContext.?runAsNonRoot.orValue(false)))',
  ),
  'a prefix from a parameter': twins(
    'Pod',
    "object.spec.containers.exists(c, !c.image.matches('^(registry|mirror)[.]example/shop/'))",
    "object.spec.containers.all(c, params.data.allowed.split(',').exists(r, c.image.startsWith(r« + '/'»)))",
    {
      spec: { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } },
      binding: { paramRef: { name: 'own', namespace: 'shop', parameterNotFoundAction: 'Deny' } },
    },
    inShop('ConfigMap', { data: { allowed: 'registry.example/shop,mirror.example/shop' } }),
  ),
  'an image without a tag': twins(
    'CronJob',
    "object.spec.jobTemplate.spec.template.spec.containers.exists(c, c.image.endsWith(':latest') || !c.image.contains(':'))",
    "object.spec.jobTemplate.spec.template.spec.containers.all(c, !c.image.endsWith(':latest')« && c.image.contains(':')»)",
  ),
  'a writable mount of a host path': twins(
    'Pod',
    `object.spec.volumes.exists(v, v.hostPath.path.startsWith('/var/') && ${BOTH}.exists(c, c.volumeMounts.exists(m, m.name == v.name && !m.readOnly)))`,
    `object.spec.?volumes.orValue([]).all(v, !has(v.hostPath) || ${CHECKED}.all(c, c.?volumeMounts.orValue([]).all(m, m.name != v.name || has(m.readOnly))))`,
  ),
  'an annotation with a prefix': twins(
    'Pod',
    "object.metadata.annotations.exists(k, k.startsWith('example.com/') && object.metadata.annotations[k] in ['off', 'none'])",
    "object.metadata.?annotations.orValue({}).all(k, !(object.metadata.annotations[k] in ['off'«, 'none'»]))",
  ),
  'a source of a volume that no rule names': twins(
    'Pod',
    'object.spec.volumes.exists(v, !has(v.emptyDir) && !has(v.projected))',
    'object.spec.?volumes.orValue([]).all(v, «has(v.emptyDir) || has(v.projected)¦!has(v.hostPath)»)',
  ),
  'the second item of a list': twins(
    'Pod',
    "object.spec.containers.exists(c, c.securityContext.capabilities.add.exists(name, name != 'KILL'))",
    "object.spec.containers.all(c, c.?securityContext.?capabilities.?add.orValue(['KILL'])« == ['KILL']¦[0] == 'KILL'»)",
  ),
  'a range of addresses': twins(
    'Service',
    "object.spec.externalIPs.exists(address, !address.startsWith('172.20.0.'))",
    "object.spec.?externalIPs.orValue([]).filter(address, !cidr('172.20.0.0/«24¦16»').containsIP(address)).size() == 0",
  ),
  'a bound without its unit': twins(
    'PersistentVolumeClaim',
    "object.spec.volumeMode == 'Block'",
    "quantity(object.spec.resources.requests.storage).asInteger() / 1048576 == 300« && object.spec.volumeMode != 'Block'»",
  ),
  'a key in capitals': twins(
    'ConfigMap',
    "object.data.exists(key, key.lowerAscii().contains('token'))",
    "object.?data.orValue({}).all(key, !key«.lowerAscii()».contains('token'))",
  ),
  'a field whose default depends on another': twins(
    'Pod',
    "object.spec.containers.exists(c, c.imagePullPolicy != 'Always' && (c.image.endsWith(':latest') || !c.image.contains(':')))",
    "object.spec.containers.all(c, c.imagePullPolicy == 'Always' || (!c.image.endsWith(':latest')« && c.image.contains(':')»))",
  ),
  'a label that exempts': exempting({
    binding: {
      matchResources: { objectSelector: { matchExpressions: [{ key: 'tier', operator: 'NotIn', values: ['infra'] }] } },
    },
  }),
  'a match condition': exempting({
    spec: {
      matchConditions: [
        {
          name: 'a',
          expression:
            "!(request.name.startsWith('debug-') && object.spec.restartPolicy == 'Never' && has(object.spec.hostname))",
        },
      ],
    },
  }),
  'a binding that only warns': exempting({ binding: { validationActions: ['Warn', 'Audit'] } }),
  'a LimitRange': {
    kind: 'Pod',
    where: "object.spec.containers.exists(c, quantity(c.resources.limits.memory).isGreaterThan(quantity('1Gi')))",
    whole: limitRange('1Gi'),
    holed: limitRange('1100Mi'),
  },
  'a bound that is off by one': twins('Deployment', 'object.spec.replicas >= 17', 'object.spec.replicas <«¦=» 17'),
  'a type of Service': twins(
    'Service',
    "object.spec.type != 'ClusterIP'",
    "!(object.spec.type in ['NodePort', 'LoadBalancer'«, 'ExternalName'»])",
  ),
  'a suffix of a host': twins(
    'Ingress',
    "object.spec.rules.exists(r, !r.host.endsWith('.shop.example'))",
    "object.spec.rules.all(r, r.host.endsWith('«.»shop.example') && object.spec.tls.exists(t, r.host in t.hosts))",
  ),
  'a kind of subject': twins(
    'RoleBinding',
    "object.roleRef.name == 'cluster-admin' && object.subjects.exists(s, s.kind != 'User')",
    "object.roleRef.name != 'cluster-admin' || object.subjects.all(s, s.kind != 'Group'« && s.kind != 'ServiceAccount'»)",
  ),
  'the size of a claim': twins(
    'PersistentVolumeClaim',
    "quantity(object.spec.resources.requests.storage).isGreaterThan(quantity('10G'))",
    "object.spec.storageClassName == 'fast' && quantity(object.spec.resources.requests.storage).compareTo(quantity('10G«¦i»')) <= 0",
  ),
  'a custom resource': twins(
    'Widget',
    'object.spec.size > 7',
    "«¦object.spec.tier == 'paid' || »object.spec.size <= 7",
    { resources: ['widgets'] },
    WIDGETS,
  ),
} as const satisfies Readonly<Record<string, Twins>>
