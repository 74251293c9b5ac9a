// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the inputs have variables of envsubst and Flux
/** Files and queries inside manifests, through the whole check. */
import { expect, test } from 'vitest'
import { configMap, embeddedProblemsIn, groups, prometheusRule } from '../../../../tests/helpers/embedded-files.ts'

const secret = (key, text) => `apiVersion: v1\nkind: Secret\nmetadata: {name: app}\ndata:\n  ${key}: ${btoa(text)}\n`

const places = async (files, ...args) =>
  (await embeddedProblemsIn(files, ...args)).map(({ place }) => `${place.file}:${place.line}`)

test.each([
  ['a.json', '5m{\n"a": 1\n}', 1],
  ['a.json', '{\n"a": 1,\n}', 3],
  ['a.json', '{\n"a": "{{pod}} $x"\n"b": 1\n}', 3],
  ['a.json', '{\n"a": ${A},\n"b": 1\n"c": 1\n}', 4],
  ['a.json', '{"a": 1}\n{"a": 2}\n{"a" 3}', 3],
  ['a.yaml', 'a: 1\n---\nb: 1\n  c: 2', 4],
  ['a.yml', 'a: *missing', 1],
  ['a.toml', '[a]\nb = text', 2],
  ['a.xml', '<a>😀😀😀😀\n<b>\n</a>', 3],
  ['a.xml', '<a>\n<b>\n</a>', 3],
  ['a.xml', '<?xml version="1.0"?>\n<a/>\n<b/>', 3],
  ['a.xml', 'text\n<a/>', 1],
  ['a.json', '{"a": 1}\n"b"', 2],
])('%s with %j is invalid at line %i', async (key, text, line) => {
  expect(await places({ 'app.yaml': configMap(key, text) })).toEqual([`app.yaml:${5 + line}`])
})

test.each([
  ['a.json', ''],
  ['a.json', '// why\n{"a": 1,}'],
  ['a.json', '{"a": 1}\n{"a": 2}'],
  ['a.json', '{"a": ${A}, "b": __MTU__, "c": $C, "d": NODE_ID, "e": "{{ env "E" }}"}'],
  ['a.json', '['.repeat(50_000) + ']'.repeat(50_000)],
  ['appsettings.json', '{"a": 1,}'],
  ['a.yaml', '%YAML 1.2\n---\na: !secret b\na: !!python/name:x\n---\nc: 1'],
  ['a.yaml', 'a: 1\n{{ if .B }}\nb: 1\n{{ end }}'],
  ['a.yaml', '{% for a in b %}\n- {{ a }}\n{% endfor %}'],
  ['a.toml', 'a = ${A}\nb = 9223372036854775807'],
  ['a.xml', '<a/>\n<b>&nbsp;</b>'],
  ['a.xml', '<?xml version="1.0"?>\n<a/>'],
  ['a.yaml', 'a: "\\/"\nb: [c:, d]'],
  ['a.json', '{\n${SECTIONS}\n"a": 1,\n"b": 1\n"c": 1\n}'],
  ['a.json.tmpl', '{"a" 1}'],
])('dialect or template %# in %s is accepted', async (key, text) => {
  expect(await embeddedProblemsIn({ 'app.yaml': configMap(key, text) })).toEqual([])
})

test.each(['changeme', '<your key file>', 'ENC[AES256_GCM,data:abc,type:str]', '\0GITCRYPT\0{'])(
  'the Secret value %j is not a file',
  async (text) => expect(await embeddedProblemsIn({ 'app.yaml': secret('a.json', text) })).toEqual([]),
)

test.each([
  ['a.json', '{"a": hunter2}'],
  ['a.yaml', 'a: *hunter2\nb: 1'],
  ['a.toml', 'hunter2 = 1\nhunter2 = hunter2'],
  ['a.xml', '<hunter2></a>'],
  ['rules', groups('hunter2(a)').replace('Down', 'hunter2')],
])('the finding about %s of a Secret quotes nothing', async (key, text) => {
  const findings = await embeddedProblemsIn({ 'app.yaml': secret(key, text) })
  expect(findings).toHaveLength(1)
  expect(JSON.stringify(findings)).not.toContain('hunter2')
})

const generated = (folder, generator, text) => ({
  [`${folder}/kustomization.yaml`]: `${generator}:\n- name: app\n  files: [settings=input]\n`,
  [`${folder}/input`]: text,
})

