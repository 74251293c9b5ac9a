import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { runCheckOf, workload } from '../exhaustive-fixtures.ts'

/** Computes the results from the last to the first, and passes them through JSON, as a shard does. */
const OTHER_PROCESS = {
  results: ({ count, compute }) =>
    Array.from({ length: count }, (_none, index) => count - 1 - index)
      .map((index) => [index, JSON.parse(JSON.stringify(compute(index)))])
      .reverse(),
}

const WEB = workload('web', { kind: 'StatefulSet', replicas: 1 })
const CORDONED = 'n.spec.?unschedulable.orValue(false)'
const IS_CORDONED = `nodes.exists(n, ${CORDONED})`
const faults = (kind: string) => ({ kinds: [kind], maxDuration: '3s' })
const TRAFFIC = [{ name: 'shop', url: 'http://web/', rate: '10/s' }]

test.each([
  [
    'an expectation that is reached',
    { faults: faults('NodeDrain'), expect: [{ sometimes: IS_CORDONED }] },
    { expectations: [{ verdict: 'held' }] },
  ],
  [
    'a name that matches',
    {
      faults: faults('NodeDrain'),
      expect: [{ always: `nodes.filter(n, ${CORDONED}).all(m, true)` }, { never: "answers('db:80')" }],
    },
    { expectations: [{ verdict: 'held' }, { verdict: 'not reached' }] },
  ],
  [
    'a dependency that is not modelled',
    {
      faults: faults('NodeDrain'),
      expect: [{ always: 'true' }, { always: `${IS_CORDONED} ? answers('example.com:80') : true` }],
    },
    { expectations: [{ verdict: 'held' }, { verdict: 'undecided' }] },
  ],
  [
    'a status that misleads',
    { faults: faults('NodeCrash'), expect: [{ always: 'true' }, { sometimes: 'false' }, { always: 'ready || true' }] },
    { expectations: [{ verdict: 'held' }, {}, { reason: expect.stringContaining('nodes that were down') }] },
  ],
  [
    'a wait that times out',
    {
      faults: faults('NodeDrain'),
      steps: [
        { after: '0s', run: 'true' },
        { after: '1s', wait: `!${IS_CORDONED}`, within: '1s', mayFail: true },
      ],
    },
    { expectations: [{ verdict: 'held' }, { reason: expect.stringContaining('timed out') }] },
  ],
  [
    'failed requests',
    { faults: faults('NodeCrash'), traffic: TRAFFIC },
    { traffic: [{ failures: { errorRate: 1 } }], faultBounds: { maxDuration: 3000 } },
  ],
])('the summary of a run with a fault has %s', (_title, fields, expected) => {
  const spec = { cluster: 'one-node', runs: 2, duration: '5s', expect: [{ always: 'true' }], ...fields }
  expect(runCheckOf(spec, WEB, { scheduling: { executor: OTHER_PROCESS } })).toMatchObject(expected)
})
