import { describe, expect, test } from 'vitest'
import { type Config, DEFAULT_CONFIG } from '../model/applications/config.ts'
import { findingText } from '../model/findings/finding.ts'
import { SCENARIO_NAMES } from '../model/runs/scenario-result.ts'
import { type ConfigInput, type ReadConfigOptions, readConfig } from './read.ts'

function configOf(input: string | ConfigInput, path?: string): Config {
  const result = readConfig(input, path)
  if ('findings' in result) throw new Error(result.findings.map(findingText).join('\n'))
  return result.config
}

function problemsOf(input: string | ConfigInput, options?: ReadConfigOptions): readonly string[] {
  const result = readConfig(input, 'kubefold.yaml', options)
  return 'findings' in result
    ? result.findings.map(({ place, message, fix }) => `${place.line}: ${message}. ${fix}`)
    : []
}

const GIBIBYTE = 1024 ** 3

describe('a valid Config', () => {
  test.each(['', '# nothing yet\n', '---\nkind: Config\n', '\uFEFFkind: Config\r\n', 'images:\ncluster:\n  nodes:\n'])(
    '%j gives the defaults',
    (text) => expect(configOf(text)).toEqual(DEFAULT_CONFIG),
  )

  test('a node pool has one node with 4 CPUs and 16Gi by default', () => {
    expect(configOf('cluster: {nodes: [{}]}').nodes).toEqual([
      { count: 1, milliCpu: 4000, memoryBytes: 16 * GIBIBYTE, zones: [], labels: {}, taints: [], resources: {} },
    ])
  })

  test('node pools keep words and numbers as strings, and take both forms of taints', () => {
    const { nodes } = configOf(`cluster:
  nodes:
  - cpu: 1.5
    ephemeralStorage: 1Gi
    pods: 30
    zones: [x, y, 1]
    labels: {spot: yes, gpu: true}
    resources: {nvidia.com/gpu: 2}
    taints: [a=b:NoSchedule, 'c:NoExecute', {key: d, value: e, effect: PreferNoSchedule}]`)
    expect(nodes![0]).toMatchObject({
      milliCpu: 1500,
      ephemeralBytes: GIBIBYTE,
      pods: 30,
      zones: ['x', 'y', '1'],
      labels: { spot: 'yes', gpu: 'true' },
      resources: { 'nvidia.com/gpu': '2' },
      taints: [
        { key: 'a', value: 'b', effect: 'NoSchedule' },
        { key: 'c', effect: 'NoExecute' },
        { key: 'd', value: 'e', effect: 'PreferNoSchedule' },
      ],
    })
  })

  test('image rules have parsed durations and quantities', () => {
    const { images } = configOf(`images:
- {match: a, startup: 1m30s, memory: 1Gi, cpu: {startup: 2, idle: 50m}, onSigterm: {exitAfter: 0}, listens: []}
- {match: b, container: c, startup: {from: 5s, to: 1m}, cpu: 100m, onSigterm: ignore, needs: ['db:5432'], pull: fails}`)
    expect(images).toEqual([
      {
        match: 'a',
        startup: 90_000,
        memoryBytes: GIBIBYTE,
        milliCpu: { startup: 2000, idle: 50 },
        onSigterm: { exitAfter: 0 },
        listens: [],
      },
      {
        match: 'b',
        container: 'c',
        startup: 60_000,
        minStartup: 5000,
        milliCpu: { startup: 100, idle: 100 },
        onSigterm: 'ignore',
        needs: ['db:5432'],
        pull: 'fails',
      },
    ])
  })

  test('lints take on and off with or without quotes, and booleans', () => {
    const { lints } = configOf("lints: {all: on, images: 'on', latest-tag: off, security: false}")
    expect(lints).toEqual({ all: true, images: true, 'latest-tag': false, security: false })
  })

  test.each([
    ['all', SCENARIO_NAMES],
    ['[drain, all]', SCENARIO_NAMES],
    ['drain', ['drain']],
    ['[rollout, drain, rollout]', ['drain', 'rollout']],
  ])('scenarios: %s', (text, names) => expect(configOf(`scenarios: ${text}`).scenarios).toEqual(names))

  test('paths are resolved against the folder of the file', () => {
    const text = `sources: [./, {chart: ../../web, values: [./prod.yaml], release: r, namespace: shop, name: web}]
cluster: {existing: [platform/, /etc/dump.yaml]}`
    expect(configOf(text, '../ops/kubefold.yaml')).toMatchObject({
      directory: '../ops',
      sources: [
        { path: '../ops' },
        { chart: '../../web', values: ['../ops/prod.yaml'], set: [], release: 'r', namespace: 'shop', name: 'web' },
      ],
      existing: ['../ops/platform', '/etc/dump.yaml'],
    })
  })

  test('an empty list of existing objects still describes the cluster', () => {
    expect(configOf('cluster: {existing: []}').existing).toEqual([])
  })

  test('a plain object is read like text', () => {
    expect(configOf({ images: [{ match: 'a', startup: '2s' }] }).images).toEqual([{ match: 'a', startup: 2000 }])
    expect(problemsOf({ images: [{ match: '' }] })).toEqual([
      '1: images[0].match: must not be empty. Give it a value, or remove it.',
    ])
  })
})

