/** A cause that the tables of the scenarios lack, because a workload whose probe kills it is not ready and its scenarios are skipped. */
import { expect, test } from 'vitest'
import { describeDisruptionCause } from './disruption-cause.ts'

test.each([
  ['startupProbe', undefined, 'less than its start-up', 'Raise failureThreshold of the startupProbe'],
  ['livenessProbe', 5000, 'less than the 5s that it needs to start', 'Add a startupProbe'],
])('a %s that kills a starting container is an error with its own fix', (probe, startup, comparison, fix) => {
  expect(
    describeDisruptionCause({ type: 'killed-by-probe', container: 'main', timeUntilKill: 3000, probe, startup }),
  ).toMatchObject({
    severity: 'error',
    message: expect.stringContaining(`the ${probe} of container "main" gives up after about 3s, ${comparison}`),
    fix: expect.stringContaining(fix),
  })
})
