import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { CHART, checkYaml, configMapYaml, HOLDS } from './fixtures.ts'
import { hasCounterexample, runChecks } from './run-checks.ts'

const BROKEN = 'expect: [{steady: 1 / 0}]'
const FILES = {
  ...CHART,
  'a.yaml': configMapYaml('a'),
  'empty.yaml': '',
  'invalid.yaml': 'a: [',
  'web.yaml': deployment({ replicas: 1, image: 'nginx:latest' }),
  'secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}',
  'widget.yaml': 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}',
}

function runAll(specs: readonly string[], flags = {}) {
  const text = specs.map((spec) => checkYaml(`duration: 1s, ${spec}`)).join('---\n')
  return runChecks(memoryFiles({ ...FILES, 'check.yaml': text }), [{ path: 'check.yaml', text }], {
    paths: ['.'],
    seed: 1,
    lints: { all: false },
    page: 'page#old',
    ...flags,
  })
}

const run = (spec: string, flags = {}) => runAll([spec], flags)[0]

test.each([
  ['a.yaml', false, true, 'The link contains the objects and files from check.yaml, a.yaml.'],
  [
    'secret.yaml',
    true,
    true,
    'The link contains the objects and files from check.yaml, secret.yaml, including Secrets.',
  ],
  [
    'secret.yaml',
    false,
    false,
    'The link that replays this in the browser would contain a Secret or a credential. Add --link-secrets to print it.',
  ],
])('a failure with %s and --link-secrets=%s has a link: %s', (file, linksSecrets, hasLink, note) => {
  const result = run(`manifests: [${file}], expect: [{steady: 1 / 0, within: 1s}]`, { linksSecrets })
  const [unusedField, { because }] = result.findings
  expect([because.at(-1), /: page#s=[\w-]+$/.test(because.at(-2)), 'shared' in result]).toEqual([
    note,
    hasLink,
    hasLink,
  ])
  expect(unusedField.because).toBeUndefined()
})

test('a failure with a controller of the user has no link', () => {
  const controllers = { names: ['backup'], bundled: [], start: (world) => world }
  const result = run(`controllers: [backup], ${BROKEN}`, {
    environment: { config: DEFAULT_CONFIG, existing: [], controllers },
  })
  expect([hasCounterexample(result), result.shared]).toEqual([true, undefined])
})

test.each([
  ['.', undefined],
  ['check.yaml', ['a.yaml']],
])('when %s is checked, the files outside it are %j', (path, outside) => {
  expect(run(`manifests: [a.yaml], ${HOLDS}`, { paths: [path] }).outsideFiles).toEqual(outside)
})

test('progress counts the runs', () => {
  const lines = []
  run(HOLDS, { runs: 2, onProgress: (line) => lines.push(line) })
  expect(lines).toEqual(['check.yaml: run 1 of 2…', 'check.yaml: run 2 of 2…'])
})

test.each([
  [
    'few Checks share the time',
    { wholeChecksFrom: 3 },
    [
      { id: 2, timeShares: 2 },
      { id: 3, timeShares: 1 },
    ],
  ],
  ['many Checks are one batch', { wholeChecksFrom: 2 }, [{ id: 1, count: 2 }]],
  ['a finished Check is skipped', { isDone: (id) => id === 2 }, [{ id: 3 }]],
])('%s', (_, executor, expected) => {
  const batches = []
  const results = (batch) => {
    batches.push(batch)
    return []
  }
  runAll([HOLDS, HOLDS], { executor: { ...executor, results } })
  expect(batches).toMatchObject(expected)
})

test.each([
  ['images: [{match: web}], steps: [{image: web, startup: 1s}]', 1, []],
  ['steps: [{image: web, startup: 1s}]', 0, ['unknown-image-rule']],
  ['manifests: [empty.yaml]', 0, ['empty-manifests']],
  ['manifests: [invalid.yaml]', 0, []],
  ['steps: [{run: cat hello.yaml}, {fault: PodDeletion, target: a, mayFail: true}]', 1, ['sample-file-used']],
  ['steps: [{run: cat web.yaml}]', 1, []],
  ['steps: [{run: echo > hello.yaml}]', 1, []],
  ['steps: [{run: echo other.yaml}]', 1, []],
])('a Check with {%s} runs %i times, and its mistakes are %j', (spec, runs, mistakes) => {
  const result = run(`${spec}, ${HOLDS}`)
  expect([
    result.runs,
    result.findings.filter(({ rule }) => rule === 'invalid-check').map(({ cause }) => cause.type),
  ]).toEqual([runs, mistakes])
})

test.each([
  ['nodes: [{count: 2}]', 'nodes.size() == 2'],
  ['manifests: [web.yaml]', 'runningPods().size() == 1'],
  ['manifests: [web.yaml], steps: [{run: kubectl delete deploy web}]', '!ready && runningPods() == []'],
  ['manifests: [{chart: chart}], steps: [{run: date}]', 'secrets.size() == 0'],
  ['manifests: [{chart: chart, release: web}], steps: [{run: helm uninstall web}]', 'ready'],
  ['manifests: [a.yaml], steps: [{run: date}]', 'has(configmaps[0].metadata.annotations)'],
  ['manifests: [a.yaml]', '!has(configmaps[0].metadata.annotations)'],
])('with {%s}, eventually %s', (spec, condition) => {
  expect(run(`${spec}, expect: [{eventually: "${condition}"}]`).expectations).toMatchObject([{ verdict: 'held' }])
})

test.each([
  ['ready', ['Widget a']],
  ['true', []],
])('the condition %s leaves out the readiness of %j', (condition, subjects) => {
  const { assumptions } = run(`manifests: [a.yaml, widget.yaml], expect: [{always: "${condition}"}]`)
  expect(assumptions.filter(({ topic }) => topic === 'behavior').map(({ subject }) => subject)).toEqual(subjects)
})

test('the manifests of a Check are linted', () => {
  expect(run(`manifests: [web.yaml], ${HOLDS}`, { lints: { all: false, 'latest-tag': true } })).toMatchObject({
    linted: ['web.yaml'],
    findings: [{ rule: 'latest-tag' }],
  })
})

test('a Check does not start if its manifests are not ready within --timeout', () => {
  const { findings } = run(`manifests: [web.yaml], ${HOLDS}`, { timeout: 1 })
  expect(findings).toMatchObject([{ object: 'Deployment default/web' }, { cause: { type: 'deployment-failed' } }])
  expect(findings[1].cause.seed).toBeUndefined()
})