test.each([
  ['configMapGenerator', '{\n"a": 1\n}', '{\n"a" 1\n}', ['new/input:2']],
  ['secretGenerator', '{\n"a": 1\n}', '{\n"a" 1\n}', ['new/input:2']],
  ['configMapGenerator', '{\n"a": 1\n}', '{\n"a": 1 // why\n}', ['new/input:2']],
  ['configMapGenerator', 'a: 1\nb: 2', 'a: 1\n b: 2', ['new/input:2']],
  ['configMapGenerator', '[a]\nb = "c"', '[a]\nb = "c', ['new/input:2']],
  ['configMapGenerator', '<a>\n</a>', '<a>\n</b>', ['new/input:2']],
  ['configMapGenerator', '{"a": 1}', 'a: 1\nb: 2', []],
  ['configMapGenerator', '[a]\nb = 1', '[a]\nb = c', []],
  ['configMapGenerator', '- a: 1\n  b: 2', '- a: 1\n   b: 2', ['new/input:2']],
  ['configMapGenerator', '- a\n- b', '- a\n- "b', []],
  ['configMapGenerator', 'Dear user: hello\nb: 2', 'Dear user: hello\n b: 2', []],
  ['configMapGenerator', '<html>\n</html>', '<html>\n<br></html>', []],
  ['configMapGenerator', '// why\n{"a": 1}', '// why\n{"a": 1,}', []],
  ['configMapGenerator', '{\n"a": 1 // why\n}', '{\n"a": 2 // why\n}', []],
  ['configMapGenerator', 'Note: open', 'Note: closed: sorry', []],
])('a file of a %s changes from %j to %j', async (generator, before, after, expected) => {
  const files = { ...generated('old', generator, before), ...generated('new', generator, after) }
  expect(await places(files, 'new', '--base', 'old')).toEqual(expected)
})

test.each([
  ['{\n{{- if false }}\n"z": 0,\n{{- end }}\n"a": 1\n"b": {{ 2 }}\n}', 'templates/app.yaml:11'],
  ['{{- .Files.Get "files/a.json" | nindent 4 }}', 'files/a.json:2'],
])('the template %j is located', async (text, place) => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
    'templates/app.yaml': configMap('a.json', text),
    'files/a.json': '{\n"a" 1\n}',
  }
  expect(await places(files)).toEqual([place])
})

