import { expect, test } from 'vitest'
import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import { type JsonObject, jsonTextAt } from '../../std/json-value.ts'
import { parseYaml } from '../../std/yaml.ts'
import { entryOf } from './entries.ts'
import { applyMutation } from './mutation.ts'
import { listMutations, sampleMutations } from './mutations.ts'
import { wrongValuesFor } from './wrong-values.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const SHOP = `
- {apiVersion: v1, kind: Secret, metadata: {name: login}, data: {url: ${base64OfText('postgres://db:hunter2@db:5432/db')}}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {DB_USER: db}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}
- {${RBAC}, kind: Role, metadata: {name: reader}, rules: [{resources: [pods], verbs: [get]}]}
- {${RBAC}, kind: RoleBinding, metadata: {name: reader}, roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: robot, namespace: default}]}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432, targetPort: sql}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {containers: [{ports: [{name: sql, containerPort: 5432}]}]}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {kind: Deployment, name: web}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 1
    template:
      spec:
        serviceAccountName: robot
        volumes: [{name: files, persistentVolumeClaim: {claimName: uploads}}]
        containers:
          - args: []
            env: [{name: URL, valueFrom: {secretKeyRef: {name: login, key: url}}}]
            envFrom: [{configMapRef: {name: settings}}]
            volumeMounts: [{name: files}]
            resources: {limits: {memory: 64Mi}}
`

const objectsOf = (text: string) => (parseYaml(text) as { value: JsonObject[] }).value
const shop = objectsOf(SHOP)
const mutations = listMutations(shop, 1)
const listed = (text: string) =>
  listMutations(objectsOf(text), 1)
    .map(({ type, description }) => `${type} ${description}`)
    .join('\n')

test('every type applies, and changes only a copy', () => {
  expect(new Set(mutations.map(({ type }) => type)).size).toBe(36)
  for (const mutation of mutations) expect(applyMutation(shop, mutation), mutation.description).not.toEqual(shop)
  expect(shop).toEqual(objectsOf(SHOP))
})

test.each([
  ['deleted-configmap', 'an optional reference', 'Ref: {name: settings', 'Ref: {optional: true, name: settings'],
  ['deleted-claim', 'a volume that is not mounted', '[{name: files}]', '[]'],
  ['deleted-secret', 'a workload without Pods', 'replicas: 1', 'replicas: 0'],
  ['deleted-key', 'a key that is missing already', 'key: url', 'key: other'],
  ['deleted-service Service', 'an address that no container gets', 'key: url', 'key: other'],
  ['deleted-serviceaccount', 'the default account', 'robot', 'default'],
  ['deleted-role', 'an account without a token', '{name: robot}', '{name: robot}, automountServiceAccountToken: false'],
  ['changed-port Service', 'a headless Service', '{selector:', '{clusterIP: None, selector:'],
  ['consistent-rename ConfigMap', 'a name in an argument', 'args: []', 'args: [--from=settings]'],
  ['consistent-rename Secret', 'a kind that is read from the API', '[pods]', '[secrets]'],
  ['other-namespace', 'a namespace in an address', 'args: []', 'args: [db.default.svc]'],
  ['other-namespace', 'a Pod that reads an object outside the files', 'Ref: {name: settings', 'Ref: {name: coredns'],
])('%s does not apply to %s', (mutation, _, from, to) => {
  expect(listed(SHOP)).toContain(mutation)
  expect(listed(SHOP.replaceAll(from, to))).not.toContain(mutation)
})

const withRoute = (backend: string) =>
  `${SHOP}- {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: a}, spec: {rules: [{backendRefs: [{name: db, ${backend}}]}]}}`
const withProbe = (port: string) => SHOP.replace('args: []', `livenessProbe: {tcpSocket: {port: ${port}}}`)
const ELSEWHERE = SHOP.replaceAll('metadata: {', 'metadata: {namespace: shop, ')

test.each([
  ['mistyped-service HTTPRoute', withRoute(''), withRoute('weight: 0')],
  ['changed-port HTTPRoute', withRoute('port: 5432'), withRoute('port: 5432, kind: Bucket')],
  ['livenessProbe', withProbe('80'), withProbe('http')],
  ['db.default.svc', ELSEWHERE, `${ELSEWHERE}- {apiVersion: v1, kind: Service, metadata: {name: db}}`],
])('a mutation with "%s" is listed only where it breaks something', (mutation, breaking, unaffected) => {
  expect(listed(breaking)).toContain(mutation)
  expect(listed(unaffected)).not.toContain(mutation)
})

test('an address in a Secret changes only in its host and port, and its password is not quoted', () => {
  const changed = mutations.filter(({ type }) => type === 'changed-address')
  expect(changed).toHaveLength(3)
  for (const mutation of changed) {
    const url = textOfBase64(jsonTextAt(applyMutation(shop, mutation), 0, 'data', 'url'))
    expect(url).toMatch(/^postgres:\/\/db:hunter2@(?!db:5432)[\w.]+:\d+\/db$/)
    expect(mutation.description).not.toContain('hunter2')
  }
})

test('every link still resolves in a harmless mutant', () => {
  const deletions = (objects: readonly JsonObject[]) =>
    listMutations(objects, 1).filter(({ type }) => type.startsWith('deleted')).length
  const expected = deletions(shop)
  for (const mutation of mutations.filter(({ isBreaking }) => !isBreaking))
    expect(deletions(applyMutation(shop, mutation)), mutation.description).toBe(expected)
})

test('typos vary, and avoid the names that the application has', () => {
  const entries = [entryOf({ metadata: { name: 'dbb' } }, 0)]
  const typos = new Set(Array.from({ length: 100 }, (_, seed) => wrongValuesFor(entries, seed).typo('db')))
  expect([...typos].sort()).toEqual(['b', 'bd', 'd', 'ddb', 'dn', 'fb'])
})

test('a sample follows from its seed, and has each type before it repeats one', () => {
  const candidates = mutations.map((mutation) => ({ application: 'shop', mutation }))
  const sample = sampleMutations(candidates, 1, 36)
  expect(new Set(sample.map(({ mutation }) => mutation.type)).size).toBe(36)
  expect(sampleMutations(candidates, 1, 5)).toEqual(sample.slice(0, 5))
  expect(sampleMutations(candidates, 2, 36)).not.toEqual(sample)
})
