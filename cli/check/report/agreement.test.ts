/** All formats state the same counts, put the same things first, and name what was not checked. */
import { expect, test } from 'vitest'
import type { ApplicationResult, Report } from '../../../engine/check/model/results/report.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { annotations } from './github.ts'
import { html } from './html/page.ts'
import { reportText } from './index.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'
import { sarif } from './sarif.ts'

const place = { file: 'web.yaml', line: 1, column: 1 }
const WEB = 'Deployment default/web'
const NONE = { milliCpu: 0, memoryBytes: 0, storageBytes: 0 }

const finding = (message: string, more = {}) => ({
  severity: 'error',
  rule: 'invalid-manifest',
  object: WEB,
  place,
  message,
  ...more,
})

const changed = (more = {}) => ({
  status: 'changed',
  tool: 'kubectl',
  plan: {
    objects: [
      {
        object: WEB,
        action: 'update',
        place,
        fields: [{ path: 'spec.replicas', change: 'changed', before: '2', after: '3' }],
      },
    ],
    restarts: [],
    requests: { before: NONE, after: NONE },
    connections: [],
    permissions: [],
    ...more,
  },
})

const application = (name: string, more = {}): ApplicationResult => ({
  name,
  type: 'kustomize',
  path: name,
  nodes: 0,
  objects: [{ object: WEB, place, verdict: 'valid' }],
  findings: [],
  assumptions: [],
  scenarios: [],
  change: changed(),
  ...more,
})

const reportOf = (...applications): Report => ({
  files: 2,
  seed: 1,
  isStatic: true,
  base: { type: 'folder', name: 'old' },
  applications,
  checks: [],
  findings: [],
  skipped: [],
})

const readable = (report: Report, verbose = false): readonly string[] => [
  reportText(report, { color: false, verbose, readSource: () => undefined }),
  markdown(report, 1),
  html(report, 1, { readSource: () => undefined, page: '' }),
]

test('shared findings, several errors of one object and unchanged applications count alike in every format', () => {
  const shared = {
    findings: [finding('first'), finding('second'), finding('third', { severity: 'warning' })],
    assumptions: [{ topic: 'images', subject: 'web:1', message: 'it is a stand-in', place }],
  }
  const unchanged = { change: { status: 'unchanged', tool: 'kubectl' }, objects: [] }
  const report = reportOf(
    application('a', shared),
    application('b', shared),
    application('c', unchanged),
    application('d', { ...unchanged, findings: [finding('fourth', { rule: 'invalid-yaml' })] }),
  )
  const counts = { errors: 3, inconclusive: 0, warnings: 1, accepted: 0, assumptions: 1, skippedFiles: 0 }
  const [run] = JSON.parse(sarif(report, 1)).runs
  expect(reportJson(report, 1).counts).toEqual(counts)
  expect(run.properties.counts).toEqual(counts)
  expect(run.results.map(({ level }) => level).sort()).toEqual(['error', 'error', 'error', 'warning'])
  expect(junit(report, 1)).toMatch(/<testsuites [^>]* failures="3"/)
  for (const text of readable(report)) {
    expect(text).toContain('Failed: 3 errors, 1 warning')
    expect(text).toContain('fourth')
  }
  for (const text of readable(report, true)) expect(text).toContain('Checked 2 objects from 2 files in 2 applications')
})

test('production comes first, and keeps its details among many overlays that no tool deploys', () => {
  const withError = (name: string, more = {}) => application(name, { findings: [finding(`broken ${name}.`)], ...more })
  const report = reportOf(
    ...Array.from({ length: 60 }, (_, index) => withError(`overlay${index}`)),
    withError('spare-production'),
    withError('rehearsal', { environment: 'clusters/pre-prod' }),
    withError('edge', { environment: 'clusters/edge' }),
    withError('shop', { environment: 'in-cluster', deployedBy: 'Application argocd/shop', path: 'overlays/prod' }),
  )
  const expected = ['shop', 'edge', 'rehearsal', 'spare-production', 'overlay0']
  const firstFive = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].slice(0, 5).map(([, name]) => name)
  for (const text of readable(report)) {
    expect(firstFive(text, /([\w-]+)(?: in [\w/-]+)? \(kubectl\)/g)).toEqual(expected)
    expect(text).toContain('spec.replicas')
    expect(/broken ([\w-]+)\./.exec(text)![1]).toBe('shop')
  }
  expect(firstFive(annotations(report).join('\n'), /broken ([\w-]+)/g)).toEqual(expected)
})

test('a plan that is cut to its title still shows that it closes DNS', () => {
  const connections = [{ change: 'closed', from: WEB, to: 'the cluster DNS', ports: ['53/UDP'] }]
  const report = reportOf(
    ...Array.from({ length: 40 }, (_, index) =>
      application(`app${index}`, { environment: index < 10 ? 'prod' : 'dev' }),
    ),
    application('last', { environment: 'dev', change: changed({ connections }) }),
  )
  for (const text of readable(report)) expect(text).toContain(`Closes ${WEB} → the cluster DNS`)
})

test('what was not checked is named without --verbose', () => {
  const gap = { reason: 'a remote source has not been fetched', remedy: 'add --fetch' }
  const report = {
    ...reportOf(
      application('a', {
        findings: [finding('not fetched', { severity: 'note', object: 'HelmRelease shop/db', gap })],
      }),
      application('b', { objects: [{ object: 'Pool shop/main', place, verdict: 'unjudged', isValidated: false }] }),
    ),
    skipped: [{ file: 'notes.yaml', reason: 'not a Kubernetes manifest' }],
  }
  for (const text of readable(report)) {
    expect(text).toContain('Not checked: what HelmRelease shop/db deploys (a remote source')
    expect(text).toContain('Not checked: whether Pool shop/main works (there is no schema')
    expect(text).toContain('notes.yaml')
  }
  expect(reportJson(report, 0).coverage.leftOut.flatMap(({ names }) => names)).toEqual([
    'HelmRelease shop/db',
    'Pool shop/main',
  ])
})

test('JUnit keeps an inconclusive result of an object that also has an error', () => {
  const findings = [finding('a wrong field'), finding('an open question', { isInconclusive: true })]
  expect(junit(reportOf(application('web', { findings })), 1)).toContain('an open question')
})
