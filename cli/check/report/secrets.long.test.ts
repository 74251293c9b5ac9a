/** No format shows the value of a Secret, and masking leaves the rest of a report readable. */
import { describe, expect, test } from 'vitest'
import { readManifests } from '../../../engine/check/load/files/read-manifests.ts'
import { secretsOf } from '../../../engine/check/load/secrets/secrets.ts'
import { lineReader } from '../../../engine/check/report/wording/source-lines.ts'
import { outputsOf } from '../../../tests/helpers/report-outputs.ts'

const secret = (data) => `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {${data}}\n`

const configMap = (rest) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n${rest}\n`

describe('reports', () => {
  test("a copy in the API server's message and in the quoted line", async () => {
    const copy = configMap('  labels: {a: first marker!}')
    const { text, all } = await outputsOf({ 'app/a.yaml': `${secret('a: first marker!')}---\n${copy}` })
    expect(text).toContain('Invalid value: "***"')
    expect(text).toContain('labels: {a: ***}')
    expect(all).not.toContain('first marker')
  })

  test('the literals in the conditions of an invalid Check', async () => {
    const check = `apiVersion: kubefold/v1
kind: Check
metadata: {name: c}
spec:
  manifests: [../db.yaml]
  expect:
  - always: "secrets.all(s, s.data['a'] != '${btoa('x1hunter')}' &&"
  - never: "configmaps.exists(c, c.data.a.contain('x1hunter'))"
  - always: "pods.all(p, p.spec.containers[0].env.all(e, e.name != 'DB_PASSWORD' || e.value != 'x2hunter')"
