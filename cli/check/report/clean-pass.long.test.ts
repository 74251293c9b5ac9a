import { describe, expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { reportJsonText } from './files.ts'
import { markdown } from './markdown.ts'
import { reportText } from './text.ts'

const deployment = (name: string, container = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: registry.example.com/${name}${container}}]
`

const textOf = (report, verbose = false) => reportText(report, { color: false, verbose, readSource: () => undefined })

const OTHER_FILES = {
  'tsconfig.json': '{"compilerOptions": {}}',
  'app.json': '{"name": "shop"}',
  'compose.yaml': 'services: {web: {image: nginx}}',
  'openapi.yaml': 'openapi: 3.0.0\ncomponents: {schemas: {A: {properties: {kind: {}, metadata: {}}}}}',
  'kind.yaml': 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster',
  'empty.yaml': '',
  'grafana/orders.json':
    '{"apiVersion": "dashboard.grafana.app/v2", "kind": "Dashboard", "metadata": {"name": "orders"}, "spec": {}}',
  'slo/orders.yaml': 'apiVersion: openslo/v1\nkind: SLO\nmetadata: {name: orders}\nspec: {}',
  'perses/orders.yaml': 'kind: Dashboard\nmetadata: {name: orders, project: shop}\nspec: {}',
}

describe('a clean pass', () => {
  test('has one line for each topic, and --verbose has the details', async () => {
    const report = await checkFiles(
      {
        'k8s/web.yaml': deployment('web', ', envFrom: [{secretRef: {name: db}}]'),
        'k8s/widget.yaml': 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}',
      },
      '.',
    )
    expect(textOf(report)).toMatchInlineSnapshot(`
      "Checked 2 objects (1 not validated) from 2 files, and simulated 1 workload on 3 nodes: ready after 2s (seed 1).
      Advice: k8s/web.yaml:9:40: Deployment default/web: container "main" uses the mutable tag "latest", because image "registry.example.com/web" has no tag. Pin a version or a digest. [latest-tag]
      Assumed: your images work like their stand-ins (registry.example.com/web); the cluster has what the files lack (Secret default/db); your operators work (Widget (example.com/v1)).
      Missing objects pass until you list what the cluster has (\`kubefold init\`), or add --self-contained.
      Not checked: whether Widget a works (there is no schema for the kind). Next step: add its CRD to cluster.crds in kubefold.yaml
      Passed: 1 piece of advice. Add --verbose for the details."
    `)
    expect(textOf(report, true)).toMatch(/^ +- Secret default\/db$/m)
  })

  test('has a few short lines for a repository with many topics', async () => {
    const applications = Array.from({ length: 12 }, (_item, index) => [
      [`apps/app-${index}/kustomization.yaml`, 'resources: [web.yaml, widget.yaml]'],
      [
        `apps/app-${index}/web.yaml`,
        deployment(`web-${index}`, `, securityContext: {privileged: true}, envFrom: [{secretRef: {name: s${index}}}]`),
      ],
      [`apps/app-${index}/widget.yaml`, `apiVersion: example.com/v1\nkind: Widget${index}\nmetadata: {name: a}`],
      [`apps/app-${index}/unused.yaml.j2`, deployment('{{ name }}')],
    ])
    const config = `apiVersion: kubefold/v1\nkind: Config\nignore: [{rule: privileged-container, reason: needed}]`
    const files = { ...Object.fromEntries(applications.flat()), ...OTHER_FILES, 'kubefold.yaml': config }
    const lines = textOf(await checkFiles(files, '.', '--kubernetes-version', '1.34')).split('\n')
    expect(lines.length).toBe(9)
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(200)
    for (const limit of [
      /^Assumed: .*stand-in/m,
      /^Not checked: whether Widget0 a.* and \d+ more work \(/m,
      /12 files/,
      /Accepted 12 findings/,
      /v?1\.34/,
    ])
      expect(lines.join('\n')).toMatch(limit)
  })

  test('a warning that predicts a failure is still explained', async () => {
    const files = { 'web.yaml': deployment('web', ':1, livenessProbe: {tcpSocket: {port: web}}') }
    expect(textOf(await checkFiles(files, '.', '--static'))).toMatch(/\[unknown-probe-port\][\s\S]*Fix: /)
  })
})

test('files that no cluster could accept are no applications, and only full reports list them', async () => {
  const report = await checkFiles({ 'k8s/web.yaml': deployment('web', ':1'), ...OTHER_FILES }, '.', '--static')
  expect(report.applications.map(({ objects }) => objects.length)).toEqual([1])
  for (const short of [textOf(report), markdown(report, 0)]) expect(short).not.toMatch(/Skipped|Left out/)
  for (const file of Object.keys(OTHER_FILES)) expect(textOf(report, true)).toContain(`  ${file}: `)
  const { skipped } = JSON.parse(reportJsonText(report, 0))
  expect(skipped).toContainEqual({ file: 'tsconfig.json', reason: 'not a Kubernetes manifest' })
})

test.each([
  ['beside a manifest', 'k8s/a.yaml', 'apiVersion: cert-manager/v1\nkind: Certificate\nmetadata: {name: a}'],
  [
    'with a namespace',
    'tls/a.yaml',
    'apiVersion: cert-manager/v1\nkind: Certificate\nmetadata: {name: a, namespace: b}',
  ],
  ['without an apiVersion', 'tls/a.yaml', 'kind: Certificate\nmetadata: {name: a, lables: {}}\nspec: {}'],
  ['of a built-in kind', 'tls/a.yaml', 'kind: Service\nmetadata: {name: a, project: b}\nspec: {}'],
])('a document with a wrong API is still checked: %s', async (_name, file, text) => {
  const report = await checkFiles({ 'k8s/web.yaml': deployment('web', ':1'), [file]: text }, '.', '--static')
  expect(report.skipped).toEqual([])
  expect(report.applications.flatMap(({ findings }) => findings).map(({ place }) => place.file)).toContain(file)
})