describe('an invalid Config', () => {
  const node = (fields: string): string => `cluster: {nodes: [{${fields}}]}`
  const image = (fields: string): string => `images: [{match: a, ${fields}}]`

  test.each([
    ['image: []', 'unknown field "image". Did you mean "images"?'],
    ['nodes: []', 'unknown field "nodes". Move it under "cluster".'],
    [
      'cluster: {size: 3}',
      'cluster: unknown field "size". Remove it. The fields here are version, nodes, nodeLabels, selfContained, assume, existing, snapshot, crds.',
    ],
    ['kind: Check', 'kind: must be Config, but is "Check"'],
    ['- a', 'must be a mapping, but is a list'],
    ['a: [', 'invalid YAML'],
    ['cluster:\n\tnodes: []', 'Indent with spaces, not tabs.'],
    ['```yaml\nkind: Config\n```', 'Remove the Markdown code fence'],
    ['exclude: []\nkind:\u00a0Config\nimages: []', 'Replace the no-break spaces'],
    ['kind: Config\n---\nkind: Config', '3: a Config is a single YAML document'],
    ['exclude: docs', 'exclude: must be a list, but is "***". For example, write `exclude: ['],
    ['exclude: [2024]', 'exclude[0]: must be a string, but is 2024. Put the value in quotes.'],
    ['sources: []', 'sources: must not be empty'],
    ['sources: [{}]', 'sources[0]: has neither "path" nor "chart"'],
    ['sources: [{path: a, chart: b}]', 'sources[0]: has both "path" and "chart"'],
    ['sources: [{path: a, values: [b]}]', 'sources[0].values: applies only to a Helm chart'],
    ['sources: [{chart: a, set: [b]}]', 'sources[0].set[0]: "***" assigns no value'],
    ['sources: [{path: a, namespace: Shop}]', '"Shop" is not valid as a namespace'],
    ['variables: {TAG: 1.10}', 'variables.TAG: YAML reads this value as the number 1.1. Put the value in quotes.'],
    ['variables: {a-b: c}', 'variables.a-b: is not a variable name'],
    ['lints: {latest-tg: off}', 'no lint or group with this name. Did you mean "latest-tag"?'],
    ['lints: {images: maybe}', 'lints.images: must be on, off, true or false, but is "maybe"'],
    ['scenarios: [drian]', 'Did you mean "drain"?'],
    ['cluster: {nodes: [{count: 5000}, {}]}', 'cluster.nodes: has 5001 nodes in all'],
    [node('count: 0'), 'cluster.nodes[0].count: must be at least 1, but is 0'],
    [node('cpu: 0'), 'cluster.nodes[0].cpu: must be more than 0'],
    [node('cpu: -1'), 'cluster.nodes[0].cpu: -1 is negative'],
    [node('memory: 16GB'), 'cluster.nodes[0].memory: "16GB" is not a quantity'],
    [node('memory: 512m'), '512m is less than 1Mi'],
    [node('taints: [gpu]'), '"gpu" is not a taint'],
    [node('taints: [a=b:NoSchedul]'), 'Did you mean "NoSchedule"?'],
    [node('taints: [{key: a}]'), 'taints[0]: missing required field "effect"'],
    [node('labels: {a/b: c d}'), 'labels[a/b]: "c d" is not valid as a label value'],
    [node('resources: {cpu: 1}'), 'Set the field "cpu" of the node pool instead.'],
    [image('startup: 20'), 'images[0].startup: 20 has no unit. Write 20s for seconds.'],
    [image('startup: -1s'), 'images[0].startup: -1s is negative'],
    [image('startup: {from: 5s}'), 'missing required field "to". For example, write `to: 60s`.'],
    [image('startup: {from: 5s, to: 1s}'), '"from" is longer than "to"'],
    [image('listens: [70000]'), 'images[0].listens[0]: must be at most 65535, but is 70000'],
    [image('needs: [db]'), '"db" is not a host and a port'],
    [image("needs: ['db:0']"), '"db:0" is not a host and a port'],
    ['cluster: {assume: [dump.yaml]}', '"dump.yaml" does not name an object'],
    ['cluster: {assume: [configmaps/runtime]}', 'Did you mean "ConfigMap"?'],
    ['cluster: {assume: [Secrett shop/db]}', 'Did you mean "Secret"?'],
    ['cluster: {assume: [platform/dump.yaml]}', 'For a file, write {path: FILE}.'],
    ['cluster: {assume: [StorageClass shop/fast]}', 'Write "StorageClass fast".'],
    [image('cpu: {idel: 1}'), 'images[0].cpu: unknown field "idel". Did you mean "idle"?'],
  ])('%j', (text, expected) => expect(problemsOf(text)).toEqual([expect.stringContaining(expected)]))

  test('every problem is reported at its line, in order', () => {
    const text = '# comment\n---\nscenarios: [x]\nimages:\n- match: a\n  startup: soon\n  memroy: 1Gi\nkind: x\n'
    expect(problemsOf(text).map((problem) => problem.split(':')[0])).toEqual(['3', '6', '7', '8'])
  })

  test('a syntax error is reported at its line', () => {
    expect(problemsOf('# comment\n---\nkind: Config\nimages: a: b\n')).toEqual([
      expect.stringMatching(/^4: invalid YAML/),
    ])
  })

  test('a path that does not exist is reported at its line', () => {
    const text = 'sources:\n- a\n- chart: here\n  values: [here, b]\ncluster:\n  existing: [c]'
    expect(problemsOf(text, { exists: (path) => path === 'here' }).map((one) => one.split(' does')[0])).toEqual([
      '2: sources[0].path: "a"',
      '4: sources[1].values[1]: "b"',
      '6: cluster.existing[0]: "c"',
    ])
  })
})

