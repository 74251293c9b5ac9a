import { expect, test } from 'vitest'
import { isSafeToWrite } from './edit-rules.ts'

test.each([
  [{ publishNotReadyAddresses: true }, undefined, true],
  [{ publishNotReadyAddresses: true, clusterIP: 'None' }, undefined, false],
  [{ minAvailable: 1 }, 2, true],
  [{ minAvailable: 2 }, 1, false],
  [{ minAvailable: '90%' }, 2, false],
  [{ maxUnavailable: 2 }, 1, true],
  [{ maxUnavailable: 0 }, 1, false],
  [{ maxUnavailable: 1 }, undefined, false],
  [{ livenessProbe: undefined }, { httpGet: {} }, true],
  [{ livenessProbe: { httpGet: {} } }, undefined, false],
  [{ whenUnsatisfiable: 'DoNotSchedule' }, 'ScheduleAnyway', false],
  [{ ingress: [] }, [{}], false],
])('to change %j to %j is safe: %s', (spec, value, isSafe) => {
  const path = ['spec', Object.keys(spec)[0]]
  expect(isSafeToWrite({ type: 'set', target: { object: { spec } }, path, value })).toBe(isSafe)
})
