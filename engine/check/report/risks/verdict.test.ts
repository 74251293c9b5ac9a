import { expect, test } from 'vitest'
import { aFinding } from '../../model/fixtures.ts'
import type { Harm, Risk, RiskReport } from '../../model/risks/risk-report.ts'
import { riskRunOf, SHOP } from './fixtures.ts'
import { runStatements } from './run-wording.ts'
import { parseThreshold, verdictOfRisks } from './verdict.ts'

const WITHOUT_RISKS = { ...SHOP, risks: [], shownRisks: 0, findings: [], untriedExperiments: 0 }
const STUCK = { type: 'stuck' } as const

function withRisk(harm: Harm, fields: Partial<Risk> = {}): RiskReport {
  const { condition: _, ...risk } = SHOP.risks[0]!
  return { ...WITHOUT_RISKS, risks: [{ ...risk, instances: [{ ...risk.instances[0]!, harm }], ...fields }] }
}

test.each([
  ['everything was tried', {}, 0, 'Passed'],
  ['the time ran out', { untriedExperiments: 1 }, 4, 'Raise --time'],
  ['the time ran out in the base', { ...withRisk(STUCK), isBaseIncomplete: true }, 4, 'Raise --time'],
  [
    'a part was not fetched',
    { findings: [aFinding({ severity: 'warning', isInconclusive: true })] },
    4,
    'did not load',
  ],
  ['a workload was not tested', { untested: [aFinding({})] }, 4, 'ignore.kubefold/risk-not-tested'],
  ['there is a risk besides a gap', { ...withRisk(STUCK), untriedExperiments: 1 }, 1, 'only --all shows'],
])('with a threshold, if in the second application %s', (_, fields, exit, words) => {
  const run = riskRunOf(WITHOUT_RISKS, { ...WITHOUT_RISKS, ...fields })
  const verdict = verdictOfRisks(run, STUCK)
  expect(verdict.exit).toBe(exit)
  expect(runStatements(run, verdict, 'stuck').at(-1)!.text).toContain(words)
  expect(verdictOfRisks(run).exit).toBe(0)
})

test.each<[Harm, Partial<Risk>, number]>([
  [{ type: 'outage', duration: 29_999 }, {}, 0],
  [{ type: 'outage', duration: 30_000 }, {}, 1],
  [{ type: 'minor' }, {}, 0],
  [{ type: 'minor' }, { severity: 'error' }, 1],
  [STUCK, {}, 1],
  [STUCK, { severity: 'warning' }, 0],
  [STUCK, { condition: { clause: 'it is slow' } }, 0],
])('--fail-on 30s with %j and %j', (harm, fields, exit) =>
  expect(verdictOfRisks(riskRunOf(withRisk(harm, fields)), parseThreshold('30s')).exit).toBe(exit),
)

test('an application that was not reached keeps a gate from passing, and an unchanged one does not', () => {
  expect(verdictOfRisks({ ...riskRunOf(WITHOUT_RISKS), unreached: ['shop'] }, STUCK).exit).toBe(4)
  const empty = riskRunOf({ ...WITHOUT_RISKS, experiments: [], applications: { examined: [], others: [] } })
  expect(verdictOfRisks(empty, STUCK).exit).toBe(4)
  expect(verdictOfRisks({ ...empty, base: { type: 'git', name: 'main' } }, STUCK).exit).toBe(0)
})

test('a failed gate describes the object and the experiment that reach the threshold', () => {
  const risk = SHOP.risks[2]!
  const long = { ...risk.instances[0]!, harm: { type: 'outage', duration: 360_000 } } as const
  const instances = [risk.instances[1]!, long, { ...long, name: 'mail' }]
  const run = riskRunOf({ ...WITHOUT_RISKS, risks: [{ ...risk, instances }] })
  const [acceptance, failure] = runStatements(run, verdictOfRisks(run, parseThreshold('30s')), '30s')
  expect(acceptance!.text).toContain(long.object)
  expect(failure!.items).toEqual([
    'deploy/cart.yaml:7 [risk-single-replica]: cart is down for 6m when a node crashes: cart has one replica. Also failing: mail.',
  ])
})

test('a risk of the base is named once, however many objects have it', () => {
  const accepted = ['a', 'b'].map((object) => ({
    ...aFinding({ rule: 'risk-no-budget', object }),
    acceptedBy: 'base' as const,
  }))
  const run = riskRunOf({ ...WITHOUT_RISKS, accepted })
  expect(runStatements(run, verdictOfRisks(run))).toEqual([
    { text: 'Not counted: the risks that the base has too (risk-no-budget).' },
  ])
})
