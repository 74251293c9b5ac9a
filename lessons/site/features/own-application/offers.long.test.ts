/** Which Services a learner is offered, what the Check says about the chosen one, and what keeps a Check from being played. */
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { packChart } from '#engine/helm/archive.ts'
import { textOfUtf8 } from '#engine/std/base64.ts'
import { bytesIn } from '#engine/std/ustar.ts'
import { offerFor, readOwnPromise, sourceFor } from './service.ts'

const workload = (name, container, { kind = 'Deployment', spec = {}, namespace } = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name, namespace },
  spec: {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'main', ...container }] } },
    ...spec,
  },
})

const service = (name, ports, { selector = { app: name }, namespace } = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace },
  spec: { selector, ports },
})

const textOf = (...objects) => objects.map((one) => JSON.stringify(one)).join('\n---\n')
const NGINX = { image: 'nginx:1.27' }
const WEB = textOf(workload('web', NGINX), service('web', [{ port: 80 }]))

const sourceOf = (files, position = 0) => sourceFor(files, offerFor(files).services[position], 'en')

function specOf(...objects) {
  const { files, path } = sourceOf({ 'app.yaml': textOf(...objects) })
  return parse(files[path]).spec
}

test('only a Service with a port and a workload is offered', () => {
  const others = [
    service('typo', [{ port: 80 }], { selector: { app: 'wbe' } }),
    service('dns', [{ port: 53, protocol: 'UDP' }], { selector: { app: 'web' } }),
    service('peers', undefined, { selector: { app: 'web' } }),
  ]
  expect(offerFor({ 'k8s/app.yaml': `${WEB}\n---\n${textOf(...others)}` })).toMatchObject({
    services: [{ name: 'web', workloads: ['Deployment default/web'], path: 'k8s' }],
    problems: [],
  })
})

test('an error in a file is named with its place', () => {
  expect(offerFor({ 'app.yaml': 'apiVersion: v1\nkind: Service\nmetadata: a: b\n' }, 'en')).toMatchObject({
    services: [],
    problems: [{ file: 'app.yaml', line: 3 }],
  })
})

test('each overlay is offered, and only the files that the chosen one reads are kept', () => {
  const overlay = (prefix) => `resources: [../base]\nnamePrefix: ${prefix}-\n`
  const files = {
    'base/kustomization.yaml': 'resources: [web.yaml]\n',
    'base/web.yaml': WEB,
    'dev/kustomization.yaml': overlay('dev'),
    'prod/kustomization.yaml': overlay('prod'),
    'src/main.go': 'package main\n',
  }
  expect(offerFor(files).services.map(({ name }) => name)).toEqual(['dev-web', 'prod-web'])
  const source = sourceOf(files, 1)
  expect(Object.keys(source.files).sort()).toEqual([
    '.github/workflows/kubefold.yml',
    'base/kustomization.yaml',
    'base/web.yaml',
    'checks/prod-web.yaml',
    'prod/kustomization.yaml',
  ])
  expect(readOwnPromise(source, 'en')).toMatchObject({
    title: 'prod-web always answers',
    budget: { max: 1, period: 5000 },
  })
})

test('a chart and the Config can be played', () => {
  const source = sourceOf({
    'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nimages: [{match: example.com/web, startup: 1s}]\n',
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/tls.key': 'not for the browser',
    'chart/values.yaml': 'image: example.com/web:1\n',
    'chart/templates/web.yaml': WEB.replace('nginx:1.27', '{{ .Values.image }}'),
  })
  expect(Object.keys(source.files)).not.toContain('chart/tls.key')
  // The Config has described the image.
  expect(source.files[source.path]).not.toContain('images')
  expect(readOwnPromise(source, 'en')).toMatchObject({ title: 'web always answers' })
})

test('a file that a template reads is kept', () => {
  const { files } = sourceOf({
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/image.txt': 'nginx:1.27',
    'chart/templates/web.yaml': WEB.replace('nginx:1.27', '{{ .Files.Get "image.txt" }}'),
  })
  expect(files['chart/image.txt']).toBe('nginx:1.27')
})

test('a chart keeps its packaged dependency', () => {
  const metadata = { apiVersion: 'v2', name: 'web', version: '1.0.0' }
  const source = sourceOf({
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: web, version: 1.0.0}]\n',
    'chart/charts/web-1.0.0.tgz': textOfUtf8(bytesIn(packChart({ raw: { 'templates/web.yaml': WEB }, metadata }))),
  })
  expect(readOwnPromise(source, 'en')).toMatchObject({ title: 'web always answers' })
})

