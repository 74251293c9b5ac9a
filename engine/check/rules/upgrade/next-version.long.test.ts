import { expect, test } from 'vitest'
import { binding, claim, configMap, named, yamlOf } from '../fixtures.ts'
import '../../../parts/index.ts'
import { packChart } from '../../../helm/archive.ts'
import { loadChart } from '../../../helm/chart/chart.ts'
import { bytesIn } from '../../../std/ustar.ts'
import { deployment, load } from '../../load/discovery/fixtures.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { checkApplication } from '../../plain-check/application.ts'

const HEAD = '{apiVersion: v2, name: shop, version: 1.0.0, appVersion: v2.9}'
const OPTIONS = { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1, isStatic: true }

const findingsIn = (files, path = 'shop') =>
  checkApplication(load(files, { paths: [path] }).applications[0], OPTIONS)
    .findings.filter(({ isLint }) => !isLint)
    .map(({ severity, rule, place, message }) => `${place.line} ${severity} ${rule}: ${message}`)

const findingsOf = (template) => findingsIn({ 'shop/Chart.yaml': HEAD, 'shop/templates/a.yaml': template })

const versioned = (version) => deployment('web').replaceAll('{app: web}', `{app.io/v: "{{ ${version} }}"}`)

const job = ({ name = 'migrate', event = '', spec = '', restartPolicy = 'Never' } = {}) => `apiVersion: batch/v1
kind: Job
metadata: {name: "${name}", annotations: {${event && `helm.sh/hook: "${event}"`}}}
spec:
  ${spec}
  template:
    spec:
      restartPolicy: ${restartPolicy}
      containers:
      - name: main
        image: "registry.example.com/migrate:{{ .Chart.AppVersion }}"
`

const CLAIMS = `${deployment('web').replace('Deployment', 'StatefulSet')}
  volumeClaimTemplates:
  - metadata: {name: data, labels: {chart: "shop-{{ .Chart.Version }}"}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

const secret = (value) =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nimmutable: true\ndata:\n  key: {{ ${value} }}`

test.each([
  [
    versioned('.Chart.Version'),
    /^7 .*spec.selector.matchLabels\[app.io\/v\] is immutable, and would change from "1.0.0" to "1.0.1"$/,
  ],
  [versioned('.Chart.AppVersion | replace "." "-"'), /from "v2-9" to "v2-10"$/],
  [versioned('.Release.Revision'), /from "1" to "2"$/],
  [CLAIMS, /spec.volumeClaimTemplates\[0\].metadata.labels.chart is immutable/],
  [job(), /^11 .*spec.template.spec.containers\[0\].image is immutable/],
  [secret('randAlphaNum 9 | b64enc'), /data.key is immutable, and would change$/],
  [`${deployment('web')}{{ if .Release.IsUpgrade }}{{ fail "no" }}{{ end }}`, /cannot render it for an upgrade: no$/],
])('a chart that its next version cannot upgrade %#', (template, expected) => {
  const findings = findingsOf(template)
  expect(findings).toEqual([expect.stringMatching(expected)])
  expect(findings[0]).toContain('warning not-upgradable')
})

test.each([
  deployment('web', '"nginx:{{ .Chart.Version }}"'),
  job({ event: 'post-install,post-upgrade' }),
  job({ name: 'migrate-{{ .Release.Revision }}' }),
  job({ spec: 'ttlSecondsAfterFinished: 60' }),
  secret('dig "data" "key" (randAlphaNum 9 | b64enc) (lookup "v1" "Secret" "default" "a")'),
  `${deployment('web')}---\n${job({ event: 'test', restartPolicy: 'Always' })}`,
  `${deployment('web')}---\n{apiVersion: v1, kind: Pod, metadata: {name: a, annotations: {helm.sh/hook: pre-upgrade}}, spec: {serviceAccountName: a, containers: [{name: a, image: a}]}}`,
])('a chart that can be upgraded %#', (template) => {
  expect(findingsOf(template)).toEqual([])
})

test.each([
  ['pre-upgrade', 'error', ''],
  ['post-upgrade', 'error', '.Release.IsUpgrade'],
  ['post-install,post-upgrade', 'error', ''],
  ['pre-rollback', 'warning', ''],
  ['pre-delete', 'warning', ''],
])('an invalid %s hook is reported once, as %s', (event, severity, condition) => {
  const hook = `{{ if ${condition || 'true'} }}${job({ event, restartPolicy: 'Always' })}{{ end }}`
  expect(findingsOf(`${hook}---\n${deployment('web')}`)).toEqual([
    expect.stringContaining(`8 ${severity} invalid-manifest: spec.template.spec.restartPolicy`),
  ])
})

test('a subchart is judged only if it can be edited', () => {
  const db = { 'Chart.yaml': HEAD.replace('shop', 'db'), 'templates/a.yaml': versioned('.Chart.Version') }
  const head = { 'shop/Chart.yaml': HEAD.replace('}', ', dependencies: [{name: db, version: 1.0.0}]}') }
  const unpacked = Object.fromEntries(Object.entries(db).map(([path, text]) => [`shop/charts/db/${path}`, text]))
  expect(findingsIn({ ...head, ...unpacked })).toEqual([expect.stringContaining('not-upgradable')])
  const archive = Uint8Array.from(bytesIn(packChart(loadChart(db))))
  expect(findingsIn({ ...head, 'shop/charts/db-1.0.0.tgz': archive })).toEqual([])
})

const VERSION = '{{ .Chart.Version }}'
const VERSIONED_DATA = configMap({ version: VERSION })
const boundTo = (suffix) => binding({ roleName: `reader-${suffix}` })

test.each([
  [
    'the version in an immutable ConfigMap',
    { ...VERSIONED_DATA, immutable: true },
    [
      '1 warning not-upgradable: the next version of the chart cannot be installed as an upgrade: data.version is immutable, and would change',
    ],
  ],
  [
    'the version in a roleRef',
    boundTo(VERSION),
    [
      '1 warning not-upgradable: the next version of the chart cannot be installed as an upgrade: roleRef.name is immutable, and would change',
    ],
  ],
  [
    'the revision in a roleRef',
    boundTo('{{ .Release.Revision }}'),
    [
      '1 warning not-upgradable: the next version of the chart cannot be installed as an upgrade: roleRef.name is immutable, and would change',
    ],
  ],
  [
    'the operation in a roleRef',
    boundTo('{{ .Release.IsUpgrade }}'),
    [
      '1 warning not-upgradable: the next version of the chart cannot be installed as an upgrade: roleRef.name is immutable, and would change',
    ],
  ],
  [
    'the version in a storageClassName',
    claim('data', { storageClassName: `fast-${VERSION}` }),
    [
      '1 warning not-upgradable: the next version of the chart cannot be installed as an upgrade: spec.storageClassName is immutable, and would change from "fast-1.0.0" to "fast-1.0.1"',
    ],
  ],
  ['the version in a mutable ConfigMap', VERSIONED_DATA, []],
  ['the version in the name too', named(`web-${VERSION}`, boundTo(VERSION)), []],
])('the next upgrade of a chart with %s', (_title, input, expected) => {
  expect(findingsOf(yamlOf([input]))).toEqual(expected)
})
