/** No format shows the value of a Secret, and masking leaves the rest of a report readable. */
import { describe, expect, test } from 'vitest'
import '../../../engine/parts/index.ts'
import { DEFAULT_CONFIG } from '../../../engine/check/config/config.ts'
import { IN_ORDER } from '../../../engine/check/executor.ts'
import { readManifests } from '../../../engine/check/manifests/manifest.ts'
import { checkSources } from '../../../engine/check/run.ts'
import { secretsOf } from '../../../engine/check/secrets/secrets.ts'
import { memoryFiles } from '../../../engine/check/sources/file-tree.ts'
import { reportFiles } from './files.ts'
import { lineReader } from './source-lines.ts'
import { reportText } from './text.ts'

const secret = (data) => `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {${data}}\n`

const configMap = (rest) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n${rest}\n`

/** All formats, and the results that a shard would record. */
async function outputsOf(contents, old, more = {}) {
  const recorded = []
  const executor = {
    *results(batch) {
      for (const item of IN_ORDER.results(batch)) {
        recorded.push(item)
        yield item
      }
    },
  }
  const common = { paths: ['app'], config: DEFAULT_CONFIG }
  const base = old && {
    ...{ ...common, info: { type: 'folder', name: 'old' }, files: memoryFiles(old), values: [] },
    nameOf: (path) => `old/${path}`,
  }
  const options = {
    ...common,
    base,
    executor,
    isStatic: true,
    seed: 1,
    timeout: 60_000,
    lints: { all: false },
    page: '',
    ...more,
  }
  const report = checkSources(memoryFiles(contents), options)
  const context = { readSource: (file) => contents[file] ?? old?.[file.slice('old/'.length)], page: '' }
  const files = reportFiles('a.json,a.md,a.sarif,a.xml,a.html').map(({ format }) => format(report, 1, context))
  const text = reportText(report, { ...context, color: false, verbose: true })
  return { report, text, all: [text, JSON.stringify(recorded), ...(await Promise.all(files))].join('\n') }
}

describe('reports', () => {
  test("a copy in the API server's message and in the quoted line", async () => {
    const copy = configMap('  labels: {a: first marker!}')
    const { text, all } = await outputsOf({ 'app/a.yaml': `${secret('a: first marker!')}---\n${copy}` })
    expect(text).toContain('Invalid value: "***"')
    expect(text).toContain('labels: {a: ***}')
    expect(all).not.toContain('first marker')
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
  const secrets = secretsOf(readManifests(secret(data), 'a.yaml').manifests)
  const shown = (source) => lineReader(() => source, { secrets })('values.yaml').join('\n')

  test.each([
    ['a: first-marker # note', 'a: ***'],
    ['a: "admin"\nb: the admin page', 'a: ***\nb: the admin page'],
    ['dsn: x/Second2/y', 'dsn: x/***/y'],
    [`a: ${btoa('prefix-first-marker')}`, 'a: ***=='],
    ['password: |\n  one\n  b: two\nnext: 1', 'password: |\n  ***\n  ***\nnext: 1'],
    ['- name: TOKEN\n  value: >-\n    one\n- name: B', '- name: TOKEN\n  value: >-\n    ***\n- name: B'],
    ['- --password\n- one', '- --password\n- ***'],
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
    ['one&two', 'a: {"b":"one\\u0026two"}', 'a: {"b":"***"}'],
    ['first-marker', `a: ${btoa('bob:first-marker')}`, 'a: Ym9iOm***g=='],
    ['unused', 'a: redis://app:one@two@db/0', 'a: redis://app:***@db/0'],
    ['unused', 'a: oci://host:5000/chart@sha256:1', 'a: oci://host:5000/chart@sha256:1'],
  ])('the password %j and %j', (password, source, expected) => {
    const known = secretsOf(readManifests(secret(`password: "${password}"`), 'a.yaml').manifests)
    expect(lineReader(() => configMap(source), { secrets: known })('a.yaml')[4]).toBe(expected)
  })

  test('a value that a message has cut short', () => {
    expect(secrets.mask('Invalid value: "prefix-first...')).toBe('Invalid value: "***...')
  })
})

test('a Secret with all the values of a chart hides no constant of the API, and its checksum is masked', () => {
  const secrets = secretsOf(readManifests(secret('values: "type: Recreate, word: Sunshine"'), 'a.yaml').manifests)
  const source = `type: Recreate\nword: Sunshine\nchecksum/secret-core: ${'a'.repeat(64)}`
  const lines = lineReader(() => source, { secrets })('values.yaml')
  expect(lines).toEqual(['type: Recreate', 'word: ***', 'checksum/secret-core: ***'])
})
