import { expect, test } from 'vitest'
import { readManifests } from '../../load/files/read-manifests.ts'
import { newCrdCache } from './definitions.ts'

const crd = (kind, version) =>
  readManifests(
    `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a}, spec: {names: {kind: ${kind}}, versions: [{name: ${version}}]}}`,
    'crd.yaml',
  ).manifests[0]

test('the schemas of each distinct CRD are validated once', () => {
  const own = crd('A', 'v1')
  const { withoutValidatedSchemas } = newCrdCache([own])
  const schemas = [own, crd('A', 'v1'), crd('A', 'v2'), crd('B', 'v1'), crd('B', 'v1')].map(
    (one) => withoutValidatedSchemas(one).object.spec.versions[0].schema,
  )
  const emptied = { openAPIV3Schema: { type: 'object' } }
  expect(schemas).toEqual([emptied, emptied, undefined, undefined, emptied])
})
