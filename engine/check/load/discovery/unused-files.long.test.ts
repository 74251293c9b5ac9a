import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { check } from '../../../library/check.ts'
import { checkYaml, HOLDS } from '../../checks/fixtures.ts'
import { coverageOf } from '../../report/results/coverage.ts'
import { coverageProblem } from '../../report/results/coverage-problem.ts'
import { leftOutLines } from '../../report/wording/coverage-wording.ts'
import { verdictText } from '../../report/wording/wording.ts'
import { configMap } from './fixtures.ts'

type Files = Record<string, string>

const chartAt = (folder: string, data = ''): Files => ({
  [`${folder}/Chart.yaml`]: `{apiVersion: v2, name: ${folder.split('/').at(-1)}, version: 1.0.0}`,
  [`${folder}/values.yaml`]: 'level: debug\nvolumes: []\n',
  [`${folder}/templates/settings.yaml`]: `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  level: {{ .Values.level }}
  zone: {{ .Values.zone | default "a" }}
  ${data}
`,
})

const WEB = chartAt('web')
const VALUES = 'level: warn\n'
const PROD = { ...WEB, 'web/values-prod.yaml': VALUES }
const LEFT_OUT = 'Helm values that no check used'
const OTHER = 'not a Kubernetes manifest'

const skippedIn = async (files: Files, ...args: string[]): Promise<Record<string, string>> =>
  Object.fromEntries((await checkFiles(files, ...args)).skipped.map(({ file, reason }) => [file, reason]))

test('the last line counts a values file that no check used', async () => {
  expect(verdictText(await checkFiles(PROD, '.', '--static'), 0)).toBe('Passed: 1 file not checked')
})

test('the line about such a file says "accepted" only if the user has accepted something', async () => {
  expect(leftOutLines(await checkFiles(PROD, '.', '--static'))).toEqual([
    `Not checked: web/values-prod.yaml (${LEFT_OUT}). Next step: run kubefold check web --values web/values-prod.yaml`,
  ])
  const config = 'ignore: [{rule: unchecked-values, reason: unused}]'
  const ignored = await checkFiles({ ...PROD, 'kubefold.yaml': config }, '.', '--static')
  expect(leftOutLines(ignored)).toEqual([expect.stringMatching(/^Left out 1 file, as accepted: /)])
  const revisions = {
    ...chartAt('old'),
    ...chartAt('new'),
    'old/values-prod.yaml': VALUES,
    'new/values-prod.yaml': VALUES,
    'new/values.yaml': 'level: debug\n',
  }
  const change = await checkFiles(revisions, 'new', '--base', 'old', '--static')
  expect(leftOutLines(change)).toEqual([expect.stringMatching(/^Left out 1 file, as in the base: /)])
})

