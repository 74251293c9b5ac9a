import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { KUBECTL } from '../load/steps/kubectl.ts'
import { failedLoad } from '../model/applications/application.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { checkChangedApplications } from './changed-applications.ts'
import { application, loadError, UNBUILT, UNFETCHED } from './fixtures.ts'

const workload = (shape = {}) => readManifests(deployment({ replicas: 1, ...shape }), 'web.yaml').manifests
const OLD = application('a', ['x'])
const NEW = application('a', ['x', 'y'])
const LATEST = workload({ image: 'acme/web:latest' })

function compare(before, after, { options, ...comparison } = {}) {
  const revision = (applications) => ({
    applications,
    files: memoryFiles({}),
    schemasOf: () => undefined,
    options: {
      environment: { config: DEFAULT_CONFIG, existing: [] },
      seed: 1,
      isStatic: true,
      lints: [{ all: false, 'latest-tag': true }],
      ...options,
    },
  })
  return checkChangedApplications({
    before: revision(before),
    after: revision(after),
    inBase: (one) => one,
    ...comparison,
  })
}

const rules = (findings) => findings.map(({ rule }) => rule)

test.each([
  ['added', ['plan'], [], [NEW]],
  ['changed', ['plan'], [OLD], [NEW]],
  ['removed', ['plan'], [OLD], []],
  ['unchanged', [], [OLD], [OLD]],
  ['added', ['isIncomplete'], [], [application('a', [], UNBUILT)]],
  ['changed', ['isIncomplete'], [OLD], [{ ...NEW, ...UNFETCHED }]],
  ['removed', ['isIncomplete'], [application('a', [], UNBUILT)], []],
])('with --static, an application that is %s has %j', (expected, fields, before, after) => {
  const { status, tool, ...rest } = compare(before, after)[0].result.change
  expect([status, tool, Object.keys(rest)]).toEqual([expected, 'kubectl', fields])
})

test.each([
  ['installation', []],
  ['upgrade', [OLD]],
])('a simulated %s has a duration', (_, before) => {
  expect(
    compare(before, [application('a', workload())], { options: { isStatic: false } })[0].result.change.duration,
  ).toBeGreaterThan(0)
})

test.each([
  ['the base does not deploy it', []],
  ['nothing was simulated', [OLD]],
])('the rollback is skipped if %s', (reason, before) => {
  expect(
    JSON.stringify(compare(before, [NEW], { options: { scenarios: ['rollback'] } })[0].result.scenarios),
  ).toContain(reason)
})

test('progress names each stage', () => {
  const lines = []
  compare([OLD], [NEW], { options: { onProgress: (line) => lines.push(line) } })
  expect(lines).toEqual(['a: validating', 'a: deploying the base', 'a: applying the change'])
})

test.each([
  ['still has', ['latest-tag'], [...LATEST, 'x']],
  ['has fixed', [], workload()],
])('if the new revision %s a lint, the base reports %j', (_, expected, objects) => {
  expect(rules(compare([application('a', LATEST)], [application('a', objects)])[0].baseFindings)).toEqual(expected)
})

test.each([
  ['prod', ['latest-tag']],
  ['test', []],
])('an application that is added to %s inherits %j from one removed from prod', (environment, expected) => {
  const [added] = compare(
    [application('a', LATEST, { environment: 'prod' })],
    [application('b', ['x'], { environment })],
  )
  expect(rules(added.baseFindings)).toEqual(expected)
})

test('--environment selects the applications of one cluster', () => {
  const all = ['prod', 'test'].map((environment) => ({ ...NEW, environment }))
  expect(compare([], all, { environmentName: 'test' })).toMatchObject([{ result: { environment: 'test' } }])
})

test.each([true, false])(
  'with --no-assumptions=%s, the assumptions of the base are collected or not',
  (forbidsAssumptions) => {
    expect('baseAssumptions' in compare([OLD], [NEW], { forbidsAssumptions })[0]).toBe(forbidsAssumptions)
  },
)

test('an upgrade that does not render has no plan, and replaces the finding that predicted it', () => {
  const error = loadError('helm-render', { message: 'no password' })
  const delivery = { ...KUBECTL, render: (operation) => (operation === 'upgrade' ? failedLoad([error]) : NEW) }
  const warning = (rule: string, message: string) => loadError(rule, { severity: 'warning', message })
  const unrelated = [warning('not-upgradable', 'other'), warning('other', 'no password')]
  const [{ result }] = compare(
    [OLD],
    [{ ...NEW, delivery, findings: [warning('not-upgradable', 'no password'), ...unrelated] }],
  )
  expect([result.findings, result.change.plan]).toEqual([[...unrelated, error], undefined])
})
