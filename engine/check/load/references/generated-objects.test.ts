import { expect, test } from 'vitest'
import { checkDocuments, deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { manifest } from '../fixtures.ts'
import { generatedObjects, isGeneratedAs, isKnownProducer } from './generated-objects.ts'

const reading = (name: string, key: string) =>
  deployment({ container: `env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]` })

const CERTIFICATE =
  '{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: site}, spec: {secretName: site-tls}}'
const HASHED =
  '{apiVersion: v1, kind: Secret, metadata: {name: db-7t2k9hf5gm, namespace: kube-public}, stringData: {a: b}}'

test.each([
  ['missing-object', 'Set "namespace: default" in the generator.', [HASHED, reading('db', 'a')]],
  ['missing-object', 'creates the Secret "site-tls"', [CERTIFICATE, reading('site', 'tls.key')]],
  ['missing-key', 'Did you mean "tls.crt"?', [CERTIFICATE, reading('site-tls', 'tls.cert')]],
])('a generated Secret that a Pod names wrongly is a %s: %s', (rule, fix, documents) => {
  expect(checkDocuments(documents, { isStatic: true }).findings).toMatchObject([
    { rule, fix: expect.stringContaining(fix) },
  ])
})

const sealed = (template: string) =>
  `{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: db}, spec: {encryptedData: {a: x}, template: ${template}}}`
const DECLARED = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {own: b}}'

test.each([
  [
    'kept by a patch',
    [],
    [sealed('{metadata: {annotations: {sealedsecrets.bitnami.com/patch: "true"}}}'), reading('db', 'b')],
  ],
  ['added to a declared Secret', [], [DECLARED, sealed('{}'), reading('db', 'a')]],
  ['in neither', ['missing-key'], [DECLARED, sealed('{}'), reading('db', 'b')]],
])('a key that is %s has the findings %j', (_, rules, documents) => {
  expect(checkDocuments(documents).findings.map(({ rule }) => rule)).toEqual(rules)
})

const ISSUED = 'metadata: {annotations: {cert-manager.io/issuer: ca}}'

test.each([
  ['Certificate.cert-manager.io', 'spec: {secretName: tls}', ['tls'], true],
  ['Certificate.example.com', 'spec: {secretName: tls}', [], false],
  ['Ingress', `${ISSUED}, spec: {tls: [{secretName: tls}, {}]}`, ['tls'], true],
  ['Ingress', 'spec: {tls: [{secretName: tls}]}', [], false],
  ['Ingress', ISSUED, [], false],
  [
    'Gateway.gateway.networking.k8s.io',
    `${ISSUED}, spec: {listeners: [{tls: {certificateRefs: [{name: tls}]}}]}`,
    ['tls'],
    false,
  ],
])('a %s with %s generates %j', (kind, fields, names, areAllKnown) => {
  expect(generatedObjects([manifest(kind, fields)]).map(({ name }) => name)).toEqual(names)
  expect(isKnownProducer(manifest(kind, fields))).toBe(areAllKnown)
})

test.each([
  [{}, true],
  [{ namespace: undefined }, true],
  [{ namespace: 'ops' }, false],
  [{ kind: 'ConfigMap' }, false],
  [{ name: 'db' }, false],
])('whether a generated object with %o is the Secret shop/tls: %s', (difference, expected) => {
  const wanted = { kind: 'Secret', namespace: 'shop', name: 'tls' }
  expect(isGeneratedAs(wanted)({ ...wanted, ...difference })).toBe(expected)
})