test('the dummy value for a variable of Flux is not an error', async () => {
  const kustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: app, namespace: flux-system}
spec:
  interval: 1m
  prune: true
  path: ./app
  targetNamespace: default
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: unknown}]}
`
  const files = { 'clusters/one/app.yaml': kustomization, 'app/app.yaml': configMap('a.json', '{\n"a": ${LIST}\n}') }
  expect(await embeddedProblemsIn(files)).toEqual([])
})

test.each([
  ['sum(up', 'unclosed-bracket'],
  ['sum(up))', 'unmatched-bracket'],
  ['up{a="b}', 'unclosed-string'],
  ['up >', 'unexpected-end'],
  ['up{a=b}', 'unexpected-text'],
  ['rat(up[5m])', 'unknown-function'],
  ['up{a=~"b\\.c"}', 'unknown-escape'],
  ['up{a=~"*b"}', 'invalid-regexp'],
  ['rate(up)', 'missing-range'],
  ['sum(up[5m])', 'unexpected-range'],
  ['rate(sum(up)[5m])', 'misplaced-range'],
  ['rate(a + b[5m])', 'unexpected-range'],
  ['topk(up)', 'argument-count'],
  ['sum(up]', 'unclosed-bracket'],
  ['up[5m] > 1', 'unexpected-range'],
  ['up + 1 (2)', 'unexpected-text'],
  ['up{a=~`(b`}', 'invalid-regexp'],
  ['up{a=~"(b\\\\.c"}', 'invalid-regexp'],
  ['max_over_time(rate(up[5m])[1h:])', undefined],
  ['rate((up[5m]))', undefined],
  ['up{a=~`b\\.c`}', undefined],
  ['up{a=~`\\\\(b)`}', undefined],
  ['up{a=~"\\\\(b"}', undefined],
  ['up{a=~"\\x28(b"}', undefined],
  ['up{a=~"(b|c).*"}', undefined],
  ['up{a=~"(${B}"}', undefined],
  ['up{a="(b"}', undefined],
  ['{{ if .A }}sum({{ end }}up', undefined],
  ['rate(up{a="{{ .A }}"})', undefined],
  ['sum(up{{a}', 'unclosed-bracket'],
  ['sum(up > ${LIMIT}', 'unclosed-bracket'],
  ['${QUERY}', undefined],
  ['holt_winters(up[5m], 0.5, 0.5)', undefined],
  ["rate(up[5m] offset 1h) > 1. # it's (fine", undefined],
  ['sum(rate({app="a"} |= "error" [5m])) > 1', undefined],
  ['up > ${LIMIT}', undefined],
])('the query %s has the error %s', async (query, type) => {
  const findings = await embeddedProblemsIn({ 'app.yaml': prometheusRule(query) })
  expect(findings.map(({ cause }) => cause.type)).toEqual(type ? [type] : [])
})

test('an error is at its line of the query', async () => {
  const query = 'up\nand\nrate(up)'
  expect(await places({ 'app.yaml': prometheusRule(query) })).toEqual(['app.yaml:12'])
  expect(await places({ 'app.yaml': configMap('alerts', groups(query)) })).toEqual(['app.yaml:13'])
})

test('the rules of vmalert may be MetricsQL', async () => {
  const rules = configMap('a.yaml', groups('rate(up) default 0')).replace('name: app', 'name: vmalert')
  expect(await embeddedProblemsIn({ 'app.yaml': rules })).toEqual([])
})

test('the visible queries of a dashboard are checked', async () => {
  const targets = [{ expr: 'sum(up{$filter}))' }, { expr: 'rate(up[$__interval])' }, { expr: '(', hide: true }]
  const json = JSON.stringify({ panels: [{ targets, datasource: { type: 'prometheus' } }] }, null, 1)
  const dashboard = configMap('json', json)
    .replace('v1\nkind: ConfigMap', 'grafana.integreatly.org/v1beta1\nkind: GrafanaDashboard')
    .replace('data:\n', 'spec:\n')
  expect(await places({ 'app.yaml': dashboard })).toEqual(['app.yaml:11'])
})

test('only the first invalid queries of a file are located', async () => {
  const panels = Array.from({ length: 60 }, (_, index) => ({ title: `p${index}`, targets: [{ expr: '(' }] }))
  expect(
    await embeddedProblemsIn({ 'app.yaml': configMap('a.json', JSON.stringify({ panels }, null, 1)) }),
  ).toHaveLength(50)
})

test.each([`{{ ${'x '.repeat(2000)}}}`, `\${A:-${'x'.repeat(2000)}}`])(
  'long placeholder %# is recognised',
  async (text) => {
    expect(await embeddedProblemsIn({ 'app.yaml': configMap('a.json', `{"a": ${text}}`) })).toEqual([])
  },
)

test.each([
  ['a.json', '{"a": 1}', '{"a": 2}', []],
  ['a.json', '{"a": 1}', '{"a" 1}', ['not-named-format']],
  ['a.json', '{\n"a": 1\n}', '{\n"a": 1 // why\n}', ['stopped-parsing']],
  ['a.json5', '{"a": 1}', '{"a" 1}', []],
  ['a.txt', 'a: 1\nb: 2', 'a: 1\n b: 2', []],
])('the key %s changes from %j to %j', async (key, before, after, causes) => {
  const files = { 'old/app.yaml': configMap(key, before), 'new/app.yaml': configMap(key, after) }
  expect((await embeddedProblemsIn(files, 'new', '--base', 'old')).map(({ cause }) => cause.type)).toEqual(causes)
})

test('a key that a change adds has no format to keep', async () => {
  const files = { 'old/app.yaml': configMap('a', '{"a": 1}'), 'new/app.yaml': configMap('b', '{"a" 1}') }
  expect(await embeddedProblemsIn(files, 'new', '--base', 'old')).toEqual([])
})

const BROKEN_JSON = btoa('{"a" 1}')
const objectWith = (kind, fields, apiVersion = 'v1') =>
  JSON.stringify({ apiVersion, kind, metadata: { name: 'app' }, ...fields })

test.each([
  ['binaryData', objectWith('ConfigMap', { binaryData: { 'a.json': BROKEN_JSON } }), 1],
  ['stringData', objectWith('Secret', { stringData: { 'a.json': '{"a" 1}' } }), 1],
  [
    'data that stringData overrides',
    objectWith('Secret', { data: { 'a.json': BROKEN_JSON }, stringData: { 'a.json': '{}' } }),
    0,
  ],
  ['data that is not base64', objectWith('Secret', { data: { 'a.json': `${BROKEN_JSON}!` } }), 0],
  ['a dashboard without JSON', objectWith('GrafanaDashboard', { spec: {} }, 'grafana.integreatly.org/v1beta1'), 0],
  ['spec.json of another kind', objectWith('Widget', { spec: { json: '{"a" 1}' } }, 'example.com/v1'), 0],
])('the invalid files in %s', async (_, text, count) => {
  expect(await embeddedProblemsIn({ 'app.yaml': text })).toHaveLength(count)
})

const ALERT = { alert: 'Down', expr: 'up >' }
const ruleFile = (rules, group = {}) => JSON.stringify({ groups: [{ name: 'web', rules, ...group }] })
const dashboardFile = (targets, panel = {}) => JSON.stringify({ panels: [null, { targets, ...panel }] })

test.each([
  ['an alert after rules without a query or a name', ruleFile([null, { alert: 'A' }, { expr: 'up >' }, ALERT]), 1],
  ['a group of another type', ruleFile([ALERT], { type: 'graphite' }), 0],
  ['a rule file after a broken and an empty document', `a: [\n---\n---\n${ruleFile([ALERT])}`, 1],
  [
    'a query after targets without one',
    dashboardFile([null, {}, { expr: ' ' }, { expr: 'up >' }], { datasource: { type: 'prometheus' } }),
    1,
  ],
  ['a balanced query for an unknown data source', dashboardFile([{ expr: 'up >' }]), 0],
  ['a dashboard that is not JSON', '{"panels": [{"expr" 1}]}', 0],
])('the invalid queries in %s', async (_, text, count) => {
  expect(await embeddedProblemsIn({ 'app.yaml': configMap('file', text) })).toHaveLength(count)
})

test('a PrometheusRule of another API group has no queries', async () => {
  expect(
    await embeddedProblemsIn({ 'app.yaml': prometheusRule('up >').replace('monitoring.coreos.com', 'example.com') }),
  ).toEqual([])
})
