import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, runCheckOf, workload } from '../exhaustive-fixtures.ts'

test.each([
  ['Deployment', { strategy: { type: 'Recreate' } }, 'broken'],
  ['StatefulSet', {}, 'held'],
] as const)('a rollout does not hide what a deletion does to the one writer of a %s', (kind, spec, verdict) => {
  const check = {
    cluster: 'one-node',
    runs: 7,
    images: [{ match: imageOf('db'), onSigterm: { exitAfter: '10s' } }],
    steps: [{ run: `kubectl rollout restart ${kind}/db` }],
    faults: { kinds: ['PodDeletion'] },
    expect: [{ always: 'runningPods().size() <= 1' }],
  }
  const { expectations, faultCoverage } = runCheckOf(check, workload('db', { kind, spec, replicas: 1 }), {
    isVerdictsOnly: true,
  })
  expect(expectations).toMatchObject([{ verdict }])
  if (verdict === 'held')
    expect(faultCoverage!.kinds[0]!.moments).toEqual([0, 10_000, expect.toSatisfy((at) => at > 20_000)])
})
