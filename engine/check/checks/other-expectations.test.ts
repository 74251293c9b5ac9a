import { expect, test, vi } from 'vitest'
import '../../parts/index.ts'
import { readyPodCount, runCheckOf, workload } from './exhaustive-fixtures.ts'

const SPEC = {
  cluster: 'one-node',
  duration: '5s',
  runs: 2,
  faults: { kinds: ['PodDeletion'] },
  expect: [
    { always: 'pods.size() == 1' },
    { always: `${readyPodCount('web')} >= 2` },
    { always: 'deployments.size() == 1' },
  ],
}

const run = (spec: object, options: object = {}) =>
  runCheckOf({ ...SPEC, ...spec }, workload('web', { replicas: 1 }), { skipsFixTrials: true, ...options })

const verdictsOf = ({ expectations }) => expectations.map(({ verdict }) => verdict)

test('each expectation gets its verdict, after the first counterexample is complete', () => {
  const onFirstViolation = vi.fn()
  const result = run({}, { onFirstViolation })
  expect(verdictsOf(result)).toEqual(['broken', 'broken', 'held'])
  expect(result.findings.filter(({ rule }) => rule === 'check-broken')).toHaveLength(2)
  expect(onFirstViolation.mock.calls).toMatchObject([[{ runs: 1, counterexample: result.counterexample }]])
})

test.each(['isVerdictsOnly', 'stopsAtFirstViolation'])('%s ends the search at the first violation', (option) => {
  expect(verdictsOf(run({}, { [option]: true }))).toEqual(['undecided', 'broken', 'undecided'])
})

test('nothing holds after a wait has failed', () => {
  const spec = { steps: [{ wait: 'false', within: '1s' }], expect: [{ always: 'true' }] }
  expect(verdictsOf(run(spec))).toEqual(['undecided', 'broken'])
})
