import { expect, test } from 'vitest'
import { checkYaml, configMapYaml, HOLDS } from '../../../engine/check/checks/fixtures.ts'
import type { ChangePlan, ObjectChange } from '../../../engine/check/model/results/change-result.ts'
import type { ApplicationResult, Report } from '../../../engine/check/model/results/report.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { outsideFilesText } from '../../../engine/check/report/wording/wording.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { html } from './html/page.ts'
import { reportText } from './index.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'

const place = { file: 'web.yaml', line: 1, column: 1 }
const NONE = { milliCpu: 0, memoryBytes: 0, storageBytes: 0 }
const LABEL = {
  path: 'metadata.labels[helm.sh/chart]',
  change: 'changed',
  before: 'a-1',
  after: 'a-2',
  isVersionLabel: true,
} as const

const update = (object: string, ...fields): ObjectChange => ({ object, action: 'update', place, fields })

const PLAN: ChangePlan = {
  objects: [
    update('Deployment default/web', { path: 'spec.replicas', change: 'changed', before: '2', after: '3' }, LABEL),
    update('Secret default/db', { path: 'data.password', change: 'changed', isSecret: true }),
    update('Service default/web', LABEL),
    { object: 'PersistentVolumeClaim default/data', action: 'delete', place, fields: [] },
  ],
  restarts: [{ workload: 'Deployment default/web', pods: 2, reason: 'its Pod template changes' }],
  requests: { before: { ...NONE, milliCpu: 200, storageBytes: 2 ** 30 }, after: { ...NONE, milliCpu: 300 } },
  connections: [
    { change: 'closed', from: 'Deployment default/web', to: 'StatefulSet default/db', ports: ['5432/TCP'] },
  ],
  permissions: [{ change: 'granted', subject: 'ServiceAccount default/web', verbs: ['get'], resource: 'secrets' }],
}

const application = (name: string, plan?: ChangePlan): ApplicationResult => ({
  ...{ name, type: 'helm', path: name, nodes: 0, readyAfter: undefined, findings: [], assumptions: [], scenarios: [] },
  objects: plan ? [{ object: 'Deployment default/web', place, verdict: 'ready' }] : [],
  change: plan ? { status: 'changed', tool: 'Helm', plan, duration: 12_000 } : { status: 'unchanged', tool: 'Helm' },
})

const reportOf = (...applications): Report => ({
  ...{ files: 2, seed: 1, timeout: 1, isStatic: false, applications, checks: [], findings: [], skipped: [] },
  base: { type: 'git', name: 'origin/main', commit: '1a2b3c4d5e6f' },
})

test('the text starts with the plan, folds version labels, and only counts unchanged applications', () => {
  const text = reportText(reportOf(application('shop', PLAN), application('legacy')), { color: false })
  expect(text.split('\n\n')[0]).toBe(`Plan for shop (Helm): 3 to change, 1 to delete
  - PersistentVolumeClaim default/data
  ~ Deployment default/web
      ~ spec.replicas: 2 → 3
  ~ Secret default/db
      ~ data.password: (secret value)
  ~ 1 object with new version labels only
  Restarts 2 Pods of Deployment default/web, because its Pod template changes
  Requests: CPU 200m → 300m (+100m), storage 1Gi → 0 (-1Gi)
  - Closes Deployment default/web → StatefulSet default/db on 5432/TCP
  + Grants ServiceAccount default/web: get on secrets in the whole cluster
  Steady again after 12s (simulated)`)
  expect(text).toContain('Compared with origin/main (1a2b3c4d): 1 application changed, 1 unchanged.')
  expect(text).not.toContain('legacy')
  expect(reportText(reportOf(application('shop', PLAN)), { verbose: true })).toContain('helm.sh/chart]: a-1 → a-2')
})

test('a dump on standard input is named in words', () => {
  const report = { ...reportOf(application('legacy')), base: { type: 'dump', name: '-' } }
  expect(reportText(report, { color: false })).toContain('Compared with standard input: 1 application unchanged.')
})

test('no format claims that a Check was compared with live objects', async () => {
  const files = { 'check.yaml': `${checkYaml(HOLDS)}---\n${configMapYaml('a')}` }
  const checked = await checkFiles(files, 'check.yaml')
  const report = { ...checked, base: { type: 'cluster', name: 'prod' }, liveSources: ['prod'] }
  for (const text of [reportText(report, {}), markdown(report, 0), html(report, 0, {}), junit(report, 0)]) {
    expect(text).not.toContain('Compared with')
    expect(text).toContain('does not use the objects of prod')
  }
  expect(reportJson(report, 0)).toMatchObject({ base: report.base, notUsedByChecks: ['prod'] })
  const withApplication = { ...report, applications: [application('legacy')] }
  expect(reportText(withApplication, {})).toContain('Compared with prod: 1 application unchanged. A Check starts')
  expect(reportText({ ...checked, base: { type: 'git', name: 'main' } }, {})).toContain(
    'not test the upgrade from main',
  )
})

