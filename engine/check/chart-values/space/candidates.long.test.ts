import { expect, test } from 'vitest'
import { withoutOptimizations } from '../../../std/cache.ts'
import { load } from '../../load/discovery/fixtures.ts'
import { candidatesOf } from './candidates.ts'

const configMap = (body: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n${body}\n`
const pod = (spec: string) => `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n${spec}\n`

function spaceOf(values: string, template: string, files = {}) {
  const renderer = load({
    'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
    'web/values.yaml': values,
    'web/templates/a.yaml': template,
    ...files,
  }).applications[0]!.release!.renderer()
  const { systematic, random } = candidatesOf(renderer, 1)
  const sets = systematic.map(({ overrides }) =>
    Object.fromEntries(overrides.map((one) => [one.path.join('.'), one.value])),
  )
  const valuesOf = (path: string) => [...new Set(sets.map((one) => one[path]).filter((one) => one !== undefined))]
  const reached = new Set([{ overrides: [] }, ...systematic].flatMap((one) => [...renderer.render(one).branches]))
  return { renderer, systematic, random, sets, valuesOf, unreached: renderer.branches.length - reached.size }
}

test('a switch is tried alone with its guards, and every branch is reached', () => {
  const { sets, unreached } = spaceOf(
    '{a: {enabled: false, tls: false}, mode: x, other: false}',
    configMap(
      '{{ if .Values.a.enabled }}{{ if eq .Values.mode "y" }}{{ if .Values.a.tls }}{{ end }}{{ end }}{{ end }}{{ if .Values.other }}{{ end }}',
    ),
  )
  expect(sets).toContainEqual({ 'a.enabled': true, mode: 'y', 'a.tls': true })
  expect(unreached).toBe(0)
})

test('a switch comes with the values that it requires and the APIs that it asks for', () => {
  const { renderer, systematic, unreached } = spaceOf(
    '{enabled: false, token: ""}',
    configMap(
      '{{ if and .Values.enabled (.Capabilities.APIVersions.Has "example.com/v1") }}data: {a: {{ required "token" .Values.token }} }{{ end }}',
    ),
  )
  expect(systematic.map((one) => renderer.render(one).rejection).filter(Boolean)).toEqual([])
  expect(systematic[0]!.apiVersions).toEqual(['example.com/v1'])
  expect(unreached).toBe(0)
})

test('an override that the chart refuses stays out of the large candidates, and is tried alone', () => {
  const { sets } = spaceOf(
    '{a: false, old: false, b: false}',
    configMap(
      '{{ if .Values.a }}{{ end }}{{ if .Values.old }}{{ fail "removed" }}{{ end }}{{ if .Values.b }}{{ end }}',
    ),
  )
  expect(sets[0]).toEqual({ a: true, b: true })
  expect(sets).toContainEqual({ old: true })
})

test('an empty value gets the shape of its target field, whatever its name', () => {
  const { valuesOf } = spaceOf(
    '{taints: [], gates: []}',
    pod(
      '  tolerations: {{ toYaml .Values.taints | nindent 4 }}\n  readinessGates: {{ toYaml .Values.gates | nindent 4 }}',
    ),
  )
  const toleration = { key: expect.any(String), operator: 'Exists', effect: 'NoSchedule' }
  expect(valuesOf('taints')).toEqual([[toleration, toleration]])
  expect(valuesOf('gates')).toEqual([[{ conditionType: expect.any(String) }, { conditionType: expect.any(String) }]])
})

test('a list with the wrong indentation still gets the shape that its name promises', () => {
  const { valuesOf } = spaceOf(
    'volumes: []',
    pod('  volumes:\n    - name: a\n  {{- with .Values.volumes }}{{ toYaml . | nindent 2 }}{{ end }}'),
  )
  const volume = { name: expect.any(String), emptyDir: {} }
  expect(valuesOf('volumes')).toEqual([[volume, volume]])
})

test('a port is changed only if no other value repeats it', () => {
  const { valuesOf } = spaceOf(
    '{httpPort: 80, probePort: 80, adminPort: 9000}',
    configMap('data: {a: "{{ .Values.httpPort }} {{ .Values.probePort }} {{ .Values.adminPort }}"}'),
  )
  expect(['httpPort', 'probePort', 'adminPort'].map((path) => valuesOf(path).length)).toEqual([0, 0, 1])
})

test('annotations that a loop writes get a string that needs quotes', () => {
  const { valuesOf } = spaceOf(
    'annotations: {}',
    configMap('data:\n{{- range $key, $value := .Values.annotations }}\n  {{ $key }}: {{ $value }}\n{{- end }}'),
  )
  expect(valuesOf('annotations').flatMap(Object.values)).toContain('true')
})

test('mounts come with their volumes', () => {
  const { sets } = spaceOf(
    '{extraVolumes: [], extraVolumeMounts: []}',
    pod(
      '  volumes: {{ toJson .Values.extraVolumes }}\n  containers:\n  - image: nginx\n    volumeMounts: {{ toJson .Values.extraVolumeMounts }}',
    ),
  )
  const mounting = sets.filter((one) => one.extraVolumeMounts)
  expect(mounting.length).toBeGreaterThan(0)
  for (const { extraVolumes, extraVolumeMounts } of mounting)
    expect(extraVolumeMounts.map(({ name }) => name)).toEqual(extraVolumes.map(({ name }) => name))
})

test('the items of a loop are tried with and without their optional fields', () => {
  const { valuesOf } = spaceOf(
    'servers: []',
    configMap('data:\n{{- range .Values.servers }}\n  {{ .name }}: "{{ with .port }}{{ . }}{{ end }}"\n{{- end }}'),
  )
  expect(valuesOf('servers').map((items) => items.map((item) => Object.keys(item).sort()).join(' '))).toEqual([
    'name,port name,port',
    'name name',
  ])
})

test('words come from comments, the schema and the target field', () => {
  const { valuesOf } = spaceOf(
    '# -- Allowed values: `soft` or `hard`\npreset: soft\nlevel: info\nupdate: Initial\n',
    `${configMap('data: {a: {{ .Values.preset }}, b: {{ .Values.level }} }')}---
apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata: {name: a}
spec:
  updatePolicy:
    updateMode: {{ .Values.update }}
`,
    { 'web/values.schema.json': '{"properties": {"level": {"enum": ["info", "debug"]}}}' },
  )
  expect(['preset', 'level', 'update'].map(valuesOf)).toEqual([['hard'], ['debug'], ['Off']])
})

test.each([
  ['extra: {}\n  # hostNetwork: true\n', [{ hostNetwork: true }]],
  ['## e.g:\n## extra:\n##   hostNetwork: true\n## That is all.\nextra: {}\n', [{ hostNetwork: true }]],
  ['extra: {}\n  # hostname: <your host>\n', []],
  ['extra: {}\n# hostNetwork: true\nother: 1\n', []],
])('the examples in %j are %j', (values, examples) => {
  const template = pod('  containers: []\n  {{- with .Values.extra }}{{ toYaml . | nindent 2 }}{{ end }}')
  expect(spaceOf(values, template).valuesOf('extra')).toEqual(examples)
})

test('subcharts, another namespace and a long release name are tried', () => {
  const { systematic, sets, unreached } = spaceOf(
    '{namespaceOverride: "", db: {enabled: false}}',
    configMap('data: {a: "{{ .Values.namespaceOverride }}"}'),
    {
      'web/Chart.yaml':
        'apiVersion: v2\nname: web\nversion: 1.0.0\ndependencies: [{name: db, version: 1.0.0, condition: db.enabled}]',
      'web/charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0',
      'web/charts/db/values.yaml': 'backup: false',
      'web/charts/db/templates/b.yaml': '{{ if .Values.backup }}{{ end }}',
    },
  )
  expect(sets).toContainEqual({ 'db.enabled': true, 'db.backup': true })
  expect(sets).toContainEqual({ namespaceOverride: expect.any(String) })
  expect(systematic.map(({ releaseName }) => releaseName?.length)).toContain(53)
  expect(unreached).toBe(0)
})

test('candidates depend only on the chart, the seed and the index', () => {
  const names = [...'abcdefgh']
  const make = () =>
    spaceOf(
      names.map((name) => `${name}x: false`).join('\n'),
      configMap(names.map((name) => `{{ if .Values.${name}x }}{{ end }}`).join('')),
    )
  const one = make()
  const other = withoutOptimizations(make)
  const indexes = [0, 1, 2, 3, 4, 5]
  expect(other.systematic).toEqual(one.systematic)
  expect(indexes.toReversed().map(other.random).toReversed()).toEqual(indexes.map(one.random))
  expect(new Set(indexes.map((index) => JSON.stringify(one.random(index)))).size).toBeGreaterThan(3)
})

test('flags come first, then all values, and then both with each top-level name override', () => {
  const { sets } = spaceOf(
    '{a: false, v: "", nameOverride: "", fullnameOverride: web, db: {nameOverride: ""}, global: {nameOverride: ""}}',
    configMap(
      '# {{ print .Values.a (default "" .Values.v) (coalesce .Values.nameOverride) (coalesce .Values.fullnameOverride) (coalesce .Values.db.nameOverride) (coalesce .Values.global.nameOverride) }}',
    ),
  )
  expect(sets.slice(0, 8).map((set) => Object.keys(set).join())).toEqual([
    'a',
    'a,v,fullnameOverride',
    'nameOverride',
    'global.nameOverride',
    '',
    'a,nameOverride',
    'a,global.nameOverride',
    'a',
  ])
})

test('each pair of flags in a template is tried', () => {
  const keys = [...'abcdefgh']
  const { sets } = spaceOf(
    keys.map((key) => `${key}: false`).join('\n'),
    configMap(keys.map((key) => `# {{ .Values.${key} }}`).join('\n')),
  )
  expect(sets.filter((set) => Object.keys(set).length === 2)).toHaveLength(28)
})
