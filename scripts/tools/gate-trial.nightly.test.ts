import { expect, test } from 'vitest'
import { app } from '../../engine/check/app-model/fixtures.ts'
import { OPERATION_FAMILIES } from '../../engine/check/risks/operations/experiments.ts'
import { classifyWeakenings } from './gate-mutations.ts'
import { gateMisses, gateSummary } from './gate-report.ts'
import { runGateTrial } from './gate-trial.ts'

const probe = { httpGet: { port: 80 } }
const container = { readinessProbe: probe, livenessProbe: probe, lifecycle: { preStop: { sleep: { seconds: 5 } } } }
const WEB = app('web', { replicas: 2, container })

const onlyRollouts = (subject) =>
  OPERATION_FAMILIES.flatMap((family) => family(subject)).filter(
    ({ operation, condition }) => operation === 'rollout' && !condition,
  )

const keptKinds = (objects, accepted = []) =>
  classifyWeakenings(objects, accepted).flatMap(({ kind, leftOutBecause }) => (leftOutBecause ? [] : kind))

test('only weakenings of availability or data count, and only the latter where downtime is accepted', () => {
  const omissions = ['readinessProbe', 'livenessProbe', 'preStop'].map((field) => `omitted-setting ${field}`)
  expect(keptKinds(WEB)).toEqual(['changed-replicas', 'changed-strategy', 'slow-start', ...omissions])
  const db = app('db', { pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } })
  expect(keptKinds(db)).toEqual(['changed-strategy', 'slow-start', 'ephemeral-storage'])
  expect(keptKinds(db, ['Deployment default/db'])).toEqual(['ephemeral-storage'])
})

test('both rates and each miss are printed: a rollout shows a missing hook, but no missing liveness probe', async () => {
  const options = { seed: 1, breaking: 2, harmless: 1, types: /preStop|liveness|provided/, families: [onlyRollouts] }
  const trial = await runGateTrial(WEB, '{apiVersion: kubefold/v1, kind: Config}', options)
  expect(gateMisses('web', trial, 1)).toMatch(
    /^Original web: passes\n {2}Miss \d: .*livenessProbe is left out: exits 0$/,
  )
  expect(gateSummary([trial])).toMatch(/^Left out, .*unsafe-setting.*mutants fail: 1\/2\nHarmless mutants pass: 1\/1$/s)
})
