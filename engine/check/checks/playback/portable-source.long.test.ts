import { inflateRawSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readConfig } from '../../config/read.ts'
import { loadEnvironment } from '../../load/revision.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { runChecks } from '../run-checks.ts'
import { playPlan } from './play.ts'
import { runLinkOf } from './portable-source.ts'
import '../../../parts/index.ts'

const web = (replicas: string, container = 'image: nginx:1.27') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, ${container}}]}
`

const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/values.yaml': '# A private remark.\nreplicas: 3\n',
  'chart/production.yaml': 'replicas: 9',
  'chart/templates/web.yaml': web('{{ .Values.replicas }}'),
}
const RELEASE = 'manifests: [{chart: ../chart, release: shop, set: [replicas=1]}]'
const DELETION = 'faults: {kinds: [PodDeletion], max: 1}'

function linkOf(spec: string, contents: Record<string, string>, configText = contents['kubefold.yaml'] ?? '') {
  const path = 'tests/web.yaml'
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: web}\nspec: {${spec}, expect: [{always: "pods.labelled('app=web').ready().size() >= 1"}]}`
  const files = memoryFiles({ ...contents, [path]: text })
  const { environment } = loadEnvironment(files, { ...readConfig(configText).config, file: 'kubefold.yaml' }, undefined)
  const flags = {
    paths: ['.'],
    seed: 1,
    lints: {},
    page: 'page',
    timeout: 300_000,
    environment,
    runLinkOf,
    skipsFixTrials: true,
  }
  const [result] = runChecks(files, [{ path, text }], flags)
  const [, data] = /page#s=([\w-]+)/.exec(JSON.stringify(result.findings))
  return JSON.parse(inflateRawSync(Buffer.from(data, 'base64url')).toString())
}

test.each([
  ['a chart', `${RELEASE}, ${DELETION}`, CHART, []],
  [
    'a kustomization',
    `manifests: [../app], ${DELETION}`,
    { 'app/kustomization.yaml': 'resources: [web.yaml]\nreplicas: [{name: web, count: 1}]', 'app/web.yaml': web('3') },
    [],
  ],
  [
    'the file of a step',
    'manifests: [../web.yaml], steps: [{run: kubectl apply -f ../next.yaml}]',
    { 'web.yaml': web('1'), 'next.yaml': web('0') },
    ['../next.yaml'],
  ],
  [
    'a Config',
    `manifests: [../web.yaml], ${DELETION}`,
    {
      'web.yaml': web('1', 'image: example.com/web:1, envFrom: [{configMapRef: {name: settings}}]'),
      'cluster/settings.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}',
      'kubefold.yaml':
        "variables: {UNUSED: private}\ncluster: {nodes: [{count: 2, cpu: 2, memory: 4Gi}], existing: [cluster]}\nimages: [{match: 'example.com/*', startup: 5s}]",
    },
    ['kubefold.yaml', 'existing.yaml'],
  ],
])(
  'the link of a Check with %s plays its violation, and has only what that needs',
  (_name, spec, contents, further) => {
    const { source, plan } = linkOf(spec, contents)
    expect(Object.keys(source.files)).toEqual(['check.yaml', 'manifests.yaml', ...further])
    expect(JSON.stringify(source)).not.toContain('private')
    expect(playPlan(source, plan).run.properties[0].verdict).toBe('broken')
  },
)

test('the link has the chart and its values if a step needs the release', () => {
  const { source, plan } = linkOf(`${RELEASE}, steps: [{run: helm uninstall shop}]`, CHART)
  expect(Object.keys(source.files)).not.toContain('chart-1/production.yaml')
  expect(source.files['values-1.yaml']).toBe('replicas: 1\n')
  expect(playPlan(source, plan).run.properties[0].verdict).toBe('broken')
})

test('the link is a session if the files would disclose a credential that the run does not use', () => {
  const template = '{{ if false }}\nkind: Secret\nstringData: {password: Zq7madeupX9wk}\n{{ end }}'
  const link = linkOf(`${RELEASE}, steps: [{run: helm uninstall shop}]`, {
    ...CHART,
    'chart/templates/db.yaml': template,
  })
  expect(link).toHaveProperty('actions')
  expect(JSON.stringify(link)).not.toContain('Zq7madeupX9wk')
})

test('the link is a session if the Config is not a file', () => {
  const spec = 'manifests: [../web.yaml], steps: [{run: kubectl drain -l pool=tea --ignore-daemonsets}]'
  const link = linkOf(
    spec,
    { 'web.yaml': web('1') },
    'cluster: {nodes: [{count: 1, cpu: 2, memory: 4Gi, labels: {pool: tea}}]}',
  )
  expect(link).toHaveProperty('actions')
})
