import { expect, test } from 'vitest'
import { aFinding } from '../../model/fixtures.ts'
import type { Risk, RiskCondition } from '../../model/risks/risk-report.ts'
import { addedRisks } from './added-risks.ts'

const LIKELY = { clause: 'it is slow', evidence: 'it runs a JVM' }

function report({
  type = 'no-budget',
  object = 'web',
  harm = 'outage',
  duration = 10_000,
  condition = undefined as RiskCondition | undefined,
}) {
  return {
    findings: [],
    risks: [{ type, condition, instances: [{ object, harm: { type: harm, duration } }] } as unknown as Risk],
  }
}

test.each([
  ['the same risk', {}, {}, []],
  ['another kind', {}, { type: 'no-pre-stop' }, ['web']],
  ['another object', {}, { object: 'db' }, ['db']],
  ['worse harm', {}, { harm: 'stuck' }, ['web']],
  ['an outage of twice the length', {}, { duration: 20_000 }, ['web']],
  ['an outage of almost twice the length', {}, { duration: 19_999 }, []],
  ['an outage that is five seconds longer', { duration: 1000 }, { duration: 6000 }, []],
  ['an outage that is six seconds longer', { duration: 1000 }, { duration: 7000 }, ['web']],
  ['milder harm', {}, { harm: 'minor' }, []],
  ['a risk that becomes certain', { condition: LIKELY }, {}, ['web']],
  ['a risk that gets a condition', {}, { condition: LIKELY }, []],
  ['the same condition', { condition: LIKELY }, { condition: LIKELY }, []],
  ['a new condition with evidence', {}, { type: 'slow-start', condition: LIKELY }, ['web']],
  ['a new condition without evidence', {}, { type: 'slow-start', condition: { clause: 'it is slow' } }, []],
])('whether %s is an added risk', (_, before, after, objects) =>
  expect(addedRisks(report(before), report(after)).flatMap(({ workloads }) => workloads)).toEqual(objects),
)

test('a workload that no longer starts counts, unless it did not start before', () => {
  const broken = (object: string) => ({ risks: [], findings: [aFinding({ object })] })
  expect(addedRisks(broken('db'), broken('web'))).toMatchObject([{ workloads: ['web'] }])
  expect(addedRisks(report({}), { ...report({}), untested: [aFinding()] })).toHaveLength(1)
  expect(addedRisks(broken('web'), broken('web'))).toEqual([])
})
