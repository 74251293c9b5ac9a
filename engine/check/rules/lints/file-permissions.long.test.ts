/** The variants of a manifest for which the lints about volume permissions report, and those for which they do not. */
import { expect, test } from 'vitest'
import { beginHistory } from '../../../cluster/history.ts'
import { newCluster } from '../../../cluster/presets/cluster.ts'
import { applyManifests } from '../../deploy/apply/apply.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import {
  claim,
  container,
  deployment,
  mounting,
  mountingClaim,
  named,
  pod,
  selecting,
  storageClass,
  volume,
} from '../fixtures.ts'
import { findLints } from '../run-lints.ts'
import { lint } from './fixtures.ts'
import '../../../parts/index.ts'

const CLUSTER = newCluster({ seed: 1, machines: [] })

function messagesFor({
  pod = 'securityContext: {runAsUser: 5}',
  container = 'image: shop',
  mount = 'mountPath: /d',
  claim = 'accessModes: [ReadWriteOnce]',
  volume = '',
  rules = [],
}): string {
  const templates = `[{metadata: {name: d}, spec: {${claim}, resources: {requests: {storage: 1Gi}}}}]`
  const text = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {
    selector: {matchLabels: {a: b}}, volumeClaimTemplates: ${volume ? '[]' : templates},
    template: {metadata: {labels: {a: b}}, spec: {${pod}, volumes: [${volume && `{name: d, ${volume}}`}],
      containers: [{name: c, ${container}, volumeMounts: [{name: d, ${mount}}]}]}}}}`
  const { manifests } = readManifests(text, 'example.yaml')
  const { history, applied, findings } = applyManifests(beginHistory('', 1, CLUSTER), manifests)
  expect(applied).toHaveLength(1)
  const choice = { all: false, 'volume-not-writable': true, 'volume-not-readable': true }
  const images = { unknownImages: 'stand-in', rules }
  return findLints({ world: history.world, applied, manifests, findings, images, isStatic: true }, [choice])
    .map(({ message }) => message)
    .join('\n')
}

const WITH_GROUP = 'securityContext: {runAsUser: 5, fsGroup: 5}'
const POSTGRES = { pod: WITH_GROUP, container: 'image: postgres', mount: 'mountPath: /var/lib/postgresql/data' }
const secret = (fields: string): string => `secret: {secretName: s, ${fields}}`

test.each([
  [{}, 'runs as user 5 and the Pod has no fsGroup'],
  [{ pod: 'securityContext: {}', container: 'image: grafana/grafana' }, 'runs as user 472'],
  [POSTGRES, 'PostgreSQL must own its data directory'],
  [{ pod: WITH_GROUP, volume: 'hostPath: {path: /mnt/d, type: DirectoryOrCreate}' }, 'creates the hostPath'],
  [{ volume: secret('defaultMode: 0600') }, 'mode 0600'],
  [{ volume: secret('items: [{key: k, path: k, mode: 0400}]') }, 'mode 0400'],
  [{ pod: 'securityContext: {runAsUser: 5, runAsGroup: 5}', volume: secret('defaultMode: 0440') }, 'mode 0440'],
])('reports %j', (variant, message) => expect(messagesFor(variant)).toContain(message))

test.each([
  { pod: WITH_GROUP },
  { pod: 'securityContext: {}' },
  { mount: 'mountPath: /d, readOnly: true' },
  { claim: 'accessModes: [ReadWriteMany]' },
  { claim: 'accessModes: [ReadWriteOnce], storageClassName: local-path' },
  {
    pod: 'initContainers: [{name: i, image: busybox, volumeMounts: [{name: d, mountPath: /d}]}]',
    container: 'image: shop, securityContext: {runAsUser: 5}',
  },
  { ...POSTGRES, container: 'image: postgres, env: [{name: PGDATA, value: /var/lib/postgresql/data/pg}]' },
  { volume: secret('defaultMode: 0440') },
  { pod: WITH_GROUP, volume: secret('defaultMode: 0400') },
  { mount: 'mountPath: /d, subPath: a', volume: secret('items: [{key: a, path: a}, {key: b, path: b, mode: 0400}]') },
  { volume: 'projected: {defaultMode: 0600, sources: [{serviceAccountToken: {path: token}}]}' },
])('accepts %j', (variant) => expect(messagesFor(variant)).toBe(''))

const MOUNT = { name: 'data', mountPath: '/data' }
const writer = (main, spec) =>
  pod({ volumeMounts: [MOUNT], securityContext: { runAsUser: 5 }, ...main }, { ...mountingClaim().podSpec, ...spec })
const withInit = (fields) =>
  writer({}, { initContainers: [container({ name: 'setup', volumeMounts: [MOUNT], ...fields })] })
const withHelper = (command) =>
  writer(
    {},
    { containers: [...writer().spec.containers, container({ name: 'helper', volumeMounts: [MOUNT], command })] },
  )
const postgres = (main) => [
  writer(
    { image: 'postgres:17', volumeMounts: [{ ...MOUNT, mountPath: '/var/lib/postgresql/data' }], ...main },
    { securityContext: { fsGroup: 5 } },
  ),
  claim(),
]
const reader = (source, securityContext, subPath) => [
  writer({ volumeMounts: [{ ...MOUNT, subPath }] }, { securityContext, ...mounting(source).podSpec }),
]
const withMode = (defaultMode, items) => ({ secret: { secretName: 'login', defaultMode, items } })
const ONE_PRIVATE_FILE = withMode(0o444, [
  { key: 'a', path: 'key', mode: 0o400 },
  { key: 'b', path: 'cert' },
])
const FAST_CLAIM = claim('data', { storageClassName: 'fast' })
const ENV_FROM = [{ secretRef: { name: 'login' } }]

test.each([
  [
    'runAsNonRoot',
    [writer({ securityContext: { runAsNonRoot: true } }), claim()],
    [
      'container "main" runs as a non-root user and the Pod has no fsGroup, so it cannot write to a new volume at /data',
    ],
  ],
  [
    'a non-root init container',
    [withInit({ securityContext: { runAsUser: 5 }, volumeMounts: [MOUNT] }), claim()],
    [
      'container "setup" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data',
      'container "main" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data',
    ],
  ],
  [
    'an init container that only reads',
    [withInit({ volumeMounts: [{ ...MOUNT, readOnly: true }] }), claim()],
    ['container "main" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data'],
  ],
  [
    'a root container that changes no owner',
    [withHelper(['sleep']), claim()],
    ['container "main" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data'],
  ],
  [
    'an ephemeral volume',
    reader({ ephemeral: { volumeClaimTemplate: { spec: claim().spec } } }),
    ['container "main" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data'],
  ],
  [
    'a disk beside open storage of other classes',
    [writer(), named('shared', storageClass({ provisioner: 'nfs.csi.k8s.io' })), storageClass(), FAST_CLAIM, volume()],
    ['container "main" runs as user 5 and the Pod has no fsGroup, so it cannot write to a new volume at /data'],
  ],
  [
    'a PGDATA that is the mount point',
    postgres({
      envFrom: ENV_FROM,
      env: [
        { name: 'TZ', value: 'UTC' },
        { name: 'PGDATA', value: '/var/lib/postgresql/data/' },
      ],
    }),
    [
      'container "main" runs as user 5, and PostgreSQL must own its data directory, but the volume at /var/lib/postgresql/data belongs to root',
      'Set securityContext.fsGroup on the Pod, and set PGDATA to /var/lib/postgresql/data/pgdata.',
    ],
  ],
])('volume-not-writable reports %s', (_title, input, expected) => {
  expect(lint('volume-not-writable', input)).toEqual(expected)
})

test.each([
  ['a PGDATA that envFrom may set', postgres({ envFrom: ENV_FROM })],
  ['PostgreSQL with another command', postgres({ command: ['sleep'] })],
  ['another image at the path of PostgreSQL', postgres({ image: 'example.com/backup:1' })],
  ['root', [writer({ securityContext: { runAsUser: 0 } }), claim()]],
  ['a root init container', [withInit(), claim()]],
  ['a root container that runs chown', [withHelper(['chown', '5', '/data']), claim()]],
  ['an unknown claim', [writer()]],
  ['a read-only claim', [...reader({ persistentVolumeClaim: { claimName: 'data', readOnly: true } }), claim()]],
  ['a clone', [writer(), claim('data', { dataSource: { kind: 'PersistentVolumeClaim', name: 'old' } })]],
  ['a claim with a selector', [writer(), claim('data', { selector: selecting('web') })]],
  ['a static volume', [writer(), FAST_CLAIM, volume({ storageClassName: 'fast' })]],
  ['an NFS provisioner', [writer(), FAST_CLAIM, storageClass({ provisioner: 'nfs.csi.k8s.io' })]],
])('volume-not-writable does not report %s', (_title, input) => {
  expect(lint('volume-not-writable', input)).toEqual([])
})

test.each([
  [
    'a decimal mode',
    reader(withMode(400)),
    [
      'container "main" runs as user 5 and cannot read the files at /data: they belong to root and have mode 0620',
      'The mode 400 is decimal. In YAML, write 0400 for the octal mode.',
    ],
  ],
  [
    'a mode for the root group',
    reader(withMode(0o440), { runAsGroup: 5 }),
    ['container "main" runs as user 5 and cannot read the files at /data: they belong to root and have mode 0440'],
  ],
  [
    'the mode of an item',
    reader(ONE_PRIVATE_FILE),
    ['container "main" runs as user 5 and cannot read the files at /data: they belong to root and have mode 0400'],
  ],
  [
    'the item at the subPath',
    reader(ONE_PRIVATE_FILE, {}, 'key'),
    ['container "main" runs as user 5 and cannot read the files at /data: they belong to root and have mode 0400'],
  ],
  [
    'a projected Secret',
    reader({ projected: { defaultMode: 0o400, sources: [{ secret: { name: 'login' } }] } }),
    ['container "main" runs as user 5 and cannot read the files at /data: they belong to root and have mode 0400'],
  ],
])('volume-not-readable reports %s', (_title, input, expected) => {
  expect(lint('volume-not-readable', input)).toEqual(expected)
})

test.each([
  ['an item outside the subPath', reader(ONE_PRIVATE_FILE, {}, 'cert')],
  ['a member of the root group', reader(withMode(0o440), { runAsGroup: 5, supplementalGroups: [0] })],
  ['a container that may be root', [deployment(mounting(withMode(0o400)))]],
])('volume-not-readable does not report %s', (_title, input) => {
  expect(lint('volume-not-readable', input)).toEqual([])
})

test.each([
  ['its user', { pod: 'hostname: a', rules: [{ match: 'shop', user: 7 }] }, /runs as user 7 /],
  ['a user that the Pod replaces', { rules: [{ match: 'shop', user: 7 }] }, /runs as user 5 /],
  ['the user of another image', { pod: 'hostname: a', rules: [{ match: 'cart', user: 7 }] }, /^$/],
  [
    'root for a known image',
    { pod: 'hostname: a', container: 'image: grafana/loki', rules: [{ match: '*', user: 0 }] },
    /^$/,
  ],
])('an image rule states %s', (_title, fields, expected) => {
  expect(messagesFor(fields)).toMatch(expected)
})
