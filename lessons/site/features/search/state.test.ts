import { expect, test } from 'vitest'
import { sourceWith } from './fixtures.ts'
import {
  IDLE,
  isSearching,
  MAX_SHOWN_RUNS,
  type SearchOutcome,
  type SearchState,
  type SearchUpdate,
  stateAfter,
} from './state.ts'
import { readStoredSearch, storedSearchText } from './stored-search.ts'

const CHECK: SearchUpdate = { type: 'check', source: sourceWith('') }
const ROUND: SearchUpdate = { type: 'search', values: [], isFurther: false }
const END: SearchUpdate = { type: 'end' }
const PLAN = { seed: 1, faults: [] }

const run = (result: 'passed' | 'failed', seed = 1): SearchUpdate => ({
  type: 'run',
  run: { plan: { ...PLAN, seed }, result },
  planned: 9,
})

const result = (outcome: SearchOutcome, playbacks = []): SearchUpdate => ({
  type: 'result',
  isDone: true,
  result: { outcome, expectations: [], findings: [], details: [], assumptions: [], playbacks },
})

const after = (...updates: readonly SearchUpdate[]): SearchState => updates.reduce(stateAfter, IDLE)

test.each([
  ['running', true, run('passed')],
  ['shrinking', true, run('failed')],
  ['running', true, result('broken')],
  ['done', false, END],
  ['stopped', false, { type: 'crash', message: '' }],
])('the status becomes %s', (status, searches, update) => {
  const state = after(CHECK, ROUND, update)
  expect([state.status, isSearching(state)]).toEqual([status, searches])
})

test.each([
  [[], undefined, 'inconclusive'],
  [['held', 'held'], undefined, 'held'],
  [['held', 'inconclusive'], undefined, 'inconclusive'],
  [['broken', 'held'], 'broken', 'broken'],
])('the results %j are %s at once, and %s in the end', (outcomes, early, final) => {
  const state = after(...outcomes.flatMap((outcome) => [CHECK, result(outcome)]))
  expect([state.outcome, stateAfter(state, END).outcome]).toEqual([early, final])
})

test('an update changes only the last round of the last Check', () => {
  const { checks } = after(CHECK, ROUND, CHECK, ROUND, ROUND, run('failed'))
  const sizes = checks.map(({ rounds }) => rounds.map(({ count, runs }) => [count, runs.length]))
  expect(sizes).toEqual([
    [[0, 0]],
    [
      [0, 0],
      [1, 1],
    ],
  ])
})

test('the inputs and the output of a command outlast later updates', () => {
  const output = { out: 'a', err: '', code: 0 }
  expect(after({ ...CHECK, inputs: { a: '1' } }, CHECK, { type: 'end', output }, END)).toMatchObject({
    inputs: { a: '1' },
    output,
  })
})

test('the oldest runs leave in a block, but still count', () => {
  const full = after(CHECK, ROUND, ...Array.from({ length: MAX_SHOWN_RUNS }, (_, seed) => run('passed', seed)))
  expect(full.checks[0]!.rounds[0]!.runs).toHaveLength(MAX_SHOWN_RUNS)
  const { count, runs } = stateAfter(full, run('passed')).checks[0]!.rounds[0]!
  expect([count, runs.length, runs[0]!.plan.seed]).toEqual([301, 201, 100])
})

test('a running search is stored as stopped and without recordings, and opens only in the same build', () => {
  const text = storedSearchText(after(CHECK, CHECK, ROUND, result('broken', [{ plan: PLAN, run: {} }])), 'build')
  const expected = after(CHECK, CHECK, ROUND, result('broken', [{ plan: PLAN }]))
  expect(readStoredSearch(text, 'build')).toEqual({ ...expected, status: 'stopped' })
  expect([
    readStoredSearch(text, 'other'),
    readStoredSearch('{', 'build'),
    readStoredSearch(undefined, 'build'),
  ]).toEqual([undefined, undefined, undefined])
  expect(readStoredSearch(storedSearchText(after(END), 'build'), 'build')?.status).toBe('done')
})

test('an idle or a huge search is not stored', () => {
  const huge = after({ type: 'crash', message: 'x'.repeat(2_000_000) })
  expect([storedSearchText(IDLE, 'build'), storedSearchText(huge, 'build')]).toEqual([undefined, undefined])
  expect(readStoredSearch(JSON.stringify({ version: 1, code: 'build', state: huge }), 'build')).toBeUndefined()
})