`
    const { text, all } = await outputsOf({ 'db.yaml': secret('a: x1hunter'), 'app/check.yaml': check }, undefined, {
      isStatic: false,
    })
    expect(text).toContain('never: "configmaps.exists(c, c.data.a.contain(…"')
    for (const value of ['x1hunter', btoa('x1hunter'), 'x2hunter']) expect(all).not.toContain(value)
  })

  test('masking does not change the entry of a baseline', async () => {
    const copy = { 'app/a.yaml': configMap('  labels: {a: first marker!}') }
    const { baseline } = (await outputsOf(copy, undefined, { writesBaseline: true })).report
    const contents = { ...copy, 'app/b.yaml': secret('a: first marker!'), 'baseline.json': baseline }
    const { report, all } = await outputsOf(contents, undefined, { baseline: 'baseline.json' })
    expect(report.applications[0].accepted).toMatchObject([
      { acceptedBy: 'baseline', message: expect.stringContaining('***') },
    ])
    expect(all).not.toContain('first marker')
  })

  const chart = (values) => ({
    'app/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}',
    'app/values.yaml': values,
    'app/templates/a.yaml': secret('a: {{ range .Values.password }}{{ end }} '),
  })
  test.each([
    ['an alias', { 'app/a.yaml': secret('a: *x1hunter') }],
    ['a tag', { 'app/a.yaml': secret('a: !!int x1hunter') }],
    ['values', chart('password: *x1hunter')],
    ['a template', chart('password: x1hunter')],
    ['literals', { 'app/kustomization.yaml': 'secretGenerator: [{name: a, literals: [a=hunter, x1hunter]}]' }],
    ['a patch', { 'app/kustomization.yaml': 'patches:\n- patch: |\n    stringData: {a: hunter' }],
    [
      'a patch with a path',
      { 'app/kustomization.yaml': 'patches: [{path: b.txt, patch: "stringData: {a: hunter}"}]', 'app/b.txt': '' },
    ],
  ])('input that does not build: %s', async (_name, contents) => {
    const { text, all } = await outputsOf(contents)
    expect(text).toContain('***')
    expect(all).not.toContain('hunter')
  })

  test('a Secret that only the base has', async () => {
    const revision = (value) => ({ 'app/a.yaml': configMap(`data: {a: ${value}, b: x}`) })
    const old = { ...revision('first-marker'), 'app/b.yaml': secret('a: first-marker') }
    const { text, all } = await outputsOf(revision('other'), old)
    expect(text).toContain('data.a: (secret value)')
    expect(all).not.toContain('first-marker')
  })

  test('a file of values shows those that the chart uses outside its Secrets', async () => {
    const { text } = await outputsOf({
      ...chart('login: one\nunread: two\nport: 99999\n'),
      'app/templates/a.yaml': secret('a: {{ .Values.login | sha256sum }} '),
      'app/templates/b.yaml':
        'apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n  - port: {{ .Values.port }}',
    })
    expect(text).toMatch(/1 \| login: \*\*\*\n +2 \| unread: \*\*\*\n +3 \| port: 99999/)
  })

  test("a chart's own message keeps the values that reach no Secret", async () => {
    const { text } = await outputsOf({
      ...chart('password: sunshine\nmode: turbo\n'),
      'app/templates/a.yaml': secret('a: {{ .Values.password }} '),
      'app/templates/b.yaml': '{{ fail (printf "mode %s rejects the password %s" .Values.mode .Values.password) }}',
    })
    expect(text).toContain('mode turbo rejects the password ***')
  })

  test("the plan names the changed keys of an Application's values", async () => {
    const revision = (values) => ({
      'app/a.yaml': `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a}\nspec:\n  project: default\n  destination: {name: in-cluster}\n  source:\n    repoURL: https://charts.example.com\n    chart: a\n    targetRevision: 1.0.0\n    helm:\n      values: ${JSON.stringify(values)}`,
      'app/kustomization.yaml': 'resources: [a.yaml]',
    })
    const { text } = await outputsOf(revision('mail: {login: two, port: 1}'), revision('mail: {login: one}'))
    expect(text).toContain('~ spec.source.helm.values.mail.login: (changed)')
    expect(text).toContain('+ spec.source.helm.values.mail.port: (added)')
  })

  test.each([
    ['a Secret', `${secret('a: first marker!')}---\n`, '[]'],
    ['a step that creates one', '', `[{run: "kubectl create secret generic db --from-literal='a=first marker!'"}]`],
  ])('the link to a counterexample with %s is printed only on request', async (_name, before, steps) => {
    const check = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n  runs: 1\n  steps: ${steps}\n  expect: [{eventually: 'false'}]`
    const contents = { 'app/a.yaml': `${before}${configMap('')}---\n${check}` }
    const options = { isStatic: false, page: 'http://localhost/' }
    const { all } = await outputsOf(contents, undefined, options)
    expect(all).toContain('Add --link-secrets')
    expect(all).not.toMatch(/#s=|first marker/)
    expect((await outputsOf(contents, undefined, { ...options, linksSecrets: true })).text).toContain('localhost/#s=')
  })

  test('a part of a Secret that is copied is masked in the plan', async () => {
    const revision = (word) => ({
      'app/a.yaml': `${secret(`a: "deployer:${word}"`)}---\n${configMap(`data: {a: ${word}}`)}`,
    })
    const { text, all } = await outputsOf(revision('tundraocelot'), revision('glacierwombat'))
    expect(text).toMatch(/ConfigMap default\/settings\n.*data.a: \(secret value\)/)
    expect(all).not.toMatch(/ocelot|wombat/)
  })

  test('a secret on which tpl fails', async () => {
    const { text, all } = await outputsOf({
      ...chart('login: tapir{{bassoon}}kumquat'),
      'app/templates/a.yaml': secret('a: {{ tpl .Values.login . }} '),
    })
    expect(text).toContain('function "***" not defined')
    expect(all).not.toMatch(/tapir|bassoon|kumquat/)
  })

  test('a value that the step of a Check gives to a chart', async () => {
    const steps = "[{run: 'helm install shop ./c --set login=osprey-gnocchi --wiat'}]"
    const contents = {
      'app/c/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}',
      'app/c/templates/a.yaml': secret('a: {{ .Values.login | quote }} '),
      'app/a.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n  runs: 1\n  steps: ${steps}\n  expect: [{always: 'true'}]\n---\n${configMap('')}`,
    }
    const { text, all } = await outputsOf(contents, undefined, { isStatic: false, paths: ['app/a.yaml'] })
    expect(text).toContain('--set login=***')
    expect(all).not.toMatch(/osprey|gnocchi/)
  })

  test('a password that is a common word', async () => {
    const { text } = await outputsOf({
      'app/a.yaml': `${secret('password: settings, token: value')}---\n${configMap('data: 1')}`,
    })
    expect(text).toContain('ConfigMap default/settings: data: Invalid value')
    expect(text).toContain('name: settings')
  })
})