test.each([
  ['a/../b', 'repo/b'],
  ['..', '.'],
  ['../../../b', '../../b'],
  ['/a//./b', '/a/b'],
  ['C:/a', 'C:/a'],
])('in repo/kubefold.yaml, the path %s means %s', (path, resolved) => {
  expect(configOf({ sources: [path] }, 'repo/kubefold.yaml').sources).toEqual([{ path: resolved }])
})

test('a file of CRDs and the folder of a catalog must exist, and a URL is not looked up', () => {
  const asked = []
  readConfig(
    { cluster: { crds: ['crds/a.yaml', 'schemas/v1-{{.ResourceKind}}/a.json', 'https://example.com/a.yaml'] } },
    'kubefold.yaml',
    { exists: (path) => asked.push(path) > 0 },
  )
  expect(asked).toEqual(['crds/a.yaml', 'schemas'])
})

test.each([
  ['latest-tag: error', { 'latest-tag': true }],
  ['latest-tag: off', {}],
  ['missing-object: note', {}],
])('the severity {%s} turns on the lints %j', (severity, lints) => {
  expect(configOf(`severity: {${severity}}`).lints).toEqual(lints)
})

test('the facts about GitOps are read, and their files must exist', () => {
  const text =
    'gitops: {commonValues: [common.yaml], revisions: [1], repositoryUrls: ["https://git.example/a"], fluxVersion: v2.7.1}'
  expect(configOf(text, 'repo/kubefold.yaml').gitops).toEqual({
    commonValues: ['repo/common.yaml'],
    revisions: ['1'],
    repositoryUrls: ['https://git.example/a'],
    fluxVersion: '2.7',
  })
  expect(problemsOf(text, { exists: () => false })).toEqual([expect.stringContaining('gitops.commonValues[0]')])
  expect(problemsOf('gitops: {argocdVersion: new}')).toEqual([expect.stringContaining('not a version of Argo CD')])
})

test('each call of an image rule keeps its place', () => {
  const text = 'images:\n- match: a\n- match: b\n  paths:\n    /:\n      calls:\n      - db:5432\n      - cache:6379\n'
  expect(configOf(text).callPlaces).toMatchObject({
    'images 1 paths / calls 0': { line: 7 },
    'images 1 paths / calls 1': { line: 8 },
  })
  expect(configOf('images: [{match: a}]')).not.toHaveProperty('callPlaces')
})
