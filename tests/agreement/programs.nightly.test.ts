/** A Check, the library's `verify` and `kubefold risks` vary the same facts about a program, and each caller treats a condition as documented. */
import { expect, test } from 'vitest'
import { checkText } from '../../engine/check/checks/exhaustive-fixtures.ts'
import { HOOK, NO_FAILURES, PROBE, restartOf, server, USERS } from '../../engine/check/checks/programs/fixtures.ts'
import { check, cluster, findRisks, verify } from '../../engine/index.ts'
import { promiseVerdictOf } from '../../exercises/promises/task.ts'

const yamlOf = (objects) => objects.map((object) => JSON.stringify(object)).join('\n---\n')
const CALLER = server('web', { ...PROBE, ...HOOK, env: [{ name: 'CACHE_URL', value: 'http://cache' }] })

const checked = (objects, restarted, options) => {
  const spec = { ...USERS, ...restartOf(restarted), ...NO_FAILURES, runs: 1, duration: '40s' }
  return check({ files: { 'check.yaml': checkText({ lints: { all: 'off' }, ...spec }, objects) } }, options)
}

test.each([
  { objects: server('web', HOOK), restarted: 'web', condition: 'web starts at once', risk: 'ready-too-early' },
  {
    objects: [...CALLER, ...server('cache', PROBE)],
    restarted: 'cache',
    condition: 'web does not need cache',
    risk: 'early-shutdown',
  },
])('all three depend on whether $condition', ({ objects, restarted, condition, risk }) => {
  expect(checked(objects, restarted).checks[0].expectations).toMatchObject([{ verdict: 'held', onlyIf: [condition] }])

  const base = cluster({ unknownImages: 'stand-in', files: { 'app.yaml': yamlOf(objects) } })
  base.run('kubectl apply -f app.yaml')
  base.advance('1m')
  base.startTraffic({ name: 'users', url: 'http://web/', rate: 50 })
  const { exercised, remarks } = verify(base, { ...NO_FAILURES, plan: restartOf(restarted).steps })
  expect(remarks).toEqual({ [exercised[0]]: `only if ${condition}` })

  const { risks } = findRisks({ files: { 'app.yaml': yamlOf(objects) } })
  const causes = risks.flatMap(({ instances }) => instances.map(({ rootCause }) => rootCause))
  expect(causes).toContainEqual(expect.objectContaining({ type: risk, object: `Deployment default/${restarted}` }))
})

test('a Check and verify both say that a kept connection may lose a race', () => {
  const objects = server('web', { ...PROBE, ...HOOK })
  const source = { name: 'users', url: 'http://web/', rate: 50, keepAlive: true }
  const spec = { traffic: [{ ...source, rate: '50/s' }], ...restartOf('web'), ...NO_FAILURES, runs: 1 }
  const [condition] = check({ files: { 'check.yaml': checkText(spec, objects) } }).checks[0].expectations[0].onlyIf
  expect(condition).toContain('loses a race')

  const base = cluster({ unknownImages: 'stand-in', files: { 'app.yaml': yamlOf(objects) } })
  base.run('kubectl apply -f app.yaml')
  base.advance('1m')
  base.startTraffic(source)
  const { exercised, remarks } = verify(base, { ...NO_FAILURES, plan: restartOf('web').steps })
  expect(remarks).toEqual({ [exercised[0]]: `only if ${condition}` })
})

test.each([
  [{}, 'passed', 0],
  [{ strict: true }, 'inconclusive', 4],
  [{ failOn: 'warning' }, 'inconclusive', 4],
  [{ config: { severity: { 'check-conditional': 'error' } } }, 'inconclusive', 4],
  [{ config: { severity: { 'check-conditional': 'off' } }, strict: true }, 'passed', 0],
  // The Config that earlier releases of `kubefold init` wrote.
  [{ config: { cluster: { selfContained: true }, severity: { malfunctions: 'error' } } }, 'passed', 0],
])('with the options %j, a conditional verdict has the outcome %s', (options, outcome, exit) => {
  expect(checked(server('web', HOOK), 'web', options)).toMatchObject({ outcome, exit })
})

test('a promise that holds only for some programs is not kept', () => {
  const result = (fields) => ({
    expectations: [{ says: 'always ready', verdict: 'held', ...fields }],
    findings: [],
    faultCoverage: { cases: [{ decided: 1, total: 1 }] },
  })
  expect(promiseVerdictOf(result({}))).toBe('kept')
  expect(promiseVerdictOf(result({ onlyIf: ['web starts at once'] }))).toBe('inconclusive')
})
