import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { manifest, tree, yaml } from '../fixtures.ts'
import { loadConfiguredSchemas } from './configured.ts'

const SCHEMA = '{"type": "object"}'
const files = {
  ...tree({
    'good/database-example-v1.json': SCHEMA,
    'good/database.json': SCHEMA,
    'good/deployment.json': SCHEMA,
    'good/data_base.json': SCHEMA,
    'bad/database.json': '<html>',
    'crds.yaml': yaml('CustomResourceDefinition a') + yaml('ConfigMap'),
  }),
  locate: ({ url }) => {
    const { host, pathname } = new URL(url)
    if (host !== 'fetched.test') return { state: 'not-fetched' }
    return files.stat(`.${pathname}`)
      ? { state: 'present', path: `.${pathname}` }
      : { state: 'not-found', message: '404' }
  },
}
const configured = (crds) =>
  loadConfiguredSchemas(files, { ...DEFAULT_CONFIG, crds }, [
    manifest('Database'),
    manifest('Deployment'),
    manifest('Data_base'),
  ])

test.each([
  [['good'], ['the schema good/database.json']],
  [['none'], []],
  [['bad', 'none'], ['not-a-schema']],
  [['none', 'bad', 'good'], ['the schema good/database.json']],
  [['https://fetched.test/good'], ['the schema https://fetched.test/good/database.json']],
  [['https://fetched.test/none'], []],
  [['https://other.test'], ['not-fetched']],
])('for a custom resource, the catalogs %j give %j', (folders, expected) => {
  const { catalog } = configured(folders.map((folder) => `${folder}/{{.ResourceKind}}.json`))
  expect([...catalog.values()].map(({ origin, cause }) => origin ?? cause.type)).toEqual(expected)
})

test('KindSuffix is that of kubeconform', () =>
  expect([...configured(['good/{{ .ResourceKind }}{{ .KindSuffix }}.json']).catalog.keys()]).toEqual([
    'example.com/v1/Database',
  ]))

test.each(['crds.yaml', 'https://fetched.test/crds.yaml'])('only the CRDs of %s are read', (location) =>
  expect(configured([location]).definitions.map(titleOf)).toEqual(['CustomResourceDefinition a']),
)

test('a URL that was not fetched is reported at the Config', () =>
  expect(configured(['https://other.test/crds.yaml']).findings).toMatchObject([
    { place: { file: 'kubefold.yaml' }, cause: { type: 'not-fetched' } },
  ]))
