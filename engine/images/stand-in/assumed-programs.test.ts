import { expect, test } from 'vitest'
import { assumedProgramOf, completedRule, withAssumedProgram } from './assumed-programs.ts'

const CALLS = { '/*': { calls: [{ url: 'db:5432' }] } }
const ASSUMED = {
  workload: 'CronJob default/backup',
  container: 'main',
  startup: 5000,
  onSigterm: 'ignore',
  request: { cpu: 2 },
  paths: CALLS,
}
const settings = { unknownImages: 'stand-in', rules: [], assumed: [ASSUMED] }

test('without a rule, a stand-in has all of the assumed facts', () => {
  const { workload: _workload, container: _container, ...facts } = ASSUMED
  expect(completedRule(ASSUMED, undefined)).toEqual({ match: '', ...facts })
})

test('what a rule states wins, and leaves the other facts assumed', () => {
  const stated = { match: 'a', startup: 0, request: { latency: 9 }, paths: { '/ready': { status: 500 } } }
  expect(completedRule(ASSUMED, stated)).toEqual({
    match: 'a',
    startup: 0,
    onSigterm: 'ignore',
    request: { cpu: 2, latency: 9 },
    paths: { ...CALLS, '/ready': { status: 500 } },
  })
  expect(completedRule(ASSUMED, { match: 'a', request: { cpu: 1 }, onSigterm: 'drain' })).toMatchObject({
    request: { cpu: 1 },
    onSigterm: 'drain',
  })
})

test.each(['*', '/*'])('a rule for the path %s has said what every request calls', (key) => {
  expect(completedRule(ASSUMED, { match: 'a', paths: { [key]: {} } }).paths).toEqual({ [key]: {} })
})

test.each([
  ['CronJob default/backup', 'main', true],
  ['Job default/backup-29811240', 'main', true],
  ['Job default/backup-29811240', 'sidecar', false],
  ['Job default/backup-now', 'main', false],
  ['Deployment default/backup', 'main', false],
])('the facts of a CronJob apply to %s and its container %s: %s', (owner, name, applies) => {
  expect(assumedProgramOf(settings, owner, { name }) === ASSUMED).toBe(applies)
})

test("nothing is assumed about a program that is the user's own code", () => {
  const pod = {
    metadata: { namespace: 'default', ownerReferences: [{ kind: 'Job', name: 'backup-1', controller: true }] },
  }
  const defined = { rule: { match: 'a', defined: { commands: [] } } }
  expect(withAssumedProgram(defined, settings, pod, { name: 'main' })).toBe(defined)
  expect(withAssumedProgram({}, settings, pod, { name: 'main' }).rule.startup).toBe(5000)
})
