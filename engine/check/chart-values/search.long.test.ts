import { expect, test } from 'vitest'
import { check } from '../../library/check.ts'
import { configMap } from '../load/discovery/fixtures.ts'
import { mergedBugs } from './merge.ts'
import '../../parts/index.ts'

const chart = (values: string, templates: Record<string, string>, folder = 'web') => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  [`${folder}/values.yaml`]: values,
  ...Object.fromEntries(Object.entries(templates).map(([name, text]) => [`${folder}/templates/${name}.yaml`, text])),
})

const search = (files, options = {}, paths = ['web']) =>
  check({ files, paths }, { searchValues: true, static: true, ...options })

const flagsOf = ({ findings }) => findings.flatMap(({ trigger }) => trigger?.flags ?? [])

const when = (condition: string, text: string) => `{{- if ${condition} }}\n${text}\n{{- end }}\n`
const INVALID = configMap('Not_Valid')
const PLAIN = configMap('plain')

test('a template error and a refusal do not hide the bugs of the same candidates', () => {
  const templates = {
    a: when('.Values.crashes', '{{ .Values.no.such }}') + when('.Values.refuses', '{{ fail "no" }}') + PLAIN,
    b: when('and .Values.x .Values.w .Values.z', INVALID),
  }
  const report = search(chart('{crashes: false, refuses: false, x: false, w: false, z: false}', templates))
  expect(flagsOf(report)).toEqual(['--set crashes=true', '--set x=true --set w=true --set z=true'])
  expect(report.searches[0].refused).toBeGreaterThan(0)
  expect(report.coverage.leftOut).toEqual([])
})

test('a chart that requires values is searched with them', () => {
  const data = '{a: {{ required "set host" .Values.host | quote }}, b: {{ required "who?" .Values.user | quote }} }'
  const files = chart('{host: "", user: "", x: false}', { a: configMap('a', data), b: when('.Values.x', INVALID) })
  const { trigger } = search(files).findings.find(({ rule }) => rule === 'invalid-manifest')
  expect(trigger.settings.map(({ keys }) => keys[0]).sort()).toEqual(['host', 'user', 'x'])
})

test('a chart that renders nothing by default is searched', () => {
  expect(flagsOf(search(chart('x: false', { a: when('.Values.x', INVALID) })))).toEqual(['--set x=true'])
})

test.each([
  ['no chart', { 'web/a.yaml': PLAIN }, []],
  ['a chart that refuses everything', chart('x: false', { a: '{{ fail "never" }}' }), [/no generated values/]],
  [
    'a chart that does not render',
    chart('x: false', { a: '{{ .Values.no.such }}' }),
    [/could not be loaded or rendered/],
  ],
  ['a chart that never renders an object', chart('{}', { a: when('false', PLAIN) }), [/no candidate rendered/]],
  [
    'a chart that refuses every candidate',
    chart('x: false', { a: when('or .Values.x (ne .Release.Name "web")', '{{ fail "no" }}') + PLAIN }),
    [/refused every candidate/],
  ],
])('a search of %s does not pass', (_name, files, problems) => {
  const { exit, coverage, searches } = search(files)
  expect(exit).not.toBe(0)
  expect(coverage.problem).toBe('--search-values examined no chart')
  expect(searches.map(({ problem }) => problem)).toEqual(problems.map((one) => expect.stringMatching(one)))
})

test('with a base, only changed charts are searched, and only new failures count', () => {
  const values = '{x: false, w: false}'
  const old = { a: PLAIN, b: when('.Values.x', INVALID) }
  const base = chart(values, old, 'old')
  const report = search(
    { ...base, ...chart(values, { ...old, c: when('.Values.w', configMap('a', '[]')) }) },
    { base: 'old' },
  )
  expect([report.exit, flagsOf(report)]).toEqual([1, ['--set w=true']])
  expect(report.accepted).toMatchObject([{ acceptedBy: 'base', trigger: { flags: '--set x=true' } }])
  expect(search({ ...base, ...chart(values, old) }, { base: 'old' })).toMatchObject({ exit: 0, searches: [] })
})