describe('quoted source', () => {
  const data = 'a: "prefix-first-marker", b: "host=db;pwd=Second2", user: admin'
  const secrets = secretsOf({ manifests: readManifests(secret(data), 'a.yaml').manifests })
  const quoted = (source, file = 'a.yaml') => lineReader(() => source, { findings: [], secrets })(file)
  const shown = (fields) => quoted(`apiVersion: v1\n${fields}`).lines.slice(1).join('\n')

  test.each([
    ['a: first-marker # note', 'a: ***'],
    ['dsn: x/Second2/y', 'dsn: x/***/y'],
    [`a: ${btoa('prefix-first-marker')}`, 'a: ***=='],
    ['password: |\n  one\n  b: two\nnext: 1', 'password: |\n  ***\n  ***\nnext: 1'],
    ['a:\n- name: TOKEN\n  value: >-\n    one\n- name: B', 'a:\n- name: TOKEN\n  value: >-\n    ***\n- name: B'],
    ['a:\n- name: TOKEN\n  # note\n  value: one', 'a:\n- name: TOKEN\n\n  value: ***'],
    ['a: [{value: one, name: TOKEN}, {name: B, value: two}]', 'a: [{value: ***, name: TOKEN}, {name: B, value: two}]'],
    ['a: &b one\nenv: [{name: TOKEN, value: *b}]', 'a: &b ***\nenv: [{name: TOKEN, value: *b}]'],
    ['a: &labels {b: c}\nd: *lables\ne: *one', 'a: &labels {b: c}\nd: *lables\ne: ***'],
    [
      'helmChartInflationGenerator: [{valuesLocal: {a: one}}]',
      'helmChartInflationGenerator: [{valuesLocal: {a: ***}}]',
    ],
    [
      'a: &a {b: c}\nd: [--e, {!!merge <<: *a}]\nf: {name: {!!merge <<: *a}}',
      'a: &a {b: c}\nd: [--e, {!!merge <<: *a}]\nf: {name: {!!merge <<: *a}}',
    ],
    ['variables: {A: one}', 'variables: {A: ***}'],
    ['helm:\n  parameters: [{name: a.b, value: one}]', 'helm:\n  parameters: [{name: a.b, value: ***}]'],
    ['a:\n- --password\n- one', 'a:\n- --password\n- ***'],
    ['a: [--password, one, --token=two, --user, bob]', 'a: [--password, ***, --token=***, --user, bob]'],
    ['spec:\n  interval: 1m\n  values: {a: one, b: true}', 'spec:\n  interval: 1m\n  values: {a: ***, b: true}'],
    ['a: one\n b: two\nc: |\n  d: three\ne:\n- four', 'a: ***\n b: ***\nc: |\n  ***\ne:\n- ***'],
    [
      'a: |\n  -----BEGIN PRIVATE KEY-----\n  one\n  -----END PRIVATE KEY-----',
      'a: |\n  -----BEGIN PRIVATE KEY-----\n  ***\n  -----END PRIVATE KEY-----',
    ],
    ['x/last-applied-configuration: |\n  {"a":1}\nb: 1', 'x/last-applied-configuration: |\n  ***\nb: 1'],
    ['existingSecret: db\nsecret:\n  secretName: db', 'existingSecret: db\nsecret:\n  secretName: db'],
  ])('%j', (source, expected) => expect(shown(source)).toBe(expected))

  test.each([
    ['postgres://app:one@db/x?sig=two', 'dsn: postgres://app:one@db/x?sig=two', 'dsn: ***'],
    ['user=bob password=one', 'dsn: user=bob password=one', 'dsn: ***'],
    ['supersecret', 'run: redis-cli -a supersecret ping', 'run: redis-cli -a *** ping'],
    ['one&two', 'a: {"b":"one\\u0026two"}', 'a: {"b":***}'],
    ['first-marker', `a: ${btoa('bob:first-marker')}`, 'a: Ym9iOm***g=='],
    ['unused', 'a: redis://app:one@two@db/0', 'a: redis://app:***@db/0'],
    ['unused', 'a: oci://host:5000/chart@sha256:1', 'a: oci://host:5000/chart@sha256:1'],
  ])('the password %j and %j', (password, source, expected) => {
    const known = secretsOf({ manifests: readManifests(secret(`password: "${password}"`), 'a.yaml').manifests })
    expect(lineReader(() => configMap(source), { findings: [], secrets: known })('a.yaml').lines[4]).toBe(expected)
  })

  test('a user name is masked in a file of values, and is a coincidence in a manifest', () => {
    expect(quoted('a: "admin"', 'values.yaml').lines).toEqual(['a: ***'])
    expect(shown('a: "admin"\nb: the admin page')).toBe('a: "admin"\nb: the admin page')
  })

  test('a baseline is quoted with its entries', () => {
    const baseline = '{"kubefoldBaseline": 1, "findings": [{"rule": "latest-tag"}]}'
    expect(quoted(baseline, 'baseline.json').lines).toEqual([baseline])
  })

  test('a template keeps its actions, and a caret stays under its field', () => {
    const template =
      'apiVersion: v1\n{{- if .Values.a }}\nb: {{ .Values.b }}\ntoken: {{ .Values.c | default "one" }}\n{{- end }}'
    expect(quoted(template, 'c/templates/a.yaml').lines).toEqual(
      template.replace(/token: .*/, 'token: {{ .Values.c | default *** }}').split('\n'),
    )
    const { lines, columnOf } = quoted('apiVersion: v1\na: {password: a-long-password, port: x}')
    expect(lines[1].slice(columnOf(1, 'a: {password: a-long-password, '.length))).toBe('port: x}')
  })

  test("the address in one of Argo CD's repository Secrets stays readable", () => {
    const repository = secret('url: "https://charts.example.com", password: first-marker').replace(
      '{name: db}',
      '{name: db, labels: {argocd.argoproj.io/secret-type: repository}}',
    )
    const { mask } = secretsOf({ manifests: readManifests(repository, 'a.yaml').manifests })
    expect(mask('https://charts.example.com/web first-marker')).toBe('https://charts.example.com/web ***')
  })

  test('a value that a message has cut short', () => {
    expect(secrets.mask('Invalid value: "prefix-first...')).toBe('Invalid value: "***...')
  })
})

