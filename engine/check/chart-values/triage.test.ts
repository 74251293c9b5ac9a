import { expect, test, vi } from 'vitest'
import { overridesText, setting } from '../load/charts/fixtures.ts'
import { bugsAmong } from './triage.ts'
import { failureIdOf } from './trials.ts'

/** Each letter of a candidate sets one value to a list. `failuresFor` names the failures that the letters cause. */
function triage(candidates, failuresFor, { severity = 'error', isChartBug = () => true, maxEffort = 1000 } = {}) {
  let effort = 0
  const trialOf = (changes) => {
    effort++
    const keys = failuresFor(changes.map(({ path }) => path).join(''))
    return { failures: keys.map((key) => ({ key, finding: { severity, place: { file: '' }, object: '' } })) }
  }
  const occurrences = candidates.map((letters) => {
    const changes = [...letters].flatMap((key) => setting({ [key]: [1, 1] }).overrides)
    return { changes, ids: trialOf(changes).failures.map(failureIdOf) }
  })
  effort = 0
  const progress = []
  const { bugs, unexamined } = bugsAmong(
    {
      trialOf,
      effort: () => effort,
      evaluator: { gradeOf: (candidate) => (isChartBug(candidate) ? 'bug' : 'expected') },
    },
    occurrences,
    [],
    maxEffort,
    (number) => progress.push(number),
  )
  return { bugs: bugs.map(({ changes }) => overridesText(changes)), unexamined, progress }
}
const pHidesQ = (letters) => letters.match(/[pq]/) ?? []
const anyFails = (letters) => (letters ? ['same'] : [])

test.each([
  ['pqr', 'error', ['p=[1]', 'q=[1]']],
  ['pqr', 'warning', ['p=[1]']],
  ['pq', 'error', ['p=[1]']],
])('the candidate %s, whose first %s hides another, reveals %j', (candidate, severity, bugs) => {
  expect(triage([candidate], pHidesQ, { severity }).bugs).toEqual(bugs)
})

test('a bug is minimised once, from its smallest candidate', () => {
  expect(triage(['pq', 'r'], anyFails)).toEqual({ bugs: ['r=[1]'], unexamined: 0, progress: [1] })
})

test.each([
  ['pqz', ['z=[1]']],
  ['pppz', ['z=[1]']],
  ['pqrz', []],
])('at most three distinct causes of a failure are examined among %s', (letters, bugs) => {
  expect(triage([...letters], anyFails, { isChartBug: ({ overrides }) => overrides[0].path[0] === 'z' }).bugs).toEqual(
    bugs,
  )
})

test('a value is not simplified if the chart would no longer be at fault', () => {
  expect(triage(['p'], anyFails, { isChartBug: ({ overrides }) => overrides[0].value.length === 2 }).bugs).toEqual([
    'p=[1,1]',
  ])
})

test.each([
  [0, 2],
  [1, 1],
])('a budget of %i leaves %i failures unexamined', (maxEffort, unexamined) => {
  expect(triage(['pq'], (letters) => [...letters], { maxEffort }).unexamined).toBe(unexamined)
})

test('a failure that does not occur again is no bug', () => {
  const results = [['once']]
  expect(triage(['p'], () => results.pop() ?? [])).toEqual({ bugs: [], unexamined: 0, progress: [] })
})

test("a failure of the chart's own settings is examined first, and the rest is counted", () => {
  const trialOf = (changes) => ({
    failures: changes.map(({ path }) => ({ key: path[0], finding: { severity: 'error', place: { file: '' } } })),
  })
  const occurrences = [{ invented: 'a' }, { own: true, other: 'a' }].map((values) => {
    const changes = setting(values).overrides.map((one) => ({
      ...one,
      origin: one.value === true ? 'switch' : 'generated',
    }))
    return { changes, ids: trialOf(changes).failures.map(failureIdOf) }
  })
  const gradeOf = vi.fn(() => 'bug')
  const trials = { trialOf, effort: () => gradeOf.mock.calls.length, evaluator: { gradeOf } }
  expect(bugsAmong(trials, occurrences, [], 1, () => {})).toMatchObject({
    bugs: [{ failure: { key: 'own' } }],
    unexamined: 2,
    unfinished: 2,
  })
})