test('a baseline accepts a finding of the search, and the same finding of a plain check', () => {
  const files = chart('x: false', { a: PLAIN, b: when('.Values.x', INVALID) })
  const withBaseline = { ...files, 'known.json': search(files, { writeBaseline: true }).baseline }
  for (const options of [{ seed: 2 }, { searchValues: false, set: ['x=true'] }])
    expect(search(withBaseline, { baseline: 'known.json', ...options })).toMatchObject({ exit: 0, findings: [] })
})

test('a Secret that only the candidate renders is masked', () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: {{ .Values.phrase }} }'
  const templates = { a: PLAIN, b: when('.Values.x', `${secret}\n---\n${INVALID}`) }
  const report = search(chart('{x: false, phrase: a}', templates), { set: ['phrase=correct-horse-9'] })
  expect(report.findings[0].trigger.commands.helm).toBe("helm template web web --set 'phrase=***' --set x=true")
  expect(JSON.stringify(report)).not.toContain('horse')
})

test('the objects that one line makes invalid are one finding', () => {
  const range = `{{ range list "A" "B" }}\n---\n${configMap('{{ . }} ')}\n{{ end }}`
  expect(flagsOf(search(chart('x: false', { a: PLAIN, b: when('.Values.x', range) })))).toEqual(['--set x=true'])
})

test('one line that breaks the same rule in several objects is one finding, although the messages differ', () => {
  const bugOf = (object, message, changes) => ({
    changes,
    failure: {
      finding: { rule: 'duplicate-object', place: { file: 'values.yaml', line: 6, column: 1 }, object, message },
    },
  })
  const name = { releaseName: 'long' }
  const more = { path: ['x'], value: true }
  const merged = mergedBugs([bugOf('Service a', 'at b.yaml', [name, more]), bugOf('Pod a', 'at a.yaml', [name])])
  expect(merged.map(({ failure }) => failure.finding.because)).toEqual([
    ['The same cause affects Service a (values.yaml:6).'],
  ])
})

const BROKEN = chart('x: false', { a: PLAIN, b: when('.Values.x', INVALID) })
const commandsOf = ({ findings }) => findings.find(({ trigger }) => trigger).trigger.commands

test('a failure that the base has does not hide a new one with the same cause', () => {
  const old = { a: PLAIN, b: when('.Values.x', INVALID) }
  const c = when('.Values.x', 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: Not_Valid}')
  const report = search({ ...chart('x: false', old, 'old'), ...chart('x: false', { ...old, c }) }, { base: 'old' })
  expect(report.findings).toMatchObject([{ object: 'ServiceAccount default/Not_Valid' }])
  expect(report.accepted).toMatchObject([{ object: 'ConfigMap default/Not_Valid', acceptedBy: 'base' }])
})

test('a change of the Kubernetes version searches the charts again', () => {
  const template = when('and .Values.x (eq .Capabilities.KubeVersion.Minor "33")', INVALID)
  const revision = (folder, version) => ({
    ...chart('x: false', { a: PLAIN, b: template }, `${folder}/web`),
    [`${folder}/kubefold.yaml`]: `cluster: {version: v${version}}`,
  })
  const files = { ...revision('old', '1.32'), ...revision('new', '1.33') }
  expect(flagsOf(search(files, { base: 'old' }, ['new']))).toEqual(['--set x=true'])
})

test('a release name of the repository does not become a flag of helm', () => {
  const chart = {
    spec: { chart: 'web', sourceRef: { kind: 'GitRepository', name: 'flux-system', namespace: 'flux-system' } },
  }
  const application = JSON.stringify({
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'a', namespace: 'a' },
    spec: { interval: '10m', releaseName: '--post-renderer=x', chart },
  })
  const { helm } = commandsOf(search({ ...BROKEN, 'app.yaml': application }, {}, ['.']))
  expect(helm).toBe('helm template release-name web --namespace a --values VALUES.yaml --set x=true')
})

