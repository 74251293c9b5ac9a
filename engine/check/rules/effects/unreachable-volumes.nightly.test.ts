import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { allFindings } from '../../report/results/findings.ts'

const ZONE = 'topology.kubernetes.io/zone'
const CONFLICT = "didn't match PersistentVolume's node affinity"
const WAITS = 'volumeBindingMode: WaitForFirstConsumer'
const storageClass = (provisioner, fields = WAITS) =>
  `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ${provisioner}, ${fields}}`
const EBS = storageClass('ebs.csi.aws.com')
const IMMEDIATE = storageClass('kubernetes.io/aws-ebs', '')
const ONLY_IN_A = storageClass(
  'ebs.csi.aws.com',
  `allowedTopologies: [{matchLabelExpressions: [{key: ${ZONE}, values: [a]}]}]`,
)
const LOCAL = storageClass('rancher.io/local-path')
const CLAIM = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
const SERVICE =
  '{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 80}]}}'
const terms = (key, values) =>
  `{nodeSelectorTerms: [{matchExpressions: [{key: ${key}, operator: In, values: [${values}]}]}]}`
const inZones = (zones) =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: ${terms(ZONE, zones)}}}`
const onNode = (name) => `nodeSelector: {kubernetes.io/hostname: ${name}}`
const localVolume = (node) => `{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${node}},
  spec: {storageClassName: disk, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /mnt},
  nodeAffinity: {required: ${terms('kubernetes.io/hostname', node)}}}}`
const LOCAL_VOLUMES = [storageClass('kubernetes.io/no-provisioner'), localVolume('a'), localVolume('b')].join('\n---\n')

const workload = (placement, strategy = 'Recreate') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  strategy: {type: ${strategy}}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      ${placement}
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
      - name: db
        image: example.com/db:1
        ports: [{containerPort: 80}]
        volumeMounts: [{name: data, mountPath: /data}]`

const application = (storage, placement, strategy = undefined) =>
  [workload(placement, strategy), CLAIM, SERVICE, storage].join('\n---\n')
const checkMove = (storage, from, to, ...flags) =>
  checkFiles(
    { 'old/db.yaml': application(storage, from), 'new/db.yaml': application(storage, to) },
    'new',
    '--base',
    'old',
    ...flags,
  )
const reported = (report) =>
  allFindings(report).filter(({ rule, severity }) => rule === 'volume-unreachable' || severity === 'error')

test.each([
  ['a zonal disk', EBS, inZones('a'), inZones('b'), 'error'],
  ['immediate binding', IMMEDIATE, inZones('a'), inZones('b'), 'error'],
  ['a local provisioner', LOCAL, onNode('a'), onNode('b'), 'error'],
  [
    'a provisioner named after its release',
    storageClass('cluster.local/disks-local-path-provisioner'),
    onNode('a'),
    onNode('b'),
    'error',
  ],
  ['local PersistentVolumes', LOCAL_VOLUMES, onNode('a'), onNode('b'), 'error'],
  ['a disk in an unknown zone', EBS, '', inZones('b'), 'warning'],
  ['a local disk and another pool', LOCAL, 'nodeSelector: {pool: a}', 'nodeSelector: {pool: b}', 'warning'],
])('a moved Pod stays Pending with %s', async (_title, storage, from, to, severity) => {
  const report = await checkMove(storage, from, to)
  expect(reported(report)).toMatchObject([{ rule: 'volume-unreachable', severity, place: { line: 10 } }])
  expect(findingsText(report, 'volume-unreachable')).toContain(CONFLICT)
})

test.each([
  ['another pool', EBS, 'nodeSelector: {pool: a}', 'nodeSelector: {pool: b}'],
  ['more zones', EBS, inZones('a'), inZones('b, a')],
  ['the only allowed zone', ONLY_IN_A, '', inZones('a')],
])('a disk follows its Pod to %s', async (_title, storage, from, to) => {
  const report = await checkMove(storage, from, to)
  expect(reported(report)).toEqual([])
  expect(findingsText(report, 'change-not-checked')).toBe('')
})

test.each([
  [storageClass('pd.csi.storage.gke.io'), ['error']],
  [storageClass('pd.csi.storage.gke.io', 'parameters: {replication-type: regional-pd}'), []],
  [storageClass('disk.csi.azure.com'), ['error']],
  [storageClass('disk.csi.azure.com', 'parameters: {skuname: Premium_ZRS}'), []],
  [storageClass('ebs.csi.eks.amazonaws.com'), ['error']],
  [storageClass('efs.csi.aws.com'), []],
  ['', ['warning']],
])('the class decides whether another zone is reported (case %#)', async (storage, expected) => {
  const report = await checkMove(storage, inZones('a'), inZones('b'), '--static')
  expect(reported(report).map(({ severity }) => severity)).toEqual(expected)
})

test('a patch of a remote base that was not fetched gives a warning', async () => {
  const revision = (folder, zone) => ({
    [`${folder}/kustomization.yaml`]:
      'namespace: shop\nresources: ["github.com/example/db/deploy?ref=v1", claim.yaml]\npatches: [{path: patch.yaml}]',
    [`${folder}/claim.yaml`]: `---\n${CLAIM}`,
    [`${folder}/patch.yaml`]: workload(inZones(zone)),
  })
  const report = await checkFiles({ ...revision('old', 'a'), ...revision('new', 'b') }, 'new', '--base', 'old')
  expect(reported(report)).toMatchObject([{ severity: 'warning', place: { file: 'new/patch.yaml', line: 10 } }])
})

