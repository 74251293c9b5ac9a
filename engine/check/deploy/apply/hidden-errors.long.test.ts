/** One run reports each mistake of an object once. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { chartFiles, documentsOf } from '../../../../tests/helpers/rule-cases.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { allFindings } from '../../report/results/findings.ts'
import { schemaFindings } from '../custom-resources/schemas.ts'

const object = (apiVersion, kind, spec, name = 'web') => ({ apiVersion, kind, metadata: { name }, spec })
const service = (spec) => object('v1', 'Service', spec)
const podSpec = (container = {}, pod = {}) => ({
  containers: [{ name: 'web', image: 'r.example/web:1', ...container }],
  ...pod,
})
const pod = (container, fields?) => object('v1', 'Pod', podSpec(container, fields))
const deployment = (spec = {}, labels: object = { app: 'web' }) =>
  object('apps/v1', 'Deployment', {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: podSpec() },
    ...spec,
  })

const struct = (properties, required: string[] = []) => ({ type: 'object', properties, required })
const SCHEMA = struct({
  spec: struct({ engine: { type: 'string' }, size: { type: 'integer', minimum: 1 } }, ['engine']),
})
const crd = (group, kind, openAPIV3Schema) => {
  const plural = `${kind.toLowerCase()}s`
  const versions = [{ name: 'v1alpha1', served: true, storage: true, schema: { openAPIV3Schema } }]
  const spec = { group, scope: 'Namespaced', names: { kind, plural }, versions }
  return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', spec, `${plural}.${group}`)
}
const database = (spec) => object('example.com/v1alpha1', 'Database', spec)
const DATABASES = crd('example.com', 'Database', SCHEMA)
const ROLLOUTS = crd(
  'argoproj.io',
  'Rollout',
  struct({ spec: struct({ template: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }) }),
)

const BAD_PORT = { ports: [{ containerPort: 99999 }] }
const MOUNT = { volumeMounts: [{ name: 'data', mountPath: '/data' }] }
const VOLUMES = [{ name: 'data', emptyDir: {} }]

/** The last key of the field that each error names. */
const keysOf = (findings): readonly string[] =>
  findings
    .filter(({ severity }) => severity === 'error')
    .map(({ message }) => /\b(?:spec|metadata)\S*?(\w+)\]?(?:[": ]|$)/.exec(message)?.[1] ?? message)
    .sort()

test.each([
  ['a valid object', [pod(MOUNT, { volumes: VOLUMES })], []],
  [
    'an unknown field and a wrong value',
    [service({ sessionAfinity: 'None', ports: [{ port: 99999, targetPort: 80 }] })],
    ['port', 'sessionAfinity'],
  ],
  ['a misspelt required field', [pod({ image: undefined, imge: 'r.example/web:1' })], ['imge']],
  ['a misspelt field beside an absent one', [pod({ image: undefined, comand: ['a'] })], ['comand', 'image']],
  [
    'a required field under another name',
    [pod({ image: undefined, from: 'r.example/web:1', ...BAD_PORT })],
    ['containerPort', 'from'],
  ],
  ['a field that is not indented enough', [pod({ image: undefined }, { image: 'r.example/web:1' })], ['image']],
  ['a field that is indented too far', [pod({ ...MOUNT, volumes: VOLUMES })], ['volumes']],
  ['a volume under another name', [pod(MOUNT, { disks: VOLUMES })], ['disks']],
  ['a volume that no unknown field holds', [pod(MOUNT, { disks: [] })], ['disks', 'name']],
  ['a selector without matchLabels', [deployment({ selector: { app: 'web' }, replicas: -1 })], ['app', 'replicas']],
  ['the same with dots in its key', [deployment({ selector: { 'app.kubernetes.io/name': 'web' } })], ['name']],
  ['a selector of the wrong type', [deployment({ selector: 'web' })], ['selector']],
  [
    'a selector under another name',
    [deployment({ selector: undefined, pods: { matchLabels: { app: 'web' } } })],
    ['pods'],
  ],
  ['a type under another name', [service({ kind: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] })], ['kind']],
  ['a required value of the wrong type', [service({ ports: [{ port: '80' }] })], ['port']],
  ['an item of the wrong type', [service({ ports: [80] })], ['0']],
  ['a mistake in each stage', [pod({ tty: 'on', comand: ['a'], ...BAD_PORT })], ['comand', 'containerPort', 'tty']],
  ['two rejected objects', [pod({ comand: ['a'] }), deployment({ replicas: -1 })], ['comand', 'replicas']],
  ['a custom resource', [DATABASES, database({ engin: 'a', size: 0 })], ['engin', 'size']],
  [
    'a custom workload',
    [ROLLOUTS, object('argoproj.io/v1alpha1', 'Rollout', { size: 1, template: { spec: podSpec(BAD_PORT) } })],
    ['containerPort', 'size'],
  ],
])('%s', async (_, objects, keys) => {
  const report = await checkFiles({ 'app.yaml': documentsOf(...objects) }, 'app.yaml', '--static')
  expect(keysOf(allFindings(report))).toEqual(keys)
})

test.each([
  [false, ['engin', 'size']],
  [true, ['engine', 'size']],
])('a schema from a catalog, if unknown fields are dropped: %s', (ignoresUnknownFields, keys) => {
  const [manifest] = readManifests(documentsOf(database({ engin: 'a', size: 0 })), 'app.yaml').manifests
  const known = { origin: 'a catalog', schema: () => SCHEMA }
  expect(keysOf(schemaFindings(manifest, known, { mayBeOutdated: false, ignoresUnknownFields }))).toEqual(keys)
})

test.each([
  ['a wrong value', deployment({ pased: true, replicas: -1 }), ['pased', 'replicas']],
  ['a changed immutable field', deployment({ pased: true }, { app: 'shop' }), ['pased', 'selector']],
  [
    'an immutable field that it only misspells',
    deployment({ selector: { matchLabel: { app: 'web' } } }),
    ['matchLabel'],
  ],
])('an upgrade with an unknown field and %s', async (_, after, keys) => {
  for (const filesOf of [(text) => ({ 'web/app.yaml': text }), chartFiles]) {
    const revision = (folder, one) =>
      Object.entries(filesOf(documentsOf(one))).map(([path, text]) => [`${folder}/${path}`, text])
    const files = Object.fromEntries([...revision('old', deployment()), ...revision('new', after)])
    expect(keysOf(allFindings(await checkFiles(files, 'new/web', '--base=old/web/', '--static')))).toEqual(keys)
  }
})
