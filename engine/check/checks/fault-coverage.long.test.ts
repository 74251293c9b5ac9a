import { expect, test } from 'vitest'
import { FAULT_KINDS } from '../../search/faults/kinds.ts'
import '../../parts/index.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { faultCoverageLines, kindRows } from '../findings/checks/fault-coverage-text.ts'
import { IN_ORDER } from '../model/executor.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { findingText } from '../model/findings/finding.ts'
import { MAX_RUNS } from './file/max-runs.ts'
import { runChecks } from './run-checks.ts'
import { checkCoverageOf } from './verdicts/fault-coverage.ts'

const FILES = { 'web.yaml': deployment({ replicas: 2, image: 'acme/web:1' }) }

function run(spec: string, flags = {}) {
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {manifests: [web.yaml], duration: 20s, ${spec}}\n`
  const options = { paths: ['.'], seed: 1, lints: { all: false }, page: '', ...flags }
  return runChecks(memoryFiles({ ...FILES, 'check.yaml': text }), [{ path: 'check.yaml', text }], options)[0]
}

const HOLDS = 'expect: [{always: "true"}]'
const FAULTS = 'faults: {kinds: [NodeCrash, PodDeletion], maxDuration: 10s}'

test('a Check without faults covers only its steps', () => {
  expect(run(HOLDS).runs).toBe(1)
  expect(faultCoverageLines(run('expect: [{always: ready}]'))).toEqual([
    'The Check has no "faults", so only its steps were tried, under 4 seeds.',
  ])
})

test('a Check that holds says what was sampled and what was not', () => {
  const check = run(`${FAULTS}, runs: 8, ${HOLDS}`)
  expect(faultCoverageLines(check)).toEqual([
    '4 runs sampled NodeCrash and PodDeletion on all 4 targets, at 0s, for up to 10s, under 1 seed.',
    `Not tried: ${FAULT_KINDS.length - 2} other kinds of fault, more than one fault in a run, faults longer than 10s, other moments, other seeds.`,
  ])
  expect(kindRows(check)).toEqual([
    ['NodeCrash', '3', '0s', '10s', 'node-1, node-2, node-3'],
    ['PodDeletion', '1', '0s', '-', 'Deployment default/web'],
  ])
})

test('only the seeds of runs with a fault count for the faults', () => {
  const seedsOf = (runs: number) => run(`faults: {kinds: [PodDeletion]}, runs: ${runs}, ${HOLDS}`).faultCoverage
  expect(seedsOf(5)).toMatchObject({ seeds: [1, 2, 3, 4], seedsWithFaults: [1] })
  expect(seedsOf(20).seedsWithFaults.length).toBeGreaterThan(1)
})

test('too few runs leave targets untried', () => {
  const check = run(`${FAULTS}, runs: 2, ${HOLDS}`)
  expect(check.expectations[0].verdict).toBe('undecided')
  expect(faultCoverageLines(check)[0]).toContain('NodeCrash on 1 of 4 targets')
  expect(check.faultCoverage.leftOut).toContainEqual({ type: 'untried-targets', count: 3 })
})

test('a broken Check counts the failing run, and not those that shrank it', () => {
  const check = run(`${FAULTS}, expect: [{always: ready}]`)
  expect(faultCoverageLines(check)[0]).toMatch(/^2 runs up to the violation sampled .* on 2 of 4 targets/)
})

test('a violation before any fault says that none was generated', () => {
  expect(faultCoverageLines(run(`${FAULTS}, expect: [{always: "false"}]`))).toEqual([
    'The search stopped before it generated a fault, so only the steps were tried, under 1 seed.',
  ])
})

test('kinds without a target, and overlapping faults, are left out', () => {
  const { faultCoverage } = run(
    `faults: {kinds: [PodDeletion, CloudApiOutage], max: 2, minInterval: 5s}, runs: 9, ${HOLDS}`,
  )
  expect(faultCoverage.kinds.map(({ kind }) => kind)).toEqual(['PodDeletion'])
  expect(faultCoverage.leftOut).toEqual(
    expect.arrayContaining([
      { type: 'kinds-without-target', kinds: ['CloudApiOutage'] },
      { type: 'more-faults', most: 2 },
      { type: 'overlapping-faults', minInterval: 5000 },
    ]),
  )
})

test('the summaries of earlier shards give the targets, and no moments', () => {
  const withoutFaults = ({ faults: _, ...summary }) => summary
  const executor = {
    results: (batch) => IN_ORDER.results({ ...batch, compute: (at) => withoutFaults(batch.compute(at)) }),
  }
  expect(faultCoverageLines(run(`${FAULTS}, runs: 8, ${HOLDS}`, { executor }))[0]).toBe(
    '4 runs sampled NodeCrash and PodDeletion on all 4 targets, under 1 seed.',
  )
})

const ONE_FAULT = { faults: 1, decided: 1240, total: 1240, runs: 60 }
const TWO_FAULTS = { faults: 2, decided: 760, total: 8760, isTotalEstimated: true, runs: 20 }

test.each([
  ['held', [ONE_FAULT], 'No case within this bound fails: all 1,240 cases with one fault, in 60 runs.'],
  ['not reached', [ONE_FAULT], 'The exhaustive search tried all 1,240 cases with one fault, in 60 runs.'],
  [
    'undecided',
    [ONE_FAULT, TWO_FAULTS],
    'The exhaustive search is 20% done: all 1,240 cases with one fault and 760 of about 8,760 cases with 2 faults, in 60 runs.',
  ],
  [
    'broken',
    [{ ...ONE_FAULT, decided: 7 }],
    'The exhaustive search stopped at the violation, after 7 of 1,240 cases with one fault, in 60 runs.',
  ],
])('an exhaustive search with the verdict %s', (verdict, cases, line) => {
  const faultCoverage = { search: 'exhaustive', kinds: [], cases, seeds: [1], runsWithFaults: 60, leftOut: [] }
  expect(faultCoverageLines({ faultCoverage, expectations: [{ verdict }] })[0]).toBe(line)
})

const EXHAUSTIVE = `faults: {search: exhaustive, kinds: [PodDeletion]}, ${HOLDS}`

test('a finished exhaustive search explains its runs, and which moments are untested', () => {
  const check = run(EXHAUSTIVE)
  const [, runs, , notTried] = faultCoverageLines(check)
  expect(runs).toMatch(/^Equivalent cases, .* share a run\. 4 more runs had no generated fault\.$/)
  expect(notTried).toContain('moments inside quiet periods')
  expect(check.faultCoverage.isExhausted).toBe(true)
})

test('one run of an exhaustive search has one seed', () => {
  const check = run(EXHAUSTIVE.replace('PodDeletion', 'PodDeletion, NodeCrash'), { stopAfter: 5 })
  expect(check.faultCoverage).toMatchObject({ runsWithFaults: 1, seedsWithFaults: [1] })
  expect(check.faultCoverage.isExhausted).toBeUndefined()
  expect(faultCoverageLines(check).at(-1)).toContain('other moments')
})

test('the Pods of an add-on are not counted as targets', () => {
  const targets = ['Deployment default/web', 'Deployment local-path-storage/local-path-provisioner']
  const kinds = [{ kind: 'PodDeletion', targets, untriedTargets: [], runs: 2 }]
  const result = { tried: { seeds: [1], seedsWithFaults: new Set([1]) }, faultCoverage: { kinds, cases: [] } }
  const coverage = checkCoverageOf({ faults: { kinds: ['PodDeletion'] } }, result, ['local-path-storage'])
  expect(coverage.kinds[0].targets).toEqual(['Deployment default/web'])
})

test('without a limit on runs, progress has no total, and a Check without faults ends by itself', () => {
  const progress = []
  const check = run(HOLDS, { runs: MAX_RUNS, onProgress: (text) => progress.push(text) })
  expect([progress.at(-1), check.faultCoverage.isExhausted]).toEqual(['check.yaml: run 4…', true])
})

test('a wait with mayFail says whether it timed out', () => {
  const waits = '{wait: "false", within: 2s, mayFail: true}, {wait: "true", mayFail: true}'
  const { expectations } = run(`steps: [${waits}], runs: 1, ${HOLDS}`)
  expect(expectations.map(({ reason }) => reason)).toEqual([undefined, expect.stringContaining('timed out'), undefined])
})

test('the replay link follows the fix', () => {
  const [finding] = run('steps: [{run: "false"}], runs: 1, expect: [{always: "true"}]').findings
  expect(findingText(finding)).toMatch(/(Fix|\(not tried\)): .*\n +Replay it in the browser/)
})
