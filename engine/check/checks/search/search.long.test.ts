import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { checkWith, HOLDS } from '../fixtures.ts'
import { failureKey } from '../run/failure.ts'
import { search } from './search.ts'

const FAULTS = 'faults: {kinds: [NodeCrash], maxDuration: 1s}'
const stateOf = (preset: string) => ({ world: startCluster(preset, 1).world, applied: [], images: { rules: [] } })
const searchFor = (spec: string, task = {}) =>
  search({
    check: checkWith(`duration: 2s, ${spec}`),
    initialState: () => stateOf('one-node'),
    runs: 6,
    seed: 1,
    ...task,
  })

test.each([
  ['', {}, 4, []],
  [FAULTS, {}, 6, ['NodeCrash']],
  [FAULTS, { runs: 2 }, 2, ['NodeCrash']],
  [FAULTS, { stopAfter: 5 }, 5, ['NodeCrash']],
  [FAULTS, { runs: 1 }, 1, []],
])('a search of {%s} with %j makes %i runs', (faults, task, runs, injected) => {
  const progress = []
  const result = searchFor(`${HOLDS}, ${faults}`, { ...task, onRun: (done) => progress.push(done) })
  expect([result.runs, progress.length, [...result.injected], result.incomplete]).toEqual([
    runs,
    runs,
    injected,
    undefined,
  ])
})

test('the search stops at a seed with which the manifests are not ready', () => {
  expect(searchFor(HOLDS, { initialState: (seed) => (seed < 3 ? stateOf(NO_NODES) : undefined) })).toMatchObject({
    runs: 2,
    unreadySeed: 3,
  })
})

test.each([
  [2, undefined],
  [9, 1],
])('if the target of a step exists only with seed %i, the failing seed is %s', (seedWithNode, failing) => {
  const result = searchFor(`${HOLDS}, steps: [{after: 0s, fault: NodeCrash, target: node-1, duration: 1s}]`, {
    initialState: (seed) => stateOf(seed === seedWithNode ? 'one-node' : NO_NODES),
  })
  expect([result.failure?.seed, result.incomplete]).toEqual([failing, undefined])
})

test('a name counts as matched if a step creates its object', () => {
  expect(
    searchFor(
      `${FAULTS}, steps: [{after: 0s, run: kubectl create secret generic a}], expect: [{always: "secrets.all(s, true) && jobs.all(j, true)"}]`,
      { runs: 2 },
    ).unmatched.size,
  ).toBe(1)
})

test('what the runs of another thread have shown is merged', () => {
  const summary = {
    reached: [0],
    unmodelled: [[0, { message: 'no operator' }]],
    unmatched: [],
    injected: ['NodeCrash'],
  }
  const { reached, unmodelled, unmatched, injected } = searchFor(
    `${FAULTS}, expect: [{sometimes: "jobs.exists(j, true)"}]`,
    { runs: 2, executor: { results: () => [[0, summary]] } },
  )
  expect([reached.size, unmodelled.size, unmatched.size, injected.size]).toEqual([1, 1, 0, 1])
})

test.each([
  ['failed', 'step'],
  ['no target', 'step'],
  ['no match', 'expect'],
  ['unfinished', 'expect'],
  ['unmodelled', undefined],
  ['blocked', undefined],
])('a violation after the step problem "%s" is blamed on: %s', (kind, blamed) => {
  expect(
    failureKey({ problems: [{ kind, path: ['step'] }], violation: { monitor: { expectation: { path: ['expect'] } } } }),
  ).toBe(blamed)
})

test.each([
  ['sleep 9999', 'incomplete'],
  ['false', 'failure'],
])('a step that runs `%s` only after a fault is found', (command, field) => {
  const script = `if kubectl get nodes | grep SchedulingDisabled; then ${command}; fi`
  const faults = '{kinds: [NodeDrain], maxDuration: 5s}'
  const result = searchFor(
    `${HOLDS}, faults: ${faults}, steps: [{after: 0s, run: date}, {after: 1s, run: "${script}"}]`,
    { runs: 2 },
  )
  expect(result[field].run.injected).toMatchObject([{ fault: 'NodeDrain' }])
})