describe('a file that nothing uses', () => {
  test.each([
    ['web/values-prod.yaml', VALUES, LEFT_OUT],
    ['web/values-prod.yaml', 'levle: warn', LEFT_OUT],
    ['web/values-prod.yaml', 'level: [', LEFT_OUT],
    ['web/values/prod.yml', 'other: 1', LEFT_OUT],
    ['web/env/prod.yaml', VALUES, LEFT_OUT],
    ['prod/web.yaml', `${VALUES}computed: 1\nother: 2`, LEFT_OUT],
    ['web/prod.json', '{"level": "warn"}', LEFT_OUT],
    ['deploy/prod/values.yaml', VALUES, LEFT_OUT],
    ['environments/prod.yaml', 'zone: b\nlevle: warn', LEFT_OUT],
    ['environments/prod.yaml', 'level: [', LEFT_OUT],
    ['environments/test/web.yaml', `${VALUES}global: {a: 1}`, LEFT_OUT],
    ['web/values-prod.yaml', '# nothing yet\n', 'empty'],
    ['web/secrets.yaml', 'level: ENC[x]\nsops: {mac: x}', 'Helm values, encrypted with SOPS'],
    ['web/ci/small.yaml', VALUES, 'Helm values for tests or examples'],
    ['examples/small.yaml', VALUES, 'Helm values for tests or examples'],
    ['testdata/values.yaml', VALUES, 'test data'],
    ['grafana/values.yaml', 'adminUser: a\ndashboards: {}\nlevel: 1', 'values that fit no chart of the input'],
    ['compose.yaml', 'services: {a: {}}\nvolumes: {b: {}}', OTHER],
    ['web/artifacthub-repo.yml', 'owners: []', OTHER],
    ['web.yaml.j2', configMap('{{ name }}'), 'a template of another tool'],
    ['web.yaml.tpl', configMap('a'), 'a template of another tool'],
    ['nginx.conf.j2', 'listen {{ port }};', undefined],
    [
      'a.yaml',
      'apiVersion: apps/V1\nkind: Deploymnet\nmetadata: {name: a}',
      'an object without a valid apiVersion and kind',
    ],
  ])('%s with %j is %s', async (path, text, reason) => {
    const report = await checkFiles({ ...WEB, [path]: text }, '.', '--static')
    expect(report.skipped.map((one) => [one.file, one.reason])).toEqual(reason ? [[path, reason]] : [])
    const remedy = `run kubefold check web --values ${path}`
    expect(coverageOf(report).leftOut).toMatchObject(
      reason === LEFT_OUT ? [{ unit: 'file', names: [path], remedy }] : [],
    )
    expect(coverageProblem(report)).toBeUndefined()
  })

  test('of two charts with the same keys, the one that the path names is suggested', async () => {
    const report = await checkFiles({ ...WEB, ...chartAt('api'), 'prod/web-eu.yaml': VALUES }, '.', '--static')
    expect(report.skipped[0].remedy).toBe('run kubefold check web --values prod/web-eu.yaml')
  })

  test('naming a values file does not use it', async () => {
    expect(await skippedIn(PROD, 'web/values-prod.yaml', '--static')).toEqual({ 'web/values-prod.yaml': LEFT_OUT })
  })

  test('with sources in the Config, the remedy is an entry', async () => {
    const { skipped } = await checkFiles({ ...PROD, 'kubefold.yaml': 'sources: [{chart: web}]' }, '.', '--static')
    const remedy = 'add {chart: web, values: [web/values-prod.yaml]} to sources in kubefold.yaml'
    expect(skipped).toEqual([{ file: 'web/values-prod.yaml', reason: LEFT_OUT, remedy, isLeftOut: true }])
  })

  test('--require-coverage fails until the file is accepted or excluded', async () => {
    const problemWith = async (config: string): Promise<string | undefined> =>
      coverageProblem(await checkFiles({ ...PROD, 'kubefold.yaml': config }, '.', '--static', '--require-coverage'))
    expect(await problemWith('{}')).toContain('something was left out')
    expect(await problemWith('ignore: [{rule: unchecked-values, reason: old}]')).toBeUndefined()
    expect(await problemWith('exclude: [values-prod.yaml]')).toBeUndefined()
  })

  test.each([
    ['edits', 'level: info', undefined],
    ['keeps', VALUES, true],
  ])('if a change %s it, the base accepts the gap: %s', (_, old, accepted) => {
    const files = { ...chartAt('old/web'), ...chartAt('new/web'), 'old/prod.yaml': old, 'new/prod.yaml': VALUES }
    const { coverage } = check({ files, paths: ['new'] }, { base: 'old', static: true })
    expect(coverage.leftOut.map((gap) => [gap.names, gap.accepted])).toEqual([[['new/prod.yaml'], accepted]])
  })

  test('if a change takes it away from a Check, the gap is new', () => {
    const revision = (folder: string, values: string): Files => ({
      ...chartAt(`${folder}/web`),
      [`${folder}/prod.yaml`]: VALUES,
      [`${folder}/check.yaml`]: checkYaml(`duration: 1s, runs: 1, manifests: [{chart: web${values}}], ${HOLDS}`),
    })
    const files = { ...revision('old', ', values: [prod.yaml]'), ...revision('new', '') }
    const { coverage } = check({ files, paths: ['new'] }, { base: 'old' })
    expect(coverage.leftOut.map((gap) => [gap.names, gap.accepted])).toEqual([[['new/prod.yaml'], undefined]])
  })
})

