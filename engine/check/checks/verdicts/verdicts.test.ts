import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { conditionsOf } from '../file/check-file.ts'
import { checkWith, HOLDS, pod, snapshotWith } from '../fixtures.ts'
import { search } from '../search/search.ts'
import { judgeSearch, verdictOf } from './verdicts.ts'

const locate = () => ({ place: { file: 'check.yaml', line: 1, column: 1 } })

/** Judges runs without a failure in a cluster with one Pod and no nodes. */
function judge(spec: string, { isReached = true, injected = [], untried = [], requiredRuns = 2 } = {}) {
  const check = checkWith(spec)
  const unmatched = new Set(check.expect.flatMap(conditionsOf).flatMap(({ references }) => references))
  const result = {
    runs: 1,
    reached: new Set(isReached ? check.expect : []),
    seen: new Map(),
    unmodelled: new Map(),
    misleadingReadiness: new Map(),
    timedOut: new Set(),
    unmatched,
    injected: new Set(injected),
    untried: new Set(untried),
    requiredRuns,
  }
  const { expectations, findings } = judgeSearch({ check, initial: snapshotWith(pod('web')), result, locate })
  return [expectations[0].verdict, ...findings.map(({ cause }) => cause.type)]
}

test.each([
  ['always: "true"', 'never-evaluated'],
  ['sometimes: "false"', 'never-true'],
  ['when: "false", then: "true"', 'never-true'],
  ['always: "jobs.all(j, true)"', 'unmatched-name'],
  [`never: "can('user:a', 'get', 'pods')"`, 'unknown-name'],
])('an untested {%s} is reported as %s', (expectation, cause) => {
  expect(judge(`expect: [{${expectation}}]`, { isReached: false })).toEqual(['not reached', cause])
})

const untried = [{ fault: 'PodDeletion', title: 'Pod default/web' }]

test.each([
  ['PodDeletion', { injected: ['PodDeletion'] }, ['held']],
  ['PodDeletion', { untried }, ['undecided', 'too-few-runs']],
  ['PodDeletion', { untried, injected: ['PodDeletion'], requiredRuns: 1 }, ['undecided', 'missed-targets']],
  ['PodDeletion', { untried, isReached: false }, ['undecided', 'too-few-runs']],
  ['NodeCrash', {}, ['undecided', 'fault-without-targets']],
])('a Check that asks for %s, after runs with %j, is %j', (kind, runs, outcome) => {
  expect(judge(`${HOLDS}, faults: {kinds: [${kind}]}`, runs)).toEqual(outcome)
})

test('a default kind of fault need not have a target', () => {
  const spec = `${HOLDS}, faults: {}`
  expect(judge(spec, { injected: checkWith(spec).faults.kinds.filter((kind) => kind !== 'NodeCrash') })).toEqual([
    'held',
  ])
})

test('a verdict has a name, a purpose and a reason only if they are given', () => {
  const [plain, named] = checkWith(
    'expect: [{converges: true}, {when: ready, then: "true", name: up, because: SLA}]',
  ).expect
  expect(verdictOf(plain, 'held')).toStrictEqual({ says: 'converges', verdict: 'held' })
  expect(verdictOf(named, 'undecided', 'why')).toEqual({
    name: 'up',
    says: 'when ready, then true',
    because: 'SLA',
    verdict: 'undecided',
    reason: 'why',
  })
})

function judgeFailure(script: string, isVerdictsOnly = false) {
  const check = checkWith(
    `steps: [{name: go, run: "${script}"}], expect: [{always: "true"}, {steady: "1 / 0", after: go}]`,
  )
  const initial = { ...snapshotWith(), images: { rules: [] }, replayRecording: { actions: [] } }
  const result = search({ check, initialState: () => initial, runs: 1, seed: 1 })
  return judgeSearch({ check, initial, result, locate, isVerdictsOnly })
}

test.each([
  ['date', { type: 'expectation-violated' }],
  ['kubectl delete pods -l app=web', { ineffectiveStep: { type: 'selector-matched-nothing' } }],
  ['false', { type: 'command-failed', violation: { expectationText: 'steady 1 / 0' } }],
])('a violation after the step "%s" gives one finding', (script, cause) => {
  expect(judgeFailure(script)).toMatchObject({
    expectations: [{ verdict: 'undecided' }, { verdict: 'broken' }],
    findings: [{ cause }],
  })
})

test('a caller that needs only verdicts gets no finding', () => {
  expect(judgeFailure('date', true).findings).toEqual([])
})
