import { describe, expect, test } from 'vitest'
import { checkDocuments, deployment, OWN_IMAGE, service } from '../../../../tests/helpers/check-fixtures.ts'

const antiAffinity = (key: string, app = 'web') =>
  `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: ${key}, labelSelector: {matchLabels: {app: ${app}}}}]}}`

const nodeAffinity = (expression: string) =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [${expression}]}]}}}`

const spread = (key: string, more = '') =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}, ${more}}]`

const mounting = (source: string, replicas = 2) =>
  deployment({
    replicas,
    container: 'volumeMounts: [{name: v, mountPath: /v}]',
    pod: `volumes: [{name: v, ${source}}]`,
  })

const claim = (spec: string) =>
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, ${spec}}}`

const withClaim = (spec: string) => [claim(spec), mounting('persistentVolumeClaim: {claimName: data}', 1)]

const volume = (spec: string) =>
  `{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 5Gi}, ${spec}}}`

const storageClass = (provisioner: string) =>
  `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: ${provisioner}}`

const secretKey = 'env: [{name: A, valueFrom: {secretKeyRef: {name: database, key: password}}}]'

const WEBHOOK = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: web, namespace: default}}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]`

describe('what the checker cannot know is an assumption', () => {
  test.each([
    [
      'large requests',
      [deployment({ container: 'resources: {requests: {cpu: 24, memory: 200Gi}}' })],
      '64 CPUs and 512Gi',
    ],
    ['limits without requests', [deployment({ replicas: 7, container: 'resources: {limits: {cpu: 3}}' })], 'CPUs'],
    ['GPUs', [deployment({ container: 'resources: {limits: {nvidia.com/gpu: 2}}' })], 'nvidia.com/gpu'],
    ['huge pages', [deployment({ container: 'resources: {limits: {hugepages-2Mi: 1Gi, memory: 1Gi}}' })], 'hugepages'],
    ['400 Pods', [deployment({ replicas: 400 })], '5 nodes'],
    ['a node pool', [deployment({ pod: 'nodeSelector: {pool: batch}' })], 'pool=batch'],
    [
      'two node pools',
      [deployment({ pod: 'nodeSelector: {pool: a}' }), deployment({ name: 'api', pod: 'nodeSelector: {pool: b}' })],
      'pool=b',
    ],
    ['Arm', [deployment({ pod: 'nodeSelector: {kubernetes.io/arch: arm64}' })], 'arm64'],
    ['Windows', [deployment({ pod: 'os: {name: windows}, nodeSelector: {kubernetes.io/os: windows}' })], 'windows'],
    ['a label that must exist', [deployment({ pod: nodeAffinity('{key: ssd, operator: Exists}') })], 'ssd=true'],
    ['a numeric label', [deployment({ pod: nodeAffinity('{key: gen, operator: Gt, values: ["4"]}') })], 'gen=5'],
    ['a named zone', [deployment({ pod: 'nodeSelector: {topology.kubernetes.io/zone: eu-1a}' })], 'zone eu-1a'],
    ['a named node', [deployment({ pod: 'nodeName: worker-7' })], 'node worker-7'],
    ['six replicas apart', [deployment({ replicas: 6, pod: antiAffinity('kubernetes.io/hostname') })], '6 nodes'],
    ['five zones', [deployment({ replicas: 5, pod: antiAffinity('topology.kubernetes.io/zone') })], '5 zones'],
    [
      'one workload away from another',
      [deployment({ replicas: 4 }), deployment({ name: 'api', pod: antiAffinity('kubernetes.io/hostname') })],
      '5 nodes',
    ],
    ['racks', [deployment({ replicas: 4, pod: spread('example.com/rack', 'minDomains: 4') })], 'example.com/rack'],
    ['a host port', [deployment({ replicas: 5, container: 'ports: [{containerPort: 80, hostPort: 80}]' })], '5 nodes'],
    ['a Secret', [deployment({ container: secretKey })], 'Secret default/database'],
    [
      'an empty Secret',
      ['{apiVersion: v1, kind: Secret, metadata: {name: database}}', deployment({ container: secretKey })],
      'filled in',
    ],
    [
      'the password of a modelled database',
      [deployment({ image: 'postgres:17', container: 'envFrom: [{secretRef: {name: database}}]' })],
      'postgres:17',
    ],
    ['a pull secret', [deployment({ pod: 'imagePullSecrets: [{name: registry}]' })], 'Secret default/registry'],
    ['a ServiceAccount', [deployment({ pod: 'serviceAccountName: app' })], 'ServiceAccount default/app'],
    ['a PriorityClass', [deployment({ pod: 'priorityClassName: high' })], 'PriorityClass high'],
    ['a RuntimeClass', [deployment({ pod: 'runtimeClassName: kata' })], 'RuntimeClass kata'],
    ['a namespace', [deployment().replace('{name: web}', '{name: web, namespace: shop}')], 'Namespace shop'],
    ['a claim', [mounting('persistentVolumeClaim: {claimName: shared}')], 'PersistentVolumeClaim default/shared'],
    ['a default class', withClaim(''), 'default StorageClass'],
    [
      'a class, beside RBAC objects',
      ['{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: a}}', ...withClaim('')],
      'default StorageClass',
    ],
    ['a class', withClaim('storageClassName: gp3'), 'StorageClass gp3'],
    ['a CSI driver', [storageClass('ebs.csi.aws.com'), ...withClaim('storageClassName: fast')], 'stand-in CSI'],
    [
      'an in-tree plugin',
      [storageClass('kubernetes.io/gce-pd'), ...withClaim('storageClassName: fast')],
      'stand-in CSI',
    ],
    ['a volume by name', withClaim('storageClassName: "", volumeName: old'), 'PersistentVolume that is not'],
    ['NFS', [mounting('nfs: {server: files.example.com, path: /}')], 'nfs volumes'],
    ['an inline CSI volume', [mounting('csi: {driver: secrets-store.csi.k8s.io}')], 'csi volumes'],
    ['a socket of the host', [mounting('hostPath: {path: /run/agent.sock, type: Socket}')], 'hostPath'],
    [
      'an unsafe sysctl',
      [deployment({ pod: 'securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}' })],
      'sysctls',
    ],
    [
      'an external metric',
      [
        deployment(),
        '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 4, maxReplicas: 6, metrics: [{type: External, external: {metric: {name: jobs}, target: {type: Value, value: 3}}}]}}',
      ],
      'does not provide the metrics',
    ],
    ['another scheduler', [deployment({ pod: 'schedulerName: volcano' })], 'scheduler'],
    [
      'a readiness gate',
      [deployment({ pod: 'readinessGates: [{conditionType: elb.example.com/ok}]' })],
      'readiness gates',
    ],
    [
      'a label that Pods add at run time',
      [
        "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a}, rules: [{apiGroups: [''], resources: [pods], verbs: [patch]}]}",
        deployment(),
        service('web, role: primary'),
      ],
      'may create or label',
    ],
    ['a webhook', [WEBHOOK, deployment(), service()], 'assumed to admit every object unchanged'],
    ['another Service CIDR', [deployment(), service('web', 'clusterIP: 172.20.0.53')], 'Service CIDRs'],
    ['dual stack', [deployment(), service('web', 'ipFamilyPolicy: RequireDualStack')], 'Service CIDRs'],
    [
      'a custom resource named like a built-in',
      ['{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a}}'],
      'not validated',
    ],
    [
      'a custom resource in k8s.io',
      ['{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {name: a}}'],
      'not validated',
    ],
    [
      'the Pods and ConfigMaps of an operator',
      [
        '{apiVersion: example.com/v1, kind: Database, metadata: {name: a}}',
        service('db'),
        mounting('configMap: {name: db}'),
      ],
      'the operator of Database a',
    ],
  ])('%s', (_name, documents, assumed) => {
    const { findings, assumptions, objects } = checkDocuments(documents)
    expect(findings.filter(({ rule }) => rule !== 'api-warning')).toEqual([])
    expect(objects.filter(({ verdict }) => verdict === 'not ready')).toEqual([])
    expect(assumptions.map(({ subject, message }) => `${subject}: ${message}`).join('\n')).toContain(assumed)
  })

  test.each([
    ['NFS', 'nfs: {server: files.example.com, path: /}'],
    ['a CSI driver', 'csi: {driver: efs.csi.aws.com, volumeHandle: fs-1}'],
    [
      'a local disk',
      'local: {path: /mnt/ssd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [db-1]}]}]}}',
    ],
  ])('a claim binds to a PersistentVolume of the input on %s', (_name, source) => {
    const result = checkDocuments([
      volume(`storageClassName: manual, ${source}`),
      ...withClaim('storageClassName: manual'),
    ])
    expect(result.findings).toEqual([])
    expect(result.readyAfter).toBeGreaterThan(0)
  })

  test('replicas that race to provision one shared claim are all scheduled', () => {
    const shared = claim('').replace('ReadWriteOnce', 'ReadWriteMany')
    expect(checkDocuments([shared, mounting('persistentVolumeClaim: {claimName: data}', 4)]).findings).toEqual([])
  })

  test('modelled images on ordinary nodes need no assumption', () => {
    expect(checkDocuments([deployment({ image: 'nginx:1.27' }), service()]).assumptions).toEqual([])
  })

  test('a typo in the input turns the assumption into an error', () => {
    const secret = '{apiVersion: v1, kind: Secret, metadata: {name: databse}, stringData: {password: x}}'
    expect(checkDocuments([secret, deployment({ container: secretKey })]).findings).toMatchObject([
      {
        severity: 'error',
        fix: 'Did you mean "databse"?',
      },
    ])
  })
})

