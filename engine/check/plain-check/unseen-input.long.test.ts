/** What a check says where the answer lies outside an application: in the pipeline, at run time, or in another part of the input. */

import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../tests/helpers/check-files.ts'
import { deployment, service } from '../../../tests/helpers/check-fixtures.ts'
import { isUnconfirmed } from '../model/findings/grade.ts'
import { allAssumptions, allFindings } from '../report/results/findings.ts'

const object = (apiVersion: string, kind: string, metadata: string, body = '') =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {${metadata}}\n${body}\n`

const textOf = async (files: Record<string, string>, rule: string) =>
  findingsText(await checkFiles(files, '.', '--static'), rule)

const chart = (template: string, more = '') => ({
  'web/Chart.yaml': `apiVersion: v2\nname: web\nversion: 1.0.0\n${more}`,
  'web/templates/all.yaml': template,
})

const ingress = (annotation: string) =>
  object(
    'networking.k8s.io/v1',
    'Ingress',
    `name: web, annotations: {nginx.ingress.kubernetes.io/${annotation}}`,
    'spec: {ingressClassName: nginx, defaultBackend: {service: {name: web, port: {number: 80}}}}',
  )

test('no lint judges a value that only the pipeline knows', async () => {
  const installed = (value: string) => ({
    ...chart(ingress('whitelist-source-range: "{{ .Values.ips }},10.0.0.1"')),
    'deploy.sh': `helm upgrade --install web ./web --set ips=${value}\n`,
  })
  expect(await textOf(installed('$VPN_IPS'), 'invalid-ingress-annotation')).toBe('')
  const findings = allFindings(await checkFiles(installed('office'), '.', '--static'))
  expect(findings.filter(isUnconfirmed).map(({ rule }) => rule)).toContain('invalid-ingress-annotation')
})

test('a wrong key is reported although its value is a placeholder', async () => {
  expect(await textOf({ 'a.yaml': ingress('whitelist-source-rang: __IPS__') }, 'ignored-ingress-annotation')).toContain(
    'Did you mean',
  )
})

const role = (...rules: string[]) =>
  object(
    'rbac.authorization.k8s.io/v1',
    'Role',
    'name: init',
    `rules: [${rules.map((rule) => `{apiGroups: [""], resources: [secrets], ${rule}}`)}]`,
  )

const usingSecret = (name: string) => `---\n${deployment({ container: `envFrom: [{secretRef: {name: ${name}}}]` })}`
const secret = (name: string) => object('v1', 'Secret', `name: ${name}`, 'stringData: {a: b}')

test('a Role that names a missing Secret and may create it shows that it is made at run time', async () => {
  const checked = (...rules: string[]) =>
    checkFiles({ 'a.yaml': usingSecret('web-token') + secret('web-tokens') + role(...rules) }, '.', '--static')
  const named = 'resourceNames: [web-token], verbs: [get]'
  const created = await checked(named, 'verbs: [create]')
  expect(findingsText(created, 'missing-object')).toBe('')
  expect(
    allAssumptions(created)
      .map(({ message }) => message)
      .join(),
  ).toContain('Role default/init may create them')
  expect(findingsText(await checked(named), 'missing-object')).toContain('Did you mean "web-tokens"?')
  expect(findingsText(await checked('verbs: [create]'), 'missing-object')).toMatch(
    /error: .*Did you mean "web-tokens"/s,
  )
})

/** A Flux entry point that deploys the folder `apps/NAME`. */
const entryPoint = (name: string, manifests: string) => ({
  [`clusters/${name}/apps.yaml`]: object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    `name: ${name}, namespace: flux-system`,
    `spec: {interval: 1m, prune: true, path: ./apps/${name}, targetNamespace: default, sourceRef: {kind: GitRepository, name: flux-system}}`,
  ),
  [`apps/${name}/all.yaml`]: manifests,
})

test.each([
  ['web-cache', false],
  ['web', true],
])('for the claim web-data, %s is a near miss: %s', async (name, isSuggested) => {
  const user = (claim: string, workload: string) =>
    `---\n${deployment({ name: workload, pod: `volumes: [{name: data, persistentVolumeClaim: {claimName: ${claim}}}]` })}`
  const claim = object(
    'v1',
    'PersistentVolumeClaim',
    `name: ${name}`,
    'spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}',
  )
  const text = await textOf(entryPoint('main', user('web-data', 'a') + user(name, 'b') + claim), 'missing-object')
  expect(text).toMatch(/warning: .*PersistentVolumeClaim default\/web-data is not in the input/)
  expect(text.includes('Did you mean')).toBe(isSuggested)
})

test.each([
  ['db.archive:27017', false],
  ['db.archive:5432', true],
  ['db.shpo:27017', true],
])('with a Service shop/db on port 5432, %s is reported: %s', async (address, isReported) => {
  const client = deployment({ container: `env: [{name: DB_URL, value: "tcp://${address}"}]` }).replace(
    '{name: web}',
    '{name: web, namespace: shop}',
  )
  const db = object('v1', 'Service', 'name: db, namespace: shop', 'spec: {ports: [{port: 5432}]}')
  expect((await textOf({ 'a.yaml': client + db }, 'unknown-service-address')) !== '').toBe(isReported)
})

test('a Service may come from an environment that completes this one, but not from one that repeats it', async () => {
  const route = object(
    'gateway.networking.k8s.io/v1',
    'HTTPRoute',
    'name: api',
    'spec: {rules: [{backendRefs: [{name: api, port: 80}]}]}',
  )
  const gateway = `---\n${deployment({ name: 'gateway' })}${route}`
  const api = object('v1', 'Service', 'name: api', 'spec: {ports: [{port: 80}]}')
  const textWith = (other: string) =>
    textOf({ ...entryPoint('edge', gateway), ...entryPoint('api', other) }, 'missing-route-backend')
  expect(await textWith(api)).toBe('')
  expect(await textWith(gateway + api)).toContain('Service default/api is not in the manifests')
})

test('an init container that waits for a chart that was not fetched needs no more time', async () => {
  const wait =
    'initContainers: [{name: wait, image: "alpine:3.20", command: [sh, -c, "until nc -z web-db 5432 && nc -z web 80; do sleep 2; done"]}]'
  const dependency = 'dependencies: [{name: db, version: 1.0.0, repository: "https://example.com/charts"}]'
  const text = findingsText(
    await checkFiles(
      chart([deployment({ name: 'worker', pod: wait }), deployment(), service()].join('---\n'), dependency),
      '.',
      '--timeout=20s',
    ),
    'not-ready',
  )
  expect(text).toContain('of a source that was not fetched')
  expect(text).not.toContain('--timeout')
})

test('a value of the wrong type is not also an unknown value', async () => {
  const autoscaler = (mode: string) =>
    object(
      'autoscaling.k8s.io/v1',
      'VerticalPodAutoscaler',
      'name: web',
      `spec: {targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, updatePolicy: {updateMode: ${mode}}}`,
    )
  const rulesOf = async (mode: string) =>
    allFindings(await checkFiles({ 'a.yaml': deployment() + autoscaler(mode) }, '.', '--static')).map(
      ({ rule }) => rule,
    )
  expect(await rulesOf('false')).toEqual(['invalid-manifest'])
  expect(await rulesOf('Later')).toEqual(['unknown-value'])
})
