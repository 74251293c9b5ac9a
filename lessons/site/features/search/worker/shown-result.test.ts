import { expect, test } from 'vitest'
import { resultWithoutVerdicts, shownEventOf, shownResultOf, strictOutcomeOf } from './shown-result.ts'

const SECRETS = { mask: (text: string) => text.replaceAll('hunter2', '***') }

const finding = (fields: object) => ({
  severity: 'warning',
  rule: 'single-replica',
  place: { file: 'web.yaml', line: 3, column: 1 },
  message: 'it has one replica',
  cause: { type: 'lint' },
  ...fields,
})

const shown = (fields: object) =>
  shownResultOf({ runs: 9, expectations: [], findings: [], assumptions: [], linted: [], ...fields }, SECRETS)

const kind = (kind: string, runs: number) => ({
  kind,
  runs,
  moments: [0],
  durations: [],
  targets: ['node-1'],
  untriedTargets: [],
})

const boundWith = (fields: object) =>
  shown({
    faultCoverage: {
      kinds: [kind('NodeDrain', 8), kind('PodDeletion', 0)],
      seeds: [1],
      seedsWithFaults: [1],
      runsWithFaults: 8,
      leftOut: [{ type: 'other-seeds' }, { type: 'more-faults', most: 2 }],
      shortfalls: [],
      ...fields,
    },
  }).bound

test.each([
  [{ rule: 'check-broken', severity: 'error' }, 'violation'],
  [{ severity: 'error' }, 'obstacle'],
  [{ isInconclusive: true }, 'obstacle'],
  [{}, 'advice'],
])('a finding with %j has the role %s', (fields, role) => {
  expect(shown({ findings: [finding(fields)] }).findings[0].role).toBe(role)
})

test('a finding has a fix, and manifests have a summary, only if the checker gives one', () => {
  const plain = {
    severity: 'warning',
    role: 'advice',
    file: 'web.yaml',
    line: 3,
    headline: 'it has one replica',
    details: [],
  }
  const result = resultWithoutVerdicts({ findings: [finding({}), finding({ fix: 'Add one.' })] })
  expect(result.findings).toStrictEqual([plain, { ...plain, fix: 'Add one.', isFixUntried: false }])
  expect(result).not.toHaveProperty('summary')
  expect(resultWithoutVerdicts({ summary: 'all ready' }).summary).toBe('all ready')
})

test.each([
  [['held', 'held'], ['warning'], 'held'],
  [['held', 'broken'], [], 'broken'],
  [['held', 'not reached'], [], 'inconclusive'],
  [['held'], ['warning', 'error'], 'inconclusive'],
  [[], [], 'inconclusive'],
])('the verdicts %j with the findings %j have the outcome %s', (verdicts, severities, outcome) => {
  const expectations = verdicts.map((verdict) => ({ says: 'always ready', verdict }))
  expect(shown({ expectations, findings: severities.map((severity) => finding({ severity })) }).outcome).toBe(outcome)
})

test('without a generated fault, the bound is the runs of the steps', () => {
  const steps = { type: 'steps', count: 9, maxFaults: 0, kinds: [] }
  expect([shown({}).bound, boundWith({ leftOut: [{ type: 'no-faults-field' }] })]).toEqual([steps, steps])
})

test('the bound of a random search has only the kinds of fault that some run had', () => {
  expect(boundWith({})).toEqual({ type: 'random', count: 9, maxFaults: 2, kinds: ['NodeDrain'] })
})

test.each([
  [{}, 'all-cases', 15],
  [{ decided: 9 }, 'tried-cases', 14],
  [{ skipped: 3 }, 'tried-cases', 12],
  [{ isTotalEstimated: true }, 'tried-cases', 15],
])('an exhaustive search with %j has the bound %s', (fields, type, count) => {
  const cases = [
    { faults: 1, decided: 5, total: 5 },
    { faults: 2, decided: 10, total: 10, ...fields },
  ]
  expect(boundWith({ cases })).toMatchObject({ type, count })
})

test('the details have the verdict of each value, and the failures that a step tolerates', () => {
  const values = [
    { value: 'zone a', verdict: 'held' },
    { value: 'zone b', verdict: 'broken' },
  ]
  const expectations = [
    { says: 'always true', verdict: 'held' },
    { says: 'always ready', verdict: 'broken', values },
  ]
  expect(shown({ expectations, toleratedFailures: [{ step: 1, message: 'hunter2 failed' }] }).details).toEqual([
    'always ready: held for zone a; broken for zone b',
    '*** failed',
  ])
})

test('an event has its values masked, and has masked targets only if one has a secret', () => {
  const runWith = (...targets) => ({ type: 'run', run: { plan: { faults: targets.map((target) => ({ target })) } } })
  expect(shownEventOf({ type: 'search', values: ['pod hunter2'] }, SECRETS).values).toEqual(['pod ***'])
  expect(shownEventOf(runWith('web'), SECRETS)).toEqual(runWith('web'))
  expect(shownEventOf(runWith('web', 'hunter2'), SECRETS).run).toEqual({
    ...runWith('web', 'hunter2').run,
    maskedTargets: ['web', '***'],
  })
})

test('a conditional pass is undecided only in a strict search', () => {
  const outcome = { expectations: [{ verdict: 'held' }], findings: [finding({ rule: 'check-conditional' })] }
  expect(shown(outcome).outcome).toBe('held')
  expect(shown(strictOutcomeOf(outcome)).outcome).toBe('inconclusive')
})
