import { expect, test } from 'vitest'
import '../../../parts/extras.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { loadSources } from '../discovery/discover.ts'

const head = (name, rest = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${rest}`
const object = (body) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n# ${body}`

const CHART = {
  'web/Chart.yaml': head(
    'web',
    'dependencies: [{name: db, version: 1.0.0, alias: store, condition: store.enabled, tags: [data], import-values: [{child: shared, parent: got}]}]',
  ),
  'web/values.yaml': `replicaCount: 1
rbac: {create: false}
server: {ingress: {enabled: false}}
persistence: {size: 1Gi, volumeName: ""}
resources: {}
note: a`,
  'web/values.schema.json': '{"properties": {"team": {"required": ["owner"]}}}',
  'web/templates/a.yaml':
    object(`{{ .Values.replicaCount }} {{ .Values.persistence.size }} {{ toJson .Values.resources }}
    {{- if .Values.rbac.create }}{{ .Values.rbac.name }}{{ end }} {{ (.Values.team).name }}
    {{- with .Values.server.ingress }}{{ .enabled }}{{ end }} {{ tpl .Values.note . }}
    {{- range .Values.jobs }}{{ .schedule }}{{ end }}{{ if .Values.marks }}{{ end }}`),
  'web/charts/db/Chart.yaml': head('db'),
  'web/charts/db/values.yaml': 'global: {}',
  'web/charts/db/templates/a.yaml': '# {{ .Values.storage }} {{ .Values.global.registry }}',
}

const findingsOf = (files, options) =>
  loadSources(memoryFiles(files), { paths: ['.'], ...options })
    .applications.flatMap(({ findings }) => findings)
    .map(({ place, rule, message, fix }) => `${place.file}:${place.line} ${rule}: ${message}. ${fix}`)

const warningsFor = (values, more = {}) =>
  findingsOf({ ...CHART, ...more, 'prod.yaml': `# prod\n${values}` }, { paths: ['web'], values: ['prod.yaml'] })

test.each([
  ['replicaCuont: 2', 2, 'replicaCuont', 'replicaCount'],
  ['replicacount: 2', 2, 'replicacount', 'replicaCount'],
  ['server:\n  ingres: {enabled: true}', 3, 'server.ingres', 'ingress'],
  ['jobs:\n  backup:\n    shedule: daily', 4, 'jobs.backup.shedule', 'schedule'],
  ['jobs:\n- shedule: daily', 3, 'jobs[0].shedule', 'schedule'],
  ['store:\n  storge: 2Gi', 3, 'store.storge', 'storage'],
  ['global:\n  regisrty: b', 3, 'global.regisrty', 'registry'],
])('%j is a misspelling', (values, line, path, meant) => {
  expect(warningsFor(values)).toEqual([
    `prod.yaml:${line} misspelt-value: the chart web has no value "${path}". Did you mean "${meant}"?`,
  ])
})

test.each([
  ['rbac: {enabled: true}', 'rbac.enabled', 'Did you mean "rbac.create"?'],
  ['replicas: 2', 'replicas', 'Did you mean "replicaCount"?'],
  ['ingress: {enabled: true}', 'ingress', 'Did you mean "server.ingress"?'],
  ['server: {resources: {a: b}}', 'server.resources', 'Did you mean the top-level key "resources"?'],
  ['storage: 1Gi', 'storage', 'Did you mean "store.storage"?'],
  ['rbac.create: true', 'rbac.create', 'Write "rbac.create" as nested keys. A dot separates keys only in --set.'],
  ['rbac: {rules: [a]}', 'rbac.rules', 'Remove it, or use one of "create", "name".'],
  ['clusterName: a', 'clusterName', 'Remove it.'],
])('%j is not read', (values, path, fix) => {
  expect(warningsFor(values)).toEqual([
    `prod.yaml:2 unread-value: no template of the chart web reads the value "${path}". ${fix}`,
  ])
})

test('a value that the chart documents and does not read is a bug of the chart', () => {
  expect(warningsFor('persistence: {volumeName: pv1}')).toEqual([
    'prod.yaml:2 unread-value: the chart web has a default for the value "persistence.volumeName", but no template reads it. Read it in a template, or report this to the maintainers of the chart.',
  ])
})

test.each([
  ['a key that is read under a switch that is off', 'rbac: {name: a}'],
  ['a key of a map that is written as a whole', 'resources: {anything: {at: all}}'],
  ['a key of a map that is only tested', 'marks: {a: b}'],
  ['a key of a map that a template ranges over', 'jobs: {any: {}}'],
  ['a key that a template in the values reads', 'extra: {a: b}\nnote: "{{ toJson .Values.extra }}"'],
  ['a key that defines an anchor', 'base: &size 1Gi\npersistence: {size: *size}'],
  ['a condition and a tag', 'store: {enabled: false}\ntags: {data: true}'],
  ['what import-values copies', 'store: {shared: {a: b}}'],
  ['a global of a subchart', 'store: {global: {registry: a}}'],
  ['a key that the schema requires', 'team: {owner: a}'],
  ['a repeated default', 'persistence: {volumeName: ""}'],
  ['a deleted key', 'other: null'],
])('%s is not reported', (_, values) => {
  expect(warningsFor(values)).toEqual([])
})

test.each([
  ['{{ tpl (.Values.a | default "{{ .Values.b }}") . }}', 'b: 1'],
  ['{{ define "x" }}{{ "{{ .Values.b }}" }}{{ end }}{{ tpl (include "x" . | indent 0) . }}', 'b: 1'],
  ['{{ tpl (printf "{{ .Values.%s }}" .Release.Name) . }}', 'web: 1'],
  ['{{ .Values.c.a }}{{ tpl (.Files.Glob "*.txt").AsConfig .Values.c | quote }}', 'c: {b: 1}'],
  ['{{ len .Values.c }} {{ .Values.c.a }}', 'c: {b: 1}'],
])('%s reads %j', (action, values) => {
  expect(warningsFor(values, { 'web/templates/b.yaml': `# ${action}`, 'web/b.txt': '{{ .b }}' })).toEqual([])
})

test('a chart that renders nothing reads its keys of a shared file', () => {
  const files = { ...CHART, 'off/Chart.yaml': head('off'), 'off/templates/a.yaml': '{{ if .Values.x }}{{ end }}' }
  expect(findingsOf({ ...files, 'all.yaml': 'x: false' }, { paths: ['web', 'off'], values: ['all.yaml'] })).toEqual([])
})

test('only misspellings are reported if the chart passes on all of its values', () => {
  expect(warningsFor('other: a\nreplicaCuont: 2', { 'web/templates/b.yaml': '# {{ toJson .Values }}' })).toEqual([
    'prod.yaml:3 misspelt-value: the chart web has no value "replicaCuont". Did you mean "replicaCount"?',
  ])
})

test('the values of a dependency that is missing are not judged', () => {
  const dependency = '{name: cache, version: 1.0.0, repository: "https://example.com", condition: cache.enabled}'
  const more = { 'web/Chart.yaml': head('web', `dependencies: [${dependency}]`) }
  expect(warningsFor('cache: {enabled: false, size: 1}\nglobal: {a: b}', more)).toEqual([])
})

test('--set and the values that a chart gives to its subchart are checked', () => {
  const files = { ...CHART, 'web/values.yaml': `${CHART['web/values.yaml']}\nstore: {disk: 1Gi}` }
  expect(findingsOf(files, { set: ['rbac.enabled=true'] })).toEqual([
    expect.stringContaining(
      'web/values.yaml:7 unread-value: no template of the chart web reads the value "store.disk"',
    ),
    expect.stringContaining('reads the value "rbac.enabled" (from --set). Did you mean "rbac.create"?'),
  ])
})

test('a key of a file for several charts is reported only if none of them reads it', () => {
  const chart = (name) => ({
    [`${name}/Chart.yaml`]: head(name),
    [`${name}/templates/a.yaml`]: object(`{{ .Values.${name} }}`),
  })
  const files = { ...chart('a'), ...chart('b'), 'all.yaml': 'a: 1\nb: 2\nc: 3' }
  const found = findingsOf(files, { paths: ['a', 'b'], values: ['all.yaml'] })
  expect(found.map((one) => one.split(' ')[0])).toEqual(['all.yaml:3', 'all.yaml:3'])
})

test('a namespaceOverride that only some templates read is reported', () => {
  const more = {
    'web/templates/b.yaml':
      'apiVersion: v1\nkind: Secret\nmetadata: {name: b, namespace: {{ .Values.namespaceOverride }} }',
  }
  expect(warningsFor('namespaceOverride: db', more)).toEqual([
    expect.stringMatching(/^web\/templates\/a.yaml:3 namespace-override: it stays in namespace "default"/),
  ])
})

test('a key that Argo CD gives to several charts is common, and one for a single chart is reported', () => {
  const application = (name) => ({
    [`${name}/Chart.yaml`]: head(name),
    [`${name}/templates/a.yaml`]: object(''),
    [`${name}.yaml`]: `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: ${name}}
  source:
    repoURL: https://example.com/repo.git
    path: ${name}
    helm:
      valueFiles: [../common.yaml]
      valuesObject: {replicas: 2}`,
  })
  const found = findingsOf({ ...application('a'), ...application('b'), 'common.yaml': 'region: north' })
  expect(found.map((one) => one.split(':', 2).join(':'))).toEqual(['a.yaml:12 unread-value', 'b.yaml:12 unread-value'])
})

test('a key that the template of an app of apps writes for several charts is common', () => {
  const chart = (name) => ({ [`${name}/Chart.yaml`]: head(name), [`${name}/templates/a.yaml`]: object('') })
  const apps = (names) => ({
    'apps/Chart.yaml': head('apps'),
    'apps/templates/all.yaml': `{{ range list ${names} }}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: {{ . }}, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: {{ . }} }
  source:
    repoURL: https://example.com/repo.git
    path: {{ . }}
    helm:
      valuesObject: {repoName: {{ . }} }
{{ end }}`,
  })
  expect(findingsOf({ ...chart('a'), ...apps('"a"') })).toEqual([expect.stringContaining('"repoName"')])
  expect(findingsOf({ ...chart('a'), ...chart('b'), ...apps('"a" "b"') })).toEqual([])
})

test('a value that only the other of two alternative templates reads is reported', () => {
  const template = (condition, volumeName) => `{{ if ${condition} }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: a}
spec:
  accessModes: [{{ .Values.disk.mode }}]
  storageClassName: {{ .Values.disk.class }}
  volumeMode: {{ .Values.disk.volumeMode }}
  volumeName: ${volumeName}
{{ end }}`
  const files = {
    'web/Chart.yaml': head('web'),
    'web/values.yaml': 'shared: false\ndisk: {mode: ReadWriteOnce, class: a, volumeMode: Block, volumeName: ""}',
    'web/templates/a.yaml': template('.Values.shared', '{{ .Values.disk.volumeName }}'),
    'web/templates/b.yaml': template('not .Values.shared', '""'),
  }
  const run = (values) => findingsOf({ ...files, 'prod.yaml': values }, { paths: ['web'], values: ['prod.yaml'] })
  expect(run('shared: true\ndisk: {volumeName: pv1}')).toEqual([])
  expect(run('shared: false\ndisk: {volumeName: pv1}')).toEqual([
    expect.stringContaining('prod.yaml:2 ignored-value: disk.volumeName is ignored: templates/a.yaml reads it'),
  ])
})

test.each([
  ['other: {a: "", b: [false]}', true],
  ['other: {a: 0}', false],
  ['other: [a]', false],
])('the unread value %j asks for nothing: %s', (values, isBlank) => {
  const { applications } = loadSources(memoryFiles({ ...CHART, 'prod.yaml': values }), {
    paths: ['web'],
    values: ['prod.yaml'],
  })
  expect(applications[0].findings).toMatchObject([{ cause: { isBlank } }])
})

test('a key that is named like a note is not reported', () => expect(warningsFor('x-note: a\n_note: a')).toEqual([]))
