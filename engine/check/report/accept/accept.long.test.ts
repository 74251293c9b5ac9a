import { describe, expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { aFinding, aReport, PLACE } from '../../model/fixtures.ts'
import { acceptFindings } from './accept.ts'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { baselineEntryOf } from './baseline-file.ts'

const web = (
  name = 'web',
  { image = 'acme/web:latest', annotations = '', replicas = 1, more = '' } = {},
) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, annotations: {${annotations}}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: "${image}"}${more}]}
`
const PINNED = { image: 'acme/web:1' }
const run = (files, options = {}, paths = ['.']) => check({ files, paths }, { static: true, ...options })
const rules = ({ findings }) => findings.map(({ ruleName, object }) => `${ruleName} ${object ?? ''}`.trim())

describe('ignore', () => {
  const files = (entry: string) => ({
    'kubefold.yaml': `ignore:\n- {${entry}, reason: known}`,
    'a/web.yaml': web(),
    'b/db.yaml': web('db', { replicas: -1, ...PINNED }),
  })
  const LINT = 'latest-tag Deployment default/web'
  const ERROR = 'invalid-manifest Deployment default/db'

  test.each([
    ['rule: invalid-manifest', [LINT]],
    ['rule: "latest-*"', [ERROR]],
    ['object: "Deployment */db"', [LINT]],
    ['path: b/', [LINT]],
    ['path: ./a/web.yaml', [ERROR]],
    ['rule: latest-tag, path: b/', ['unused-ignore', LINT, ERROR]],
  ])('%s', (entry, left) => expect(rules(run(files(entry)))).toEqual(left))

  test('an accepted error is listed with its reason, and the run passes', () => {
    const accepted = [{ rule: 'invalid-manifest', acceptedBy: 'ignore', reason: 'known' }]
    expect(run(files('path: b/'))).toMatchObject({ exit: 0, accepted })
  })

  test('an entry is not unused because its folder or its rule was left out of the run', () => {
    expect(rules(run(files('path: b/'), {}, ['a']))).toEqual([LINT])
    expect(rules(run(files('rule: invalid-manifest'), { exclude: ['b'] }))).toEqual([LINT])
    for (const rule of ['not-ready', 'scenario/drain', 'no-digest'])
      expect(rules(run(files(`rule: ${rule}`)))).toEqual([LINT, ERROR])
  })

  test('a misspelt rule is reported at its line, also in a part of the repository', () => {
    const [finding] = run(files('rule: latest-tags'), {}, ['a']).findings
    expect(finding).toMatchObject({ file: 'kubefold.yaml', line: 2, fix: 'Did you mean "latest-tag"?' })
  })

  test.each([
    ['{rule: latest-tag}', 'reason'],
    ['{rule: latest-tag, reason: " "}', 'is empty'],
    ['{reason: all}', 'would ignore every finding'],
  ])('%s is refused', (entry, message) =>
    expect(() => run({ 'kubefold.yaml': `ignore: [${entry}]`, 'a.yaml': web() })).toThrow(message),
  )
})

test.each([
  ['latest-tag: error', 1, ['error']],
  ['latest-tag: note', 0, ['note']],
  ['latest-tag: off', 0, []],
  ['latest-tag: off, no-digest: error', 1, ['error']],
  ['latest-tags: off', 0, ['warning', 'warning']],
  ['latest-tag: default, no-digest: default', 0, ['warning']],
  ['latest-tags: default', 0, ['warning', 'warning']],
])('severity: {%s}', (setting, exit, severities) => {
  const report = run({ 'kubefold.yaml': `severity: {${setting}}`, 'a.yaml': web() })
  expect([report.exit, report.findings.map(({ severity }) => severity)]).toEqual([exit, severities])
})

test.each([
  ['single-replica: off', {}, ['lints']],
  ['', { 'single-replica': false }, ['lints']],
  ['single-replica: off', { 'single-replica': true }, []],
  ['all: off', {}, []],
  ['latest-tag: off', {}, []],
])('lints: {%s} with the flags %j decides whether the finding of a scenario counts', (setting, lints, acceptors) => {
  const files = { 'kubefold.yaml': `lints: {${setting}}`, 'a.yaml': web('web', PINNED) }
  const { exit, accepted } = run(files, { static: false, scenarios: ['drain'], lints })
  expect([exit, accepted.map(({ acceptedBy }) => acceptedBy)]).toEqual([acceptors.length > 0 ? 0 : 1, acceptors])
})

describe('annotations', () => {
  test.each(['single-replica', 'scenario-drain'])('ignore.kubefold/%s accepts the finding of a scenario', (rule) => {
    const manifest = web('web', { ...PINNED, annotations: `ignore.kubefold/${rule}: cannot run twice` })
    const accepted = [{ rule: 'scenario/drain', acceptedBy: 'annotation', reason: 'cannot run twice' }]
    expect(check(manifest, { scenarios: ['drain'] })).toMatchObject({ exit: 0, findings: [], accepted })
  })

  test('one for a lint is counted, and reported once it is unused', () => {
    const annotations = 'ignore.kubefold/latest-tag: follows main'
    expect(run({ 'a.yaml': web('web', { annotations }) })).toMatchObject({ findings: [], accepted: [{}] })
    expect(rules(run({ 'a.yaml': web('web', { annotations, ...PINNED }) }))).toEqual([
      'unused-ignore Deployment default/web',
    ])
  })

  test.each(['Kustomization', 'HelmRelease', 'neither'])('one on %s of a release', (annotated) => {
    const metadata = (kind: string) =>
      `kind: ${kind}\nmetadata: {name: web, namespace: default, annotations: {${kind === annotated ? 'ignore.kubefold/latest-tag: ours' : ''}}}`
    const sourceRef = 'sourceRef: {kind: GitRepository, name: flux-system}'
    const { findings, accepted } = run({
      'cluster/apps.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1\n${metadata('Kustomization')}\nspec: {interval: 1m, prune: true, path: ./apps, ${sourceRef}}`,
      'apps/web.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2\n${metadata('HelmRelease')}\nspec: {interval: 1m, chart: {spec: {chart: ./chart, ${sourceRef}}}}`,
      'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
      'chart/templates/web.yaml': web(),
    })
    const lint = [{ ruleName: 'latest-tag', environments: ['cluster'] }]
    expect([findings, accepted]).toMatchObject(annotated === 'neither' ? [lint, []] : [[], lint])
  })
})