test('a Secret with all the values of a chart hides no constant of the API, and its checksum is masked', () => {
  const secrets = secretsOf({
    manifests: readManifests(secret('values: "type: Recreate, word: Sunshine"'), 'a.yaml').manifests,
  })
  const source = `apiVersion: v1\ntype: Recreate\nword: Sunshine\nchecksum/secret-core: ${'a'.repeat(64)}`
  const { lines } = lineReader(() => source, { findings: [], secrets })('a.yaml')
  expect(lines).toEqual(['apiVersion: v1', 'type: Recreate', 'word: ***', 'checksum/secret-core: ***'])
})

describe('masking does not hide the mistake', () => {
  const chart = (value) => ({
    'app/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}',
    'app/templates/a.yaml': configMap(`data:\n  a: ${value}`),
  })

  test('an action whose braces are split is shown in the message and in the quoted line', async () => {
    const { text } = await outputsOf(chart('{ { .Values.owner } }'))
    expect(text).toContain('a: { { .Values.owner } }')
    expect(text).toContain('{".Values.owner":')
  })

  test.each([
    ['{ { .Values.a | default "hunter2" } }', 'a: { { .Values.a | default *** } }'],
    ['{ { hunter2 } }', 'a: { { *** } }'],
  ])('the value in %s stays hidden', async (value, shown) => {
    const { text, all } = await outputsOf(chart(value))
    expect(text).toContain(shown)
    expect(all).not.toContain('hunter2')
  })
})

describe('a Check that fails', () => {
  const VALUE = 'Zq7madeupX9wk'
  const failed = (fields, others, paths = ['app/check.yaml']) => {
    const check = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n  runs: 1\n  ${fields}\n  expect: [{eventually: 'false'}]`
    return outputsOf({ 'app/check.yaml': check, ...others }, undefined, {
      isStatic: false,
      paths,
      page: 'http://localhost/',
    })
  }
  const chart = {
    'app/c/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}',
    'app/c/templates/a.yaml': secret('a: {{ .Values.login | default "x" | quote }} '),
    'app/c/templates/b.yaml': configMap('data: {mode: {{ .Values.mode }} }'),
  }

  test.each(['login', 'logon'])('shows no value that `set` gives to %s, and shows the others', async (key) => {
    const { text, all } = await failed(`manifests: [{chart: c, set: [${key}=${VALUE}, mode=turbo-mode]}]`, chart)
    expect(text).toContain(`set: [${key}=***, mode=turbo-mode]`)
    expect(all).not.toContain(VALUE)
  })

  test('shows no value that a step writes to a Secret', async () => {
    const step = JSON.stringify(`kubectl patch secret db -p '{"data":{"a":"${btoa(VALUE)}"}}'`)
    const { text, all } = await failed(`manifests: [a.yaml]\n  steps: [{run: ${step}}]`, {
      'app/a.yaml': secret('a: b'),
    })
    expect(text).toContain('kubectl patch secret db')
    expect(all).not.toContain(btoa(VALUE).slice(0, 8))
  })

  test.each([
    [`password: ${VALUE}`, false],
    [`url: "postgres://app:${VALUE}@db"`, false],
    ['password: ""', true],
    ['password: $(FROM_ELSEWHERE)', true],
    ['passwordFile: /etc/password', true],
  ])('with the setting `%s` has a link: %s', async (setting, hasLink) => {
    const { all } = await failed('manifests: [a.yaml]', { 'app/a.yaml': configMap(`data: {${setting}}`) })
    expect([all.includes('#s='), all.includes('Add --link-secrets')]).toEqual([hasLink, !hasLink])
  })
})