describe('what the user has described is no assumption', () => {
  const pool = { count: 2, milliCpu: 4000, memoryBytes: 2 ** 34, zones: [], labels: {}, taints: [], resources: {} }

  test.each([
    ['Insufficient cpu', deployment({ container: 'resources: {requests: {cpu: 8}}' }), pool],
    ['node affinity/selector', deployment({ pod: 'nodeSelector: {pool: batch}' }), pool],
    ['anti-affinity', deployment({ replicas: 3, pod: antiAffinity('kubernetes.io/hostname') }), pool],
    ['untolerated taint', deployment(), { ...pool, taints: [{ key: 'gpu', effect: 'NoSchedule' }] }],
  ])('a Pending Pod is an error: %s', (cause, document, nodes) => {
    const { findings } = checkDocuments([document, service()], { config: { nodes: [nodes] } })
    expect(findings).toMatchObject([{ severity: 'error', because: [expect.stringContaining(cause)] }])
  })

  test('an object that is not in cluster.existing is an error', () => {
    const secret = '{apiVersion: v1, kind: Secret, metadata: {name: database}, stringData: {password: x}}'
    const documents = [deployment({ container: secretKey })]
    expect(checkDocuments(documents, { existing: [] }).findings).toMatchObject([
      { severity: 'error', rule: 'missing-object' },
    ])
    const found = checkDocuments(documents, { existing: [secret] })
    expect([found.findings, found.assumptions.map(({ subject }) => subject)]).toEqual([[], [OWN_IMAGE]])
  })

  test('a custom resource is validated against the CRD in cluster.existing', () => {
    const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}`
    const widget = '{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, size: big}'
    expect(checkDocuments([widget], { existing: [definition] }).findings[0]?.message).toContain(
      'must be of type integer',
    )
  })

  test('an immutable field is compared with the object in cluster.existing', () => {
    const changed = deployment().replaceAll('app: web', 'app: shop')
    expect(checkDocuments([changed], { existing: [deployment()] }).findings[0]?.message).toContain('field is immutable')
  })

  test('Nodes in cluster.existing are the nodes', () => {
    const node = '{apiVersion: v1, kind: Node, metadata: {name: big}, status: {allocatable: {cpu: "4", memory: 8Gi}}}'
    const { nodes, findings } = checkDocuments([deployment({ container: 'resources: {requests: {cpu: 3}}' })], {
      existing: [node],
    })
    expect([nodes, findings[0]?.message]).toEqual([
      1,
      'Deployment "web" requests 3 of "cpu" for each Pod, but no node that it can use has more than "800m" that other Pods have not requested; 1 of 2 replicas became available',
    ])
  })
})