test('a field that changes in every object is shown once', () => {
  const team = { path: 'metadata.labels.team', change: 'added', after: 'payments' }
  const objects = ['a', 'b', 'c'].map((name) => update(`ConfigMap default/${name}`, team))
  expect(reportText(reportOf(application('shop', { ...PLAN, objects })), { color: false })).toContain(
    '  ~ ConfigMap default/c\n  ~ In each of the changed objects above\n      + metadata.labels.team: payments\n',
  )
})

test('permissions that differ only in their resource share a line', () => {
  const [get] = PLAN.permissions
  const permissions = [get, { ...get, verbs: ['list'] }, { ...get, resource: 'pods' }, { ...get, namespace: 'a' }]
  expect(
    reportText(reportOf(application('shop', { ...PLAN, permissions })), { color: false }).match(/(?<=web: ).* on .*/g),
  ).toEqual([
    'get on secrets, pods in the whole cluster',
    'list on secrets in the whole cluster',
    'get on secrets in namespace a',
  ])
})

test('findings that the base has too are counted', () => {
  const accepted = [{ severity: 'error', rule: 'not-ready', place, message: 'is not ready', acceptedBy: 'base' }]
  const text = reportText(reportOf({ ...application('shop', PLAN), accepted }), { color: false })
  expect(text).toContain('Not counted: 1 finding that the base has too.\nPassed.')
})

test('JSON has the base and the whole plan', () => {
  const { base, applications } = reportJson(reportOf(application('shop', PLAN), application('legacy')), 0)
  expect(base).toEqual({ type: 'git', name: 'origin/main', commit: '1a2b3c4d5e6f' })
  expect(applications.map(({ change }) => [change?.status, change?.plan?.objects.length])).toEqual([
    ['changed', 4],
    ['unchanged', undefined],
  ])
})

test('names cannot leave the summary or the code block in Markdown', () => {
  const objects = [update('ConfigMap default/a', { path: 'data.x', change: 'added', after: '````\n</details>' })]
  const text = markdown(reportOf(application('</summary><img src=x> @team', { ...PLAN, objects })), 0)
  expect(text).toContain('<summary>&lt;/summary&gt;&lt;img src=x&gt; @&#8203;team (Helm): 1 to change</summary>')
  expect(text).toContain('`````diff\n  ~ ConfigMap default/a\n+     data.x: ````\\n</details>\n')
})

test('Markdown fits a pull request comment, and keeps the deletions', () => {
  const field = { path: 'data.x', change: 'added', after: '值'.repeat(100) }
  const many = Array.from({ length: 200 }, (_, index) => update(`ConfigMap default/c${index}`, field, field))
  const plan = { ...PLAN, objects: [...many, ...PLAN.objects] }
  const text = markdown(reportOf(...Array.from({ length: 50 }, (_, index) => application(`app-${index}`, plan))), 0)
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(65_536)
  expect(text).toContain('- PersistentVolumeClaim default/data')
  expect(text).toContain('This report is shortened')
})

test('the cause of a failed rollback is given once', () => {
  const workloads = ['a', 'b'].map((workload) => ({ workload, finishes: false, outage: 0, cause: 'it is rejected' }))
  const report = reportOf({ ...application('shop', PLAN), scenarios: [{ scenario: 'rollback', workloads }] })
  expect(reportText(report, { color: false })).toContain('rollback: a, b: it is rejected')
})

test('a plan that lacks objects does not say that nothing changes', () => {
  const shop = application('shop', { ...PLAN, objects: [] })
  const incomplete = { ...shop, change: { ...shop.change, isIncomplete: true } }
  const text = reportText({ ...reportOf(incomplete), base: { type: 'folder', name: 'old' } }, { color: false })
  expect(text).toContain('Compared with old: 1 application with unknown changes.')
  expect(text).toContain('unknown for the objects that could not be rendered')
  expect(text).not.toContain('no object changes')
})

test('an empty plan does not count as changed', () => {
  const report = { ...reportOf(application('shop', { ...PLAN, objects: [] })), base: { type: 'dump', name: '-' } }
  expect(reportText(report, { color: false })).toContain(
    'Compared with standard input: 1 application with no object changes.',
  )
})

test.each([
  ['note', 'good', false],
  ['warning', 'warning', true],
])('a %s colours the HTML banner, and decides on the timeline in Markdown', (severity, tone, hasTimeline) => {
  const because = ['+0s    helm upgrade starts', 'The base does too.']
  const findings = [{ severity, rule: 'upgrade-outage', place, message: 'is unavailable', because }]
  const report = reportOf({ ...application('shop', PLAN), findings })
  expect(html(report, 0, { readSource: () => undefined, page: '' })).toContain(`class="verdict tone-${tone}"`)
  expect(because.map((line) => markdown(report, 0).includes(line))).toEqual([hasTimeline, true])
})

test('many files outside the paths are listed by folder', () => {
  const files = ['new/templates/a.yaml', 'new/Chart.yaml', 'new/values.yaml', 'other/a.yaml', 'b.yaml']
  expect(outsideFilesText(files)).toMatch(/also read: new\/ \(3 files\), other\/a.yaml, b.yaml$/)
})