test.each([
  ['zone-loss', EBS, true],
  ['zone-loss', IMMEDIATE, true],
  ['node-loss', EBS, false],
  ['drain', EBS, false],
  ['node-loss', LOCAL, true],
])('whether %s leaves the Pod without its volume (case %#)', async (scenario, storage, isPending) => {
  const report = await checkFiles({ 'db.yaml': application(storage, '') }, '.', '--scenarios', scenario)
  expect(findingsText(report).includes(CONFLICT)).toBe(isPending)
  expect(reported(report)).toEqual([])
})

test.each([
  [EBS, true],
  [LOCAL, false],
])('a rolling update can deadlock on a zonal disk, but not on a local one (case %#)', async (storage, isStuck) => {
  const report = await checkFiles(
    { 'db.yaml': application(storage, '', 'RollingUpdate') },
    '.',
    '--scenarios',
    'rollout',
  )
  expect(findingsText(report, 'scenario-rollout').includes('never finishes')).toBe(isStuck)
})

test('workloads in two zones cannot share a disk', async () => {
  const files = {
    'db.yaml': application(EBS, inZones('a')),
    'backup.yaml': workload(inZones('b')).replaceAll('db', 'backup'),
  }
  expect(reported(await checkFiles(files, '.'))).toMatchObject([{ cause: { type: 'volume-out-of-reach' } }])
})

test('a class that another Flux Kustomization defines ties the disk too', async () => {
  const kustomization = (name) => `---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec: {interval: 1m, path: ./${name}, prune: true, wait: true, targetNamespace: default, sourceRef: {kind: GitRepository, name: flux-system}}
`
  const revision = (folder, zone) => ({
    [`${folder}/clusters/prod/sync.yaml`]: kustomization('storage') + kustomization('apps'),
    [`${folder}/storage/class.yaml`]: `---\n${EBS}`,
    [`${folder}/apps/db.yaml`]: application('', inZones(zone)),
  })
  const report = await checkFiles({ ...revision('old', 'a'), ...revision('new', 'b') }, 'new', '--base', 'old')
  expect(reported(report)).toMatchObject([{ rule: 'volume-unreachable', severity: 'error' }])
  expect(findingsText(report, 'volume-unreachable')).toContain(CONFLICT)
})

test('a local path on a shared filesystem follows its Pod', async () => {
  const settings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: local-path-config},
  data: {config.json: '{"sharedFileSystemPath": "/mnt"}'}}`
  expect(reported(await checkMove(`${LOCAL}\n---\n${settings}`, onNode('a'), onNode('b')))).toEqual([])
})

const reservedFor = (claim) =>
  localVolume('a').replace('spec: {', `spec: {claimRef: {namespace: default, name: ${claim}}, `)
const OTHER_CLAIM = CLAIM.replace('name: data', 'name: other').replace('spec: {', 'spec: {volumeName: a, ')

test.each([
  [reservedFor('data'), ['error']],
  [reservedFor('other'), []],
  [`${localVolume('a')}\n---\n${OTHER_CLAIM}`, []],
])('a reserved volume ties only its own claim (case %#)', async (storage, expected) => {
  const report = await checkMove(storage, '', onNode('b'), '--static')
  expect(reported(report).map(({ severity }) => severity)).toEqual(expected)
})

test('a warning about the volume does not hide a rollout that is stuck for another reason', async () => {
  const revision = (placement) =>
    application(EBS, placement, 'RollingUpdate').replace('containerPort: 80', 'containerPort: 80, hostPort: 80')
  const files = {
    'old/db.yaml': revision(''),
    'new/db.yaml': revision(inZones('b')),
    'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\ncluster: {nodes: [{count: 1, zones: [b]}]}',
  }
  const report = await checkFiles(files, 'new', '--base', 'old', '--config', 'kubefold.yaml')
  expect(reported(report).map(({ severity }) => severity)).toEqual(['error', 'warning'])
})

test('each failure lists only its own outage', async () => {
  const revision = (folder, zone) => ({
    [`${folder}/db.yaml`]: application(EBS, inZones(zone)),
    [`${folder}/queue.yaml`]: application('', inZones(zone)).replace(/\b(?:db|data)\b/g, 'queue'),
  })
  const report = await checkFiles({ ...revision('old', 'a'), ...revision('new', 'b') }, 'new', '--base', 'old')
  expect(reported(report).map(({ because }) => because?.filter((line) => line.includes('stays unavailable')))).toEqual([
    ['Service default/db stays unavailable.'],
    ['Service default/queue stays unavailable.'],
  ])
})

test.each([
  ['Premium_ZRS', false],
  ['Premium_LRS', true],
])('the parameter %s is listed as not modelled: %s', async (sku, isListed) => {
  const storage = storageClass('disk.csi.azure.com', `parameters: {skuName: ${sku}}`)
  const report = await checkFiles({ 'db.yaml': application(storage, '') }, 'db.yaml')
  expect(JSON.stringify(report).includes('does not model parameters')).toBe(isListed)
})
