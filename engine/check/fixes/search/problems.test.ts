import { expect, test } from 'vitest'
import {
  failedScenariosOf,
  newProblems,
  problemOfFinding,
  problemsOfApplication,
  problemsOfCheck,
  problemText,
} from './problems.ts'

const finding = (rule, fields = {}) => ({
  rule,
  object: 'web',
  severity: 'error',
  cause: { type: 'a', isMasked: true },
  ...fields,
})

test.each([
  [finding('scenario-drain'), { key: 'scenario a web', isFailure: true, symptom: { type: 'a', isMasked: true } }],
  [
    finding('no-budget', { isLint: true }),
    { key: 'no-budget web', isFailure: false, symptom: { type: 'lint', lint: 'no-budget' } },
  ],
  [finding('missing-object'), { key: 'missing-object web', isFailure: false, symptom: undefined }],
])('only a scenario fails, and only it and a lint show a symptom: %j', (one, expected) => {
  const { key, isFailure, symptom } = problemOfFinding(one)
  expect({ key, isFailure, symptom }).toEqual(expected)
})

const scenario = (name, outcome) => ({ scenario: name, workloads: [{ workload: 'web', ...outcome }] })

test.each([
  [{ staysAvailable: true, finishes: true }, {}],
  [
    { staysAvailable: false, finishes: false },
    { 'drain unavailable web': true, 'drain unfinished web': true },
  ],
  [{}, { 'drain not judged web': false }],
])('the outcome %j has these problems, of which some are failures: %j', (outcome, expected) => {
  const problems = problemsOfApplication({ findings: [], scenarios: [scenario('drain', outcome)] })
  expect(Object.fromEntries(problems.map(({ key, isFailure }) => [key, isFailure]))).toEqual(expected)
})

test.each([
  [undefined, ['drain']],
  ['web', ['drain']],
  ['api', ['scenario-re-apply']],
  ['db', []],
])('the failed scenarios of %s are %j', (workload, names) => {
  const scenarios = [scenario('drain', { staysAvailable: false, finishes: false }), scenario('rollout', {})]
  const findings = ['scenario-re-apply', 'missing-object'].map((rule) => finding(rule, { object: 'api' }))
  expect(failedScenariosOf({ findings, scenarios }, workload)).toEqual(names)
})

test.each([
  [['held', 'held'], 0],
  [['held', 'inconclusive'], 1],
  [[], 1],
])('a Check with the verdicts %j has %d problems', (verdicts, count) => {
  const expectations = verdicts.map((verdict) => ({ verdict }))
  expect(problemsOfCheck({ name: 'up', findings: [], expectations })).toHaveLength(count)
})

test.each([
  ['a', 'error', true],
  ['a', 'warning', false],
  ['a', 'note', false],
  ['b', 'note', true],
])('beside the known warning "a", "%s" as %s is new: %s', (key, level, isNew) => {
  expect(newProblems([{ key, level }], [{ key: 'a', level: 'warning' }])).toHaveLength(Number(isNew))
})

test('a problem is named with its object, if it has one', () => {
  expect([{ name: 'a', object: 'web' }, { name: 'a' }].map(problemText)).toEqual(['a for web', 'a'])
})
