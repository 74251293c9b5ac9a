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
  [{ terminationGracePeriodSeconds: undefined }, 10, false],
  [{ terminationGracePeriodSeconds: undefined }, 40, true],
  [{ privileged: true }, false, false],
  [{ readinessProbe: undefined }, { httpGet: {} }, true],
  [{ livenessProbe: undefined }, { httpGet: {} }, false],
  [{ livenessProbe: { httpGet: {} } }, undefined, false],
  [{ whenUnsatisfiable: 'DoNotSchedule' }, 'ScheduleAnyway', false],
  [{ ingress: [] }, [{}], false],
])('to change %j to %j is safe: %s', (spec, value, isSafe) => {
  const path = ['spec', Object.keys(spec)[0]]
  expect(isSafeToWrite({ type: 'set', target: { object: { spec } }, path, value })).toBe(isSafe)
})

test.each([
  ['Deployment', 1, 0, true],
  ['Deployment', '25%', 1, false],
  ['PodDisruptionBudget', 1, 0, false],
  ['PodDisruptionBudget', '50%', 1, true],
  ['PodDisruptionBudget', '0%', 1, false],
])('in a %s, to change maxUnavailable from %j to %j is safe: %s', (kind, maxUnavailable, value, isSafe) => {
  const target = { object: { kind, spec: { maxUnavailable } } }
  expect(isSafeToWrite({ type: 'set', target, path: ['spec', 'maxUnavailable'], value })).toBe(isSafe)
})
