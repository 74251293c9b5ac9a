import { expect, test } from 'vitest'
import type { WorkloadResult } from './run/workload-result.ts'
import { tabulate } from './table.ts'

const result = (verdict: WorkloadResult['verdict'], duration?: number): WorkloadResult => ({
  workload: 'web',
  verdict,
  reason: verdict,
  ...(duration && { harm: { type: 'outage', duration } }),
})

/** One drain for each result. Undefined stands for a drain that was not performed. */
function afterDrains(
  results: readonly (WorkloadResult | undefined)[],
  more: object = {},
  { tracks = [], findings = [] } = {},
) {
  const experiment = { operation: 'drain', category: 'a drain', targets: ['web'], ...more } as const
  const notApplicable = [{ workload: 'web', operation: 'zone-loss', reason: 'there are no zones' }] as const
  const outcomes = new Map(
    results.flatMap((one, index) => (one ? [[index, { workloads: [one], result: { tracks } }] as const] : [])),
  )
  const plan = { experiments: results.map(() => ({ experiment })), notApplicable, findings }
  const { table, survives } = tabulate({ workloads: [{ workload: 'web', name: 'web' }] }, plan, outcomes)
  return { cells: table[0]!.cells, survives }
}

test.each([
  [[result('missed'), result('survived')], 'survived', 1],
  [[result('missed')], 'not-tested', 0],
  [[result('survived'), result('not-tested')], 'not-tested', 1],
  [[result('survived'), undefined], 'not-tested', undefined],
  [[result('not-tested'), result('harmed', 1), result('harmed', 2)], 'harmed', 2],
  [[undefined, result('harmed', 1)], 'harmed', 0],
])('%j gives %s, as experiment %s of the report shows', (results, verdict, experiment) => {
  const { cells, survives } = afterDrains(results)
  expect([cells.drain.verdict, cells.drain.experiment]).toEqual([verdict, experiment])
  expect(survives).toEqual(verdict === 'survived' ? ['a drain'] : [])
})

test('a cell without an experiment is not tested, and says why', () => {
  const { cells } = afterDrains([result('survived')])
  expect(cells['zone-loss']).toEqual({ verdict: 'not-tested', reason: 'there are no zones' })
  expect(cells.rollout).toEqual({ verdict: 'not-tested', reason: 'no experiment applies to it' })
})

test('what is survived only under a condition is not listed as survived', () => {
  expect(afterDrains([result('survived')], { condition: { clause: 'it is idle' } }).survives).toEqual([])
})

test('an untried part of an operation keeps it from being survived, and hides no harm', () => {
  const cellAfter = (one: WorkloadResult) => afterDrains([one], { operation: 'zone-loss' }).cells['zone-loss']
  expect(cellAfter(result('survived'))).toEqual({ verdict: 'not-tested', reason: 'there are no zones', experiment: 0 })
  expect(cellAfter(result('harmed', 1)).verdict).toBe('harmed')
})

test.each([
  ['web', 'not-tested', []],
  ['db', 'survived', ['a drain']],
])('if %s cannot start, web is %s', (object, verdict, listed) => {
  const { cells, survives } = afterDrains([result('survived')], {}, { findings: [{ severity: 'error', object }] })
  expect([cells.drain.verdict, survives]).toEqual([verdict, listed])
})

test.each([
  ['source', 'down', []],
  ['workload', 'down', []],
  ['workload', 'degraded', ['a drain']],
])('if a %s was %s, the application survives %j', (type, health, listed) => {
  const tracks = [{ type, changes: [{ health }, { health: 'up' }] }]
  expect(afterDrains([result('survived')], {}, { tracks }).survives).toEqual(listed)
})
