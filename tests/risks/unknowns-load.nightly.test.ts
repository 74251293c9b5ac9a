import { expect, test } from 'vitest'
import { growingLoad } from '../../engine/check/risks/unknowns/growing-load.ts'
import { risksIn } from './fixtures.ts'
import { autoscaler, filesOf, probe, provenRisk, server, untriedRisk } from './unknowns-fixtures.ts'

const readinessProbe = probe('/livez')

const web = (resources: object) => server('web', { container: { readinessProbe, resources } })

test('an autoscaler near its maximum cannot follow twice the traffic', async () => {
  const risk = await provenRisk(filesOf(...web({ limits: { cpu: '500m' } }), autoscaler('web', 2)), 'capacity')
  expect(risk.trigger).toBe('the traffic of web doubles within a minute')
  expect(risk.cause).toContain('stops at 2 Pods')
  expect(risk.condition?.question).toBeUndefined()
})

test('a limit of twice the request leaves room for twice the traffic', async () => {
  const files = filesOf(...web({ requests: { cpu: '250m' }, limits: { cpu: '500m' } }), autoscaler('web', 2))
  expect(await untriedRisk(files, 'capacity')).toBeUndefined()
})

test('load is conditional until the cost and the rate of requests are given', async () => {
  const files = filesOf(...web({ limits: { cpu: '500m' } }))
  const resultsWith = async (config: object) => {
    const { report } = await risksIn({ ...files, ...config }, { families: [growingLoad], skipsFixTrials: true })
    return report.experiments.map(({ verdict, condition }) => [verdict, condition])
  }
  const stated = (rate: number) => ({
    'kubefold.yaml': `images: [{match: ghcr.io/acme/web, request: {cpu: 10ms}}]\ntraffic: [{name: users, url: 'http://web:8080/', rate: ${rate}/s}]`,
  })
  expect(await resultsWith({})).toEqual([['harmed', { clause: 'web usually uses 80% of its CPU limit' }]])
  expect(await resultsWith(stated(80))).toEqual([['harmed', undefined]])
  expect(await resultsWith(stated(30))).toEqual([['survived', undefined]])
})

test.each([
  ['not-tested', '{}'],
  [
    'survived',
    "{images: [{match: ghcr.io/acme/web, request: {cpu: 1ms}}], traffic: [{name: users, url: 'http://web:8080/', rate: 5/s}]}",
  ],
])('load that does no harm is %s with the Config %s, and holds up no gate', async (verdict, config) => {
  const files = { ...filesOf(...web({ requests: { cpu: '10m' } })), 'kubefold.yaml': config }
  const { report } = await risksIn(files, { families: [growingLoad] })
  expect(report.table[0]!.cells.load.verdict).toBe(verdict)
  expect(report.untested).toEqual([])
})

test('an autoscaler cannot act without a CPU request', async () => {
  // A plain check rejects these manifests, so the saved Check does not start.
  const { report } = await risksIn(filesOf(...web({}), autoscaler('web', 6)), { families: [growingLoad] })
  const risk = report.risks.find(({ type }) => type === 'autoscaler-without-request')
  expect(risk?.instances[0]?.fix).toBeDefined()
  expect(risk!.condition).toBeUndefined()
})

test('a quota may leave no room for the Pods of an autoscaler', async () => {
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'team' }, spec: { hard: { pods: '3' } } }
  await provenRisk(
    filesOf(...web({ requests: { cpu: '250m' } }), autoscaler('web', 6), quota),
    'quota-blocks-autoscaler',
  )
})

const withDatabase = (spec: object, ...more: readonly object[]) => {
  const env = [{ name: 'DATABASE_URL', value: 'postgres://db:5432/shop' }]
  const container = { env, readinessProbe, resources: { requests: { cpu: '100m' } } }
  return filesOf(...server('web', { container, spec }), ...server('db', { port: 5432, spec: { replicas: 1 } }), ...more)
}

test('a large surge needs more connections to the database', async () => {
  const strategy = { rollingUpdate: { maxSurge: '100%' } }
  const risk = await provenRisk(withDatabase({ replicas: 4, strategy }), 'connection-limit')
  expect(risk.condition?.clause).toBe('57% of the connections that db allows are in use')
  expect(await untriedRisk(withDatabase({ replicas: 4 }), 'connection-limit')).toBeUndefined()
})

test('so does an autoscaler with a high maximum', async () => {
  await provenRisk(withDatabase({}, autoscaler('web', 10)), 'connection-limit')
})