test('a Check that is accepted as broken keeps its verdict and does not fail the run', () => {
  const spec = '{runs: 1, duration: 5s, expect: [{always: "pods.size() > 5"}]}'
  const files = {
    'kubefold.yaml': 'ignore: [{rule: check-broken, reason: known}]',
    'a.yaml': `${web('web', PINNED)}---\napiVersion: kubefold/v1\nkind: Check\nmetadata: {name: c}\nspec: ${spec}`,
  }
  expect(check({ files })).toMatchObject({
    exit: 0,
    checks: [{ accepted: true, expectations: [{ verdict: 'broken' }] }],
  })
})

describe('a baseline', () => {
  const FILES = { 'a/web.yaml': web(), 'b/db.yaml': web('db', { replicas: -1, ...PINNED }) }
  const written = run(FILES, { writeBaseline: true })
  const again = (changes, paths?) =>
    run({ ...FILES, 'base.json': written.baseline, ...changes }, { baseline: 'base.json' }, paths)

  test('accepts the findings when it is written, and after their lines have moved', () => {
    expect(written).toMatchObject({ exit: 0, findings: [], accepted: [{}, {}] })
    const moved = { 'a/web.yaml': `# one\n# two\n${web()}` }
    expect(again(moved)).toMatchObject({ exit: 0, findings: [], accepted: [{}, {}] })
    expect(run({ ...FILES, ...moved }, { writeBaseline: true }).baseline).toBe(written.baseline)
  })

  test('does not hide a new finding of the same rule, in the same object or another', () => {
    const changed = `${web('web', { more: ', {name: side, image: acme/side}' })}---\n${web('api')}`
    expect(again({ 'a/web.yaml': changed }).findings.map(({ message }) => message.split(' uses')[0])).toEqual([
      'container "side"',
      'container "main"',
    ])
  })

  test('reports an entry that is stale, unless only a part was checked', () => {
    expect(again({ 'a/web.yaml': web('web', PINNED) }).findings).toMatchObject([{ rule: 'stale-baseline', line: 5 }])
    expect(again({}, ['a']).findings).toEqual([])
  })

  test.each([
    ['{', 'not valid JSON'],
    ['{"kubefoldBaseline": 5}', 'format 5'],
    ['{"kubefoldBaseline": 1, "paths": [], "findings": [{}]}', 'findings[0]'],
  ])('%s is refused', (text, message) => expect(() => again({ 'base.json': text })).toThrow(message))

  const entry = (fields: Partial<Finding>) =>
    baselineEntryOf({ severity: 'error', place: { file: 'a', line: 1, column: 1 }, message: '', ...fields }, 'a')

  test('survives new Pod names, times and counts', () => {
    const unready = (message: string) => entry({ rule: 'not-ready', object: 'Deployment default/web', message })
    expect(unready('Pod web-5d8f7c9b4d-x2k4p on node-1 failed 3 times in 15m0s')).toEqual(
      unready('Pod web-7b6c8d5f9-q7w9z on node-2 failed 12 times in 2m0s'),
    )
  })

  test.each([
    { rule: 'invalid-manifest', object: 'Secret default/db', message: 'data.a: hunter2 is not base64' },
    { rule: 'invalid-manifest', object: 'Pod default/db', message: 'spec.x: Invalid value: "hunter2": too long' },
    { rule: 'helm-render', message: 'the password hunter2 is too short' },
    { rule: 'not-ready', object: 'Pod default/db', message: 'cannot log in with hunter2' },
  ])('holds no value of $message', (fields) => expect(JSON.stringify(entry(fields))).not.toContain('hunter2'))
})

