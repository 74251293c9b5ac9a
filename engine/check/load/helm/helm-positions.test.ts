import { expect, test } from 'vitest'
import { fromJson, type ValueMap } from '../../../lang/go-template/values.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { configMap } from '../discovery/fixtures.ts'
import { readManifests } from '../files/read-manifests.ts'
import { loadChart } from './helm.ts'
import '../../../parts/extras.ts'

const TEMPLATE = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicaCount }}
  minReadySeconds: 3
  revisionHistoryLimit: {{ .Values.history }}
  template:
    spec:
      containers:
      {{- range $name, $one := .Values.containers }}
      - name: {{ $name }}
        image: {{ required "each container needs an image" $one.image.repository }}:{{ $one.image.tag }}
        resources:
          {{- toYaml $one.resources | nindent 10 }}
      {{- end }}
{{ if eq .Values.mode "odd" }}{{ fail "the mode 'odd' is not supported" }}{{ end }}
`
const VALUES = `replicaCount: 3
containers:
  app:
    image:
      repository: web
      tag: "1"
    resources: {limits: {cpu: lots}}
  proxy:
    image: {repository: envoy, tag: "2"}
    resources:
      limits:
        cpu: lots
`
const REMOTE = '/<remote>/host/web@1'
const chartAt = (folder: string, template = TEMPLATE) => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 1.0.0',
  [`${folder}/values.yaml`]: 'mode: even\nhistory: 3',
  [`${folder}/values.schema.json`]: '{"properties": {"port": {"additionalProperties": false}}}',
  [`${folder}/templates/a.yaml`]: template,
})

const RELEASE = { name: 'web', namespace: undefined, values: [], set: [] }

function render(folder: string, values = VALUES, more = {}) {
  const { object, placeOf } = readManifests(values, 'release').manifests[0]!
  const layers = [{ values: fromJson(object) as ValueMap, placeOf }]
  const place = { file: 'release', line: 99, column: 1 }
  return loadChart(memoryFiles(chartAt(folder)), folder, { ...RELEASE, layers, place, ...more })
}

const lineOf = ({ file, line }: { file: string; line: number }): string => `${file}:${line}`
const POD = 'spec.template.spec'

test.each([
  ['spec.replicas', 'release:1', 'release:1'],
  ['spec.minReadySeconds', 'web/templates/a.yaml:6', 'release:99'],
  ['spec.revisionHistoryLimit', 'web/values.yaml:2', 'release:99'],
  [`${POD}.containers[0].image`, 'release:4', 'release:4'],
  [`${POD}.containers[1].resources.limits.cpu`, 'release:12', 'release:12'],
  [`${POD}.containers[1].readinessProbe`, 'web/templates/a.yaml:12', 'release:8'],
])('%s is reported at %s, and at %s if the chart is remote', (field, local, remote) => {
  const lines = ['web', REMOTE].map((folder) => lineOf(render(folder).manifests[0]!.placeOf(fieldPath(field))))
  expect(lines).toEqual([local, remote])
})

test('an equal value under an unrelated key is not blamed', () => {
  const template = 'kind: Pod\nmetadata: {name: web}\nspec: {enableServiceLinks: false}'
  const files = memoryFiles({ ...chartAt(REMOTE, template), 'prod.yaml': 'claim: web\nenv: {ENABLE_LOGIN: false}' })
  const place = { file: 'release', line: 99, column: 1 }
  const [pod] = loadChart(files, REMOTE, { ...RELEASE, values: ['prod.yaml'], place }).manifests
  expect([pod!.placeOf(['metadata', 'name']), pod!.placeOf(['spec', 'enableServiceLinks'])]).toEqual([place, place])
})

test('a value that --set overrides is not blamed', () => {
  const [web] = render('web', VALUES, { set: ['replicaCount=4'] }).manifests
  expect(lineOf(web!.placeOf(['spec', 'replicas']))).toBe('web/templates/a.yaml:5')
})

test('a values file is traced like the values of a deployer', () => {
  const files = memoryFiles({ ...chartAt('web'), 'prod.yaml': `# prod\n${VALUES}` })
  const [web] = loadChart(files, 'web', { ...RELEASE, values: ['prod.yaml'] }).manifests
  expect(lineOf(web!.placeOf(['spec', 'replicas']))).toBe('prod.yaml:2')
})

test.each([
  ['a schema violation', `${VALUES}port:\n  nmae: http`, 'release:14'],
  ['fail', `${VALUES}mode: odd`, 'release:13'],
  ['required', VALUES.replace('repository: web', 'name: web'), 'release:99'],
])('%s is reported in the release', (_, values, line) => {
  for (const folder of ['web', REMOTE])
    expect(render(folder, values).findings.map(({ place }) => lineOf(place))).toEqual([line])
})

test('a release lists the APIs that its templates did not find', () => {
  const has = (api: string) => `{{ .Capabilities.APIVersions.Has "${api}" }}`
  const files = memoryFiles(chartAt('web', configMap('c', `{a: "${has('a.io/v1')} ${has('b.io/v1')}"}`)))
  const { manifests, missedApiVersions } = loadChart(files, 'web', { ...RELEASE, apiVersions: ['a.io/v1'] })
  expect([manifests[0]!.object.data, missedApiVersions]).toEqual([{ a: 'true false' }, ['b.io/v1']])
})

test.each([
  ['env[1].value', 'release:4'],
  ['resources.requests', 'release:1'],
])('%s is traced to its value, although a line of the template resembles it', (field, line) => {
  const template = `kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: app
    resources:
      requests: {cpu: 10m, memory: {{ .Values.mem }}}
    env:
    - name: MODE
      value: {{ .Values.mode }}
    {{- toYaml .Values.extraEnv | nindent 4 }}`
  const files = (folder) =>
    memoryFiles({ ...chartAt(folder, template), release: 'mem: 1Gi\nextraEnv:\n- name: WORKERS\n  value: 4' })
  for (const folder of ['web', REMOTE]) {
    const [pod] = loadChart(files(folder), folder, { ...RELEASE, values: ['release'] }).manifests
    expect(lineOf(pod!.placeOf(fieldPath(`spec.containers[0].${field}`)))).toBe(line)
  }
})

test('a deployed release that fails is fixed in its own values', () => {
  expect(render('web', `${VALUES}mode: odd`).findings[0]!.fix).toMatch(/values of the HelmRelease or Application/)
})