const argoApplication = (file: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  destination: {server: 'https://kubernetes.default.svc', namespace: default}
  source: {repoURL: 'https://example.com/repo.git', path: web, helm: {valueFiles: [/${file}]}}
`

const fluxRelease = (file: string): string => `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: 'https://example.com/repo.git'}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: flux-system}
spec:
  interval: 1m
  chart: {spec: {chart: web, sourceRef: {kind: GitRepository, name: flux-system}, valuesFiles: [${file}]}}
`

const USERS: Record<string, (file: string) => Files> = {
  'the Config': (file) => ({ 'kubefold.yaml': `sources: [{chart: web, values: [${file}]}]` }),
  'Argo CD': (file) => ({ 'apps/web.yaml': argoApplication(file) }),
  Flux: (file) => ({ 'apps/web.yaml': fluxRelease(file) }),
  helmCharts: (file) => ({
    'kustomization.yaml': `helmGlobals: {chartHome: .}\nhelmCharts: [{name: web, valuesFile: ${file}}]`,
  }),
  'a Check': (file) => ({
    'check.yaml': checkYaml(`duration: 1s, runs: 1, manifests: [{chart: web, values: [${file}]}], ${HOLDS}`),
  }),
  'the step of a Check': (file) => ({
    'check.yaml': checkYaml(`duration: 1s, runs: 1, steps: [{run: helm install web ./web -f ${file}}], ${HOLDS}`),
  }),
}

describe.each(['web/values-prod.yaml', 'prod.yaml'])('%s is used, and the file beside it is not', (file) => {
  const files = { ...WEB, [file]: VALUES, 'web/values-dev.yaml': VALUES }
  const unused = { 'web/values-dev.yaml': LEFT_OUT }

  test('by --values', async () => expect(await skippedIn(files, '.', '--values', file)).toEqual(unused))

  test.each(Object.keys(USERS))('by %s', async (user) => {
    expect(await skippedIn({ ...files, ...USERS[user](file) }, '.')).toEqual(unused)
  })

  test('by a Check that does not run, which is a gap of its own', async () => {
    const report = await checkFiles({ ...files, ...USERS['a Check'](file) }, '.', '--static')
    expect(coverageOf(report).leftOut.map(({ names }) => names)).toEqual([['web/values-dev.yaml'], ['check.yaml']])
  })
})

test.each<[string, Files, ...string[]]>([
  [
    'values for a remote chart that has not been fetched',
    {
      'db.yaml': VALUES,
      'apps/db.yaml': argoApplication('').replace(
        / {2}source: .*/,
        `  sources:
  - {repoURL: 'https://charts.example.com', chart: db, targetRevision: 1.0.0, helm: {valueFiles: [$values/db.yaml]}}
  - {repoURL: 'https://example.com/repo.git', ref: values}`,
      ),
    },
  ],
  ['values for CI', { 'web/ci/a-values.yaml': VALUES }],
  ['.Files.Get', { ...chartAt('web', 'a: {{ .Files.Get "files/a.yaml" | quote }}'), 'web/files/a.yaml': VALUES }],
  ['.Files.Glob', { ...chartAt('web', '{{ (.Files.Glob "files/*").AsConfig }}'), 'web/files/a.json': '{}' }],
  [
    'a baseline',
    { 'known.json': '{"kubefoldBaseline": 1, "paths": ["."], "findings": []}' },
    '--baseline',
    'known.json',
  ],
  [
    'cluster.existing',
    { 'kubefold.yaml': 'cluster: {existing: [testdata/a.yaml]}', 'testdata/a.yaml': configMap('a') },
  ],
  [
    'a catalog of schemas',
    {
      'kubefold.yaml': "cluster: {crds: ['schemas/{{.ResourceKind}}.json']}",
      'schemas/widget.json': '{"type": "object", "properties": {"spec": {"type": "object"}}}',
      'a.yaml': 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}',
    },
  ],
  [
    'test data of a Check',
    {
      'check.yaml': checkYaml(`duration: 1s, runs: 1, manifests: [testdata], ${HOLDS}`),
      'testdata/a.yaml': configMap('a'),
    },
  ],
])('a file that is used is not skipped: %s', async (_, files, ...args) => {
  expect(await skippedIn({ ...WEB, ...files }, '.', ...args)).toEqual({})
})
