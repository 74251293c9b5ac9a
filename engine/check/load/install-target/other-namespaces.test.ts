import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { readManifests } from '../files/read-manifests.ts'
import { otherNamespacesOf } from './other-namespaces.ts'

const policyAdmitting = (namespace) => `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {}
  ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ${namespace}}}}]}]
`

const configMapIn = (namespace) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: ${namespace}}}`

test.each([
  ['monitoring', [], []],
  ['kube-system', [], []],
  ['shop', ['billing', 'shop'], ['shop', 'billing']],
  ['kube-system', ['billing', 'kube-system'], ['billing', 'kube-system']],
])('a policy that admits %s, beside objects in %j, suggests %j', (peer, named, expected) => {
  const { manifests } = readManifests([policyAdmitting(peer), ...named.map(configMapIn)].join('\n---\n'), 'app.yaml')
  expect(otherNamespacesOf({ manifests }, { environment: { config: DEFAULT_CONFIG, existing: [] } })).toEqual(expected)
})