test("the learner's own Check and workflow are not replaced", () => {
  const { files } = sourceOf({
    'deploy/app.yaml': WEB,
    'checks/web.yaml': '# mine\n',
    '.github/workflows/kubefold.yml': '# mine\n',
  })
  expect(Object.keys(files)).toEqual(['checks/web-2.yaml', 'deploy/app.yaml', '.github/workflows/kubefold-2.yml'])
})

test('a port that does not work is not passed over for one that does', () => {
  const ports = [
    { name: 'http', port: 80, targetPort: 8080 },
    { name: 'internal', port: 8000, targetPort: 80 },
  ]
  expect(specOf(workload('web', NGINX), service('web', ports)).expect[0].always).toBe("answers('http://web/')")
})

test('a Service behind a NetworkPolicy only promises a ready Pod', () => {
  const spec = { podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] }
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'own-namespace' },
    spec,
  }
  const { expect: expectations } = specOf(workload('web', NGINX), service('web', [{ port: 80 }]), policy)
  expect(expectations.map(({ name }) => name)).toEqual(['At least one Pod is ready', 'The release finishes'])
})

test('the Check asks the port for HTTP, in the namespace of the Service', () => {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }
  const ports = [
    { name: 'admin', port: 9000 },
    { name: 'http', port: 8000, targetPort: 80 },
  ]
  const spec = specOf(
    namespace,
    workload('web', NGINX, { namespace: 'shop' }),
    service('web', ports, { namespace: 'shop' }),
  )
  expect(spec.expect[0].always).toBe("answers('http://web.shop:8000/')")
  expect(spec.steps[0].run).toBe('kubectl rollout restart deployment/web -n shop')
  expect(spec.images).toBeUndefined()
})

test('a repair begins in the file of the chosen workload', () => {
  const files = { 'db.yaml': textOf(workload('db', { image: 'redis:7' })), 'web.yaml': WEB }
  expect(readOwnPromise(sourceOf(files), 'en').workloadFile).toBe('web.yaml')
})

test('an unknown image gets a time to start', () => {
  const container = { image: 'registry.example:5000/web:1.0', ports: [{ containerPort: 80 }] }
  expect(specOf(workload('web', container), service('web', [{ port: 80 }])).images).toEqual([
    { match: 'registry.example:5000/web', startup: '5s' },
  ])
})

test('a single database only has to recover', () => {
  const spec = specOf(workload('cache', { image: 'redis:7' }), service('cache', [{ port: 6379 }]))
  expect(spec.expect).toMatchObject([{ stable: "answers('cache:6379')" }, { stable: 'rolledOut()' }])
})

test('a DaemonSet is not drained, and one that is updated by hand gets no release', () => {
  const daemon = workload('web', NGINX, { kind: 'DaemonSet', spec: { updateStrategy: { type: 'OnDelete' } } })
  const spec = specOf(daemon, service('web', [{ port: 80 }]))
  expect([spec.faults.kinds, spec.steps]).toEqual([['PodDeletion'], undefined])
})

test('the Chinese page gets a problem in Chinese', () => {
  const source = sourceOf({ 'app.yaml': WEB.replace('nginx:1.27', 'nginx:9.99') })
  expect(readOwnPromise(source, 'zh-cn').message).toMatch(/无法拉取.*请改正标签/)
})

test.each([
  [
    'a random search',
    'checks/web.yaml',
    (text) => text.replace(/ *durations:.*\n *search:.*\n/, ''),
    /search: exhaustive/,
  ],
  ['a misspelt field', 'checks/web.yaml', (text) => text.replace('steps:', 'stpes:'), /stpes/],
  ['a missing tag', 'deploy/app.yaml', (text) => text.replace('nginx:1.27', 'nginx:9.99'), /nginx:9\.99/],
])('%s is a problem in its file', (_name, file, edit, message) => {
  const { files, path } = sourceOf({ 'deploy/app.yaml': WEB })
  expect(readOwnPromise({ path, files: { ...files, [file]: edit(files[file]) } }, 'en')).toMatchObject({
    file,
    message: expect.stringMatching(message),
  })
})
