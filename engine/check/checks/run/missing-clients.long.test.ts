import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { runBriefly, workload } from '../exhaustive-fixtures.ts'

const NO_ERRORS = "errorRate('shop', '5s') == 0"
const scaleClient = (after: string, replicas: number) => ({
  name: `to-${replicas}`,
  after,
  run: `kubectl scale statefulset/client --replicas ${replicas}`,
})
const INTERRUPTION = [scaleClient('6s', 0), scaleClient('3s', 1)]

function reasonsWith(replicas: number, steps: readonly object[], expectations: readonly object[]) {
  const traffic = [{ name: 'shop', url: 'http://web/', rate: '1/s', from: 'app=client' }]
  const objects = [...workload('web', { replicas: 1 }), workload('client', { kind: 'StatefulSet', replicas })[0]]
  const result = runBriefly({ traffic, steps, duration: '20s', expect: expectations }, objects)
  return result.expectations.map(({ verdict, reason }) => reason ?? verdict)
}

const LOST = expect.stringContaining('for some time no client Pod')

test('lost clients leave only the expectations undecided that watched their requests at that time', () => {
  const expectations = [
    { always: NO_ERRORS },
    { eventually: NO_ERRORS, after: 'deployed' },
    { sometimes: NO_ERRORS },
    { always: 'true' },
    { always: NO_ERRORS, after: 'back' },
  ]
  const steps = [...INTERRUPTION, { name: 'back', after: '4s', run: 'true' }]
  expect(reasonsWith(1, steps, expectations)).toEqual([LOST, 'held', 'held', 'held', 'held'])
})

test('an expectation on the throughput covers lost clients', () => {
  expect(reasonsWith(1, INTERRUPTION, [{ always: NO_ERRORS }, { sometimes: "throughput('shop', '5s') > 0" }])).toEqual([
    'held',
    'held',
  ])
})

test('clients that a step starts are not missing before their first request', () => {
  expect(reasonsWith(0, [scaleClient('2s', 1)], [{ always: NO_ERRORS }])).toEqual(['held'])
})

test('a source that never has a client leaves every expectation undecided that was reached', () => {
  expect(reasonsWith(0, [], [{ always: 'true' }, { sometimes: 'false' }])).toEqual([
    expect.stringContaining('selected no running Pod'),
    expect.stringContaining('never true'),
  ])
})
