import { expect, test } from 'vitest'
import { stubDescriptions } from '../../tests/helpers/descriptions.ts'
import { aggregatedDiscovery, apiGroup, apiGroupList, apiResourceList, storageVersionHash } from './discovery.ts'
import { openapiDocument, openapiIndex } from './openapi.ts'
import { openapiV2Document } from './openapi-v2.ts'
import { allServed, servedKind } from './schema-table.ts'
import '../parts/index.ts'

type Tree = { readonly [name: string]: Tree }
const tree = (value: unknown): Tree => value as Tree

test('legacy and aggregated discovery list the same resources', () => {
  const items = ['/api', '/apis'].flatMap((root) => aggregatedDiscovery(root as '/api').items as Tree[])
  const aggregated = items.flatMap(({ metadata, versions }) =>
    (versions as unknown as { version: string; resources: { resource: string }[] }[]).flatMap(
      ({ version, resources }) =>
        resources.map(({ resource }) => `${tree(metadata).name ?? ''}/${version}/${resource}`),
    ),
  )
  const listed = [...new Set(allServed().map(({ group, version }) => `${group}/${version}`))].flatMap((name) => {
    const [group, version] = name.split('/') as [string, string]
    const resources = apiResourceList(group, version)!.resources as { name: string }[]
    return resources.filter((resource) => !resource.name.includes('/')).map((resource) => `${name}/${resource.name}`)
  })
  expect(aggregated).toEqual(listed)
  expect(listed.length).toBe(allServed().length)
})

test('a group names its versions, the preferred one first', () => {
  expect(apiGroup('autoscaling')).toMatchObject({
    preferredVersion: { version: 'v2' },
    versions: [{}, { version: 'v1' }],
  })
  expect(apiGroup('nope')).toBeUndefined()
  expect(apiResourceList('apps', 'v2')).toBeUndefined()
  expect((apiGroupList().groups as unknown[]).length).toBe(21)
})

test('the hash of a stored version is upstream’s', () => {
  expect(storageVersionHash(servedKind('configmaps')!)).toBe('qFsyl6wFWjQ=')
  expect(storageVersionHash(servedKind('horizontalpodautoscalers.autoscaling', 'v1')!)).toBe('qwQve8ut294=')
})

test('every reference in an OpenAPI document resolves', () => {
  let seen = 0
  for (const { group, version } of allServed()) {
    const document = openapiDocument(group, version)
    const schemas = tree(tree(document).components).schemas!
    const names = JSON.stringify(document).match(/(?<=#\/components\/schemas\/)[^"]+/g) ?? []
    const missing = names.filter((name) => !Object.hasOwn(schemas, name))
    expect(missing, `${group}/${version}`).toEqual([])
    seen += names.length
  }
  expect(seen).toBeGreaterThan(10_000)
})

test('the OpenAPI v2 document is self-contained and has no v3-only keywords', () => {
  const document = tree(openapiV2Document())
  const text = JSON.stringify(document)
  const references = [...text.matchAll(/"#\/definitions\/([^"]+)"/g)]
  expect(references.length).toBeGreaterThan(900)
  for (const [, name] of references) expect(Object.hasOwn(document.definitions!, name!), name).toBe(true)
  expect(text).not.toMatch(/#\/components|"allOf":\[|"nullable":true/)
  const { spec } = document.definitions!['io.k8s.api.apps.v1.Deployment']!.properties!
  expect(spec!.$ref).toBe('#/definitions/io.k8s.api.apps.v1.DeploymentSpec')
  const path = document.paths!['/apis/apps/v1/namespaces/{namespace}/deployments/{name}']!
  expect(path.parameters).toContainEqual({
    name: 'name',
    in: 'path',
    required: true,
    type: 'string',
    uniqueItems: true,
  })
})

test('the OpenAPI v3 document has the fieldValidation parameter and field descriptions', () => {
  stubDescriptions({ 'apps.v1.DeploymentSpec': { replicas: 'How many.' } })
  const document = tree(openapiDocument('apps', 'v1'))
  const patch = document.paths!['/apis/apps/v1/namespaces/{namespace}/deployments/{name}']!.patch!
  expect(patch['x-kubernetes-group-version-kind']).toEqual({ group: 'apps', version: 'v1', kind: 'Deployment' })
  expect(patch.parameters).toContainEqual(expect.objectContaining({ name: 'fieldValidation' }))
  const spec = document.components!.schemas!['io.k8s.api.apps.v1.DeploymentSpec']!.properties!
  expect(spec.replicas).toEqual({ description: 'How many.', type: 'integer', format: 'int32' })
  expect(Object.keys(openapiIndex().paths as object)).toContain('apis/apps/v1')
  expect(openapiDocument('apps', 'v2')).toBeUndefined()
})