describe('coverage', () => {
  const WIDGET = 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w}'
  const SETTINGS = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}'

  test('a run that judged nothing is inconclusive', () => {
    const coverage = { objects: 1, objectsValidated: 0, leftOut: [{ unit: 'object', count: 1 }] }
    expect(check(WIDGET)).toMatchObject({ exit: 4, coverage })
  })

  test('a gap beside judged objects passes, unless coverage is required', () => {
    const exits = [false, true].map(
      (requireCoverage) => check(`${WIDGET}\n---\n${SETTINGS}`, { static: true, requireCoverage }).exit,
    )
    expect(exits).toEqual([0, 4])
  })

  test('a run in which no requested scenario could run is inconclusive', () => {
    expect(check(SETTINGS, { scenarios: ['drain'] })).toMatchObject({ exit: 4, coverage: { scenariosRun: 0 } })
  })

  test('a workload without Pods was not simulated', () => {
    const manifests = `${web('web', PINNED)}---\n${web('idle', { ...PINNED, replicas: 0 })}`
    expect(check(manifests).coverage).toMatchObject({ workloads: 2, workloadsSimulated: 1, leftOut: [], problem: null })
  })
})

describe('settings that apply to a report', () => {
  const accepting = (report, config, { options, ...input } = {}) =>
    acceptFindings(aReport(report), {
      files: memoryFiles({}),
      applications: [],
      checkFiles: [],
      options: { config: { ...DEFAULT_CONFIG, ...config }, paths: [], lints: {}, ...options },
      ...input,
    })
  const rulesIn = ({ findings, accepted = [] }) => [
    ...findings.map(({ rule }) => rule),
    ...accepted.map(({ rule, acceptedBy }) => `${rule} accepted by ${acceptedBy}`),
  ]
  const grading = (rule, severity) => ({ severity: [{ rule, severity, place: PLACE }] })
  const ignore = [{ rule: 'not-ready', place: PLACE }]
  const outdated = { file: 'base.json', text: '', paths: ['.'], findings: [baselineEntryOf(aFinding(), 'app.yaml')] }

  test.each([
    [{ ignore }, {}, ['unused-ignore']],
    [{ ignore, directory: 'apps' }, { options: { paths: ['other'] } }, []],
    [{ ignore, file: 'kubefold.yaml' }, { options: { paths: ['apps'] } }, []],
    [{ ignore, ...grading('unused-ignore', 'off') }, {}, []],
    [
      { ignore },
      { base: { config: { ...DEFAULT_CONFIG, ignore }, applications: [[]], others: [] } },
      ['unused-ignore accepted by base'],
    ],
    [grading('nonsense', 'note'), {}, ['unused-ignore']],
    [grading('not-ready', 'note'), {}, []],
    [{}, { baseline: outdated }, ['stale-baseline']],
    [{}, { baseline: outdated, options: { writesBaseline: true } }, []],
  ])('a setting without effect is reported if the run covers it (case %#)', (config, input, expected) => {
    expect(rulesIn(accepting({}, config, input))).toEqual(expected)
  })

  test.each([
    [{ rule: 'check-broken' }, {}, undefined],
    [{ rule: 'check-broken' }, grading('check-broken', 'off'), true],
    [{ rule: 'check-broken', severity: 'note' }, {}, undefined],
    [{ rule: 'not-ready' }, grading('not-ready', 'off'), undefined],
  ])('a Check is waived when its own failure is accepted (case %#)', (finding, config, expected) => {
    expect(
      accepting({ checks: [{ findings: [aFinding(finding)], assumptions: [] }] }, config).checks[0].isWaived,
    ).toEqual(expected)
  })

  test.each([
    [true, 'raise --timeout'],
    [undefined, undefined],
  ])('a severity keeps the gap of an inconclusive finding (case %#)', (isInconclusive, expected) => {
    expect(
      accepting({ findings: [aFinding({ rule: 'not-ready', isInconclusive })] }, grading('not-ready', 'note'))
        .findings[0].gap?.remedy,
    ).toEqual(expected)
  })
})
