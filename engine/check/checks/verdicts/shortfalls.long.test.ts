import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { runBriefly, workload } from '../exhaustive-fixtures.ts'

const kinds = ['PodDeletion']
const fault = (name: string, duration: string) => ({
  cluster: 'two-nodes',
  steps: [{ fault: name, target: 'app=web', duration }],
})
// biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
const recovery = (within: string) => ({ expect: [{ when: 'true', then: 'true', within }] })

test.each([
  [{ runs: 2, faults: { kinds, max: 5 } }, [{ type: 'fewer-faults', most: 1, period: 1000 }]],
  [{ runs: 6, duration: '5s', faults: { kinds, max: 2, minInterval: '1s' } }, []],
  [{ runs: 2, faults: { kinds, minInterval: '1s' } }, [{ type: 'interval-without-second-fault' }]],
  [{ runs: 2, faults: { kinds, maxDuration: '9m' } }, [{ type: 'duration-of-instant-faults' }]],
  [
    { runs: 2, faults: { kinds }, steps: [{ run: 'true' }] },
    [{ type: 'step-after-faults' }, { type: 'unrepeated-faults' }],
  ],
  [{ runs: 7, duration: '20s', faults: { kinds }, steps: [{ run: 'true' }] }, []],
  [{ runs: 9 }, [{ type: 'runs-without-faults' }]],
  [{ ...fault('KubeletCrash', '5s'), ...recovery('9s') }, [{ type: 'fault-ends-before-deadline' }]],
  [{ ...fault('KubeletCrash', '9s'), ...recovery('5s') }, []],
  [fault('NetworkPartition', '5s'), [{ type: 'api-server-not-partitioned' }]],
  [fault('NodeIsolation', '5s'), [{ type: 'fault-ends-before-eviction' }]],
  [fault('NodeIsolation', '7m'), []],
])('%j falls short in %j', (spec, expected) => {
  expect(runBriefly(spec, workload('web')).faultCoverage!.shortfalls ?? []).toMatchObject(expected)
})
