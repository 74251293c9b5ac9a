import { expect, test } from 'vitest'
import {
  autoscaler,
  expectAnswersToDecide,
  filesOf,
  probe,
  provenRisk,
  server,
  untriedRisk,
} from './unknowns-fixtures.ts'

const jvm = (options: string, more: object) =>
  filesOf(...server('web', { container: { env: [{ name: 'JAVA_OPTS', value: options }], ...more } }))

test('a JVM may start more slowly than its liveness probe allows', async () => {
  const files = jvm('-Xms64m', { livenessProbe: probe('/livez'), readinessProbe: probe('/livez') })
  const risk = await provenRisk(files, 'slow-start')
  expect(risk.condition?.evidence).toBe('it runs on a JVM')
  await expectAnswersToDecide(files, risk)
})

test('a generous startup probe answers that question', async () => {
  const probes = { livenessProbe: probe('/livez'), startupProbe: probe('/livez', { failureThreshold: 30 }) }
  expect(await untriedRisk(jvm('-Xms64m', probes), 'slow-start')).toBeUndefined()
})

test('a worker may need longer than the default grace period', async () => {
  const files = filesOf(...server('worker'))
  await expectAnswersToDecide(files, await provenRisk(files, 'slow-shutdown'))
})

test.each([
  ['a longer grace period', server('worker', { pod: { terminationGracePeriodSeconds: 45 } })],
  ['a server with an option for its workers', server('web', { container: { args: ['--workers', '4'] } })],
] as const)('%s raises no question about the shutdown', async (_title, objects) => {
  expect(await untriedRisk(filesOf(...objects), 'slow-shutdown')).toBeUndefined()
})

test('without a readiness probe, the CPU of a start misleads the autoscaler', async () => {
  const container = { resources: { requests: { cpu: '500m' } } }
  const files = filesOf(...server('web', { container }), autoscaler('web', 4))
  await expectAnswersToDecide(files, await provenRisk(files, 'startup-cpu'))
})

test('a heap as large as the memory limit leaves no room for the rest of the process', async () => {
  const limited = { resources: { limits: { memory: '1Gi' } } }
  await provenRisk(jvm('-Xmx1g', limited), 'memory')
  expect(await untriedRisk(jvm('-Xmx768m', limited), 'memory')).toBeUndefined()
})
