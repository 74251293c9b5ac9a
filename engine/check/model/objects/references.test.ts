import { expect, test } from 'vitest'
import { aManifest, aWorkload } from '../fixtures.ts'
import { pathText } from './identity.ts'
import { indexManifests } from './inventory.ts'
import { referencesOf } from './references.ts'
import '../../../parts/index.ts'

const references = (manifest) =>
  referencesOf(indexManifests([manifest])).map(({ kind, namespace, name, path, keys = [] }) =>
    [`${kind} ${namespace}/${name}`, pathText(path.slice(-2)), ...keys.map(({ key }) => key)].join(', '),
  )

test.each([
  [
    aWorkload({ pod: 'serviceAccount: old, priorityClassName: high, imagePullSecrets: [{name: pull}]' }),
    [
      'ServiceAccount default/old, spec.serviceAccount',
      'PriorityClass /high, spec.priorityClassName',
      'Secret default/pull, [0].name',
    ],
  ],
  [
    aWorkload({ pod: 'serviceAccount: old, serviceAccountName: new' }),
    ['ServiceAccount default/new, spec.serviceAccountName'],
  ],
  [
    aWorkload({
      container:
        'envFrom: [{secretRef: {name: a, optional: true}}], env: [{name: A, valueFrom: {secretKeyRef: {name: b, key: c}}}]',
    }),
    ['Secret default/b, secretKeyRef.name, c'],
  ],
  [
    aWorkload({
      container: 'volumeMounts: [{name: a}]',
      pod: 'volumes: [{name: a, secret: {secretName: a, items: [{key: k}]}}, {name: b, configMap: {name: b}}]',
    }),
    ['Secret default/a, secret.secretName, k'],
  ],
  [
    aWorkload({
      kind: 'StatefulSet',
      spec: 'volumeClaimTemplates: [{metadata: {name: a}, spec: {storageClassName: fast}}]',
      pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: {claimName: b}}]',
    }),
    ['PersistentVolumeClaim default/b, persistentVolumeClaim.claimName', 'StorageClass /fast, spec.storageClassName'],
  ],
  [aManifest('v1 Node', '', 'namespace: a'), []],
  [
    aManifest('v1 Secret', '', 'namespace: a, annotations: {kubernetes.io/service-account.name: b}'),
    ['Namespace /a, metadata.namespace'],
  ],
  [
    aManifest(
      'v1 Secret',
      'type: kubernetes.io/service-account-token',
      'annotations: {kubernetes.io/service-account.name: b}',
    ),
    ['ServiceAccount default/b, annotations.kubernetes.io/service-account.name'],
  ],
])('an object needs what it refers to, unless that is optional or unused (case %#)', (manifest, expected) => {
  expect(references(manifest)).toEqual(expected)
})