test('the command repeats the version, and masks the credentials in lists', () => {
  const report = search(BROKEN, {
    kubernetesVersion: 1.3,
    set: ['a[0].name=me,a[0].auth.password=hunter2'],
    setJson: ['b=[{"name": "me", "token": "hunter2"}]'],
  })
  expect(commandsOf(report).kubefold).toBe(
    `kubefold check web --static --kubernetes-version=v1.30.0 --set-json 'b=[{"name": "me", "token": "***"}]' --set 'a[0].name=me,a[0].auth.password=***' --set x=true`,
  )
})

test('all that a long release name breaks is one warning', () => {
  const service = (suffix) =>
    `apiVersion: v1\nkind: Service\nmetadata: {name: {{ .Release.Name }}-${suffix}}\nspec: {ports: [{port: 80}]}`
  const templates = { a: service('controller-api'), b: service('controller-metrics') }
  const { findings } = search(chart('{}', templates))
  expect(
    findings
      .filter(({ trigger }) => trigger)
      .map(({ severity, trigger, because }) => [severity, trigger.releaseName.length, because.at(-1)]),
  ).toEqual([['warning', 45, expect.stringMatching(/^The same cause affects Service .*-controller-api /)]])
})

test('the summary counts the candidates and the branches', () => {
  const template = when('.Values.x', '{{ fail "no" }}') + when('.Values.w', '') + when('false', '') + PLAIN
  const [summary] = search(chart('{x: false, w: false}', { a: template })).searches
  // The candidates set w, x or both, or have a long release name with or without w.
  expect(summary).toMatchObject({
    systematic: 5,
    runs: 55,
    simulated: 0,
    unexamined: 0,
    branches: 6,
    branchesReached: 5,
    place: { file: 'web/Chart.yaml' },
    unreached: [{ file: 'web/templates/a.yaml', line: 7, isElse: false }],
  })
  expect(summary).not.toHaveProperty('problem')
  expect(summary).not.toHaveProperty('environment')
})

test('.Values inside range is an error, and no key of an item', () => {
  const template = `${PLAIN}{{ range .Values.hosts }}# {{ . }}{{ .Values.a }}{{ end }}`
  expect(search(chart('hosts: []', { a: template })).findings).toMatchObject([
    { severity: 'error', trigger: { settings: [{ value: [expect.any(String)] }] } },
  ])
})

test('a switch that skips an object leaves it to the user', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: a, envFrom: [{configMapRef: {name: plain}}]}]}'
  expect(flagsOf(search(chart('skipCreation: false', { a: when('not .Values.skipCreation', PLAIN), b: pod })))).toEqual(
    [],
  )
})

test('the errors that one setting causes in one template are one finding', () => {
  const b = when('.Values.x', configMap('Not_Valid', '{"a b": c}'))
  expect(flagsOf(search(chart('x: false', { a: PLAIN, b })))).toEqual(['--set x=true'])
})

test('a value of a CI file is an example, and a broken CI file is skipped', () => {
  const files = {
    ...chart('mode: ""', { a: PLAIN, b: when('hasPrefix "clu" .Values.mode', INVALID) }),
    'web/ci/a-values.yaml': 'a: b: c',
    'web/ci/ha-values.yaml': 'mode: clustered',
  }
  expect(search(files).findings.filter(({ trigger }) => trigger)).toMatchObject([
    { severity: 'error', trigger: { settings: [{ value: 'clustered', provenance: 'example' }] } },
  ])
})

test('a value that is read without $ inside range is not also called ignored', () => {
  const data = '{ {{ range .Values.hosts }}{{ . }}: "{{ .Values.port }}", {{ end }} }'
  const { findings } = search(chart('port: 80\nhosts: []\n  # - www', { a: configMap('a', data) }))
  expect(findings.map(({ rule }) => rule)).toEqual(['helm-render'])
})

test('a candidate with a static warning is simulated', () => {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: a}
spec:
  containers: [{name: a, image: "busybox:1.36", command: [sh, -c, exit 1]}]`
  const repeatedKey = configMap('b', '\n  a: b\n  a: c')
  const files = chart('x: false', { a: PLAIN, b: when('.Values.x', repeatedKey), c: when('.Values.x', pod) })
  const rules = search(files, { static: false }).findings.map(({ ruleName }) => ruleName)
  expect(rules).toEqual(expect.arrayContaining(['duplicate-key', 'not-ready']))
})
