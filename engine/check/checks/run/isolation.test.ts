import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { runCheckOf, workload } from '../exhaustive-fixtures.ts'

const ONE_WRITER = { cluster: 'two-nodes', expect: [{ always: "runningPods().labelled('app=db').size() <= 1" }] }

test.each([
  ['NodeIsolation', 'Deployment', 'broken'],
  ['NodeIsolation', 'StatefulSet', 'held'],
  ['NetworkPartition', 'Deployment', 'held'],
] as const)('with %s on the node of a %s, "one writer" is %s', (fault, kind, verdict) => {
  const spec = { ...ONE_WRITER, runs: 1, steps: [{ fault, target: 'app=db', duration: '10m' }] }
  const result = runCheckOf(spec, workload('db', { kind, replicas: 1 }), { isVerdictsOnly: true })
  expect(result.expectations).toMatchObject([{ verdict }])
})
