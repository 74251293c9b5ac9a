import { expect, test } from 'vitest'
import { strictProbes } from '../../engine/check/risks/unknowns/strict-probes.ts'
import { checkFiles, findingsText } from '../helpers/check-files.ts'
import { risksIn } from './fixtures.ts'
import { expectAnswersToDecide, filesOf, probe, provenRisk, server, untriedRisk } from './unknowns-fixtures.ts'

const withCache = (probes: object) =>
  filesOf(
    ...server('web', { container: { env: [{ name: 'CACHE_URL', value: 'memcached://cache:11211' }], ...probes } }),
    ...server('cache', { port: 11_211 }),
  )

test('one path for both probes may restart every Pod when a dependency is slow', async () => {
  const files = withCache({ livenessProbe: probe('/healthz'), readinessProbe: probe('/healthz') })
  const risk = await provenRisk(files, 'probe-calls-dependency')
  expect(risk.condition).toMatchObject({ clause: '/healthz of web calls cache', evidence: expect.any(String) })
  await expectAnswersToDecide(files, risk)
})

const withProbesOn = (path: string) => withCache({ livenessProbe: probe(path), readinessProbe: probe(path) })

const questionOf = async (files: Readonly<Record<string, string>>) =>
  (await untriedRisk(files, 'probe-calls-dependency'))!.condition!.question!

const CHECK_OF_A_LOST_CACHE = `apiVersion: kubefold/v1
kind: Check
metadata: {name: lost-cache}
spec:
  manifests: [app.yaml]
  traffic: [{name: users, url: 'http://web:8080/', rate: 5/s}]
  steps: [{run: kubectl scale deployment/cache --replicas 0}]
  expect: [{always: failedRequests('users') == 0}]
`

test('after an answer about a probe, a Check can request another path, which still makes the inferred call', async () => {
  const files = withProbesOn('/healthz')
  const { yes, no } = await questionOf(files)
  for (const answer of [yes, no]) {
    const report = await checkFiles(
      { ...files, 'kubefold.yaml': answer, 'check.yaml': CHECK_OF_A_LOST_CACHE },
      'check.yaml',
    )
    expect(findingsText(report, 'check-broken')).toContain('failedRequests')
  }
})

test('after the answer that a probe on / calls nothing, users still request a path that calls the cache', async () => {
  const files = withProbesOn('/')
  const { no } = await questionOf(files)
  const { report } = await risksIn({ ...files, 'kubefold.yaml': no }, { families: [] })
  expect(report.model.setup.traffic).toMatchObject([{ url: expect.stringMatching(/\/request$/) }])
  expect(report.model.calls).toMatchObject([{ to: 'Deployment default/cache' }])
})

test('an answer names its container if another one has the same image', async () => {
  const worker = filesOf(...server('worker', { container: { image: 'ghcr.io/acme/web:1' } }))
  const files = { ...withProbesOn('/healthz'), 'worker.yaml': worker['app.yaml']! }
  expect((await questionOf(files)).no).toContain('container: web')
})

const STRICT_PROBE = { livenessProbe: probe('/healthz', { periodSeconds: 5, failureThreshold: 1 }) }

test.each([
  ['*', 'web'],
  ['*', 'worker'],
  ['/*', 'web'],
])('a step on a shared image does not hide the calls of the path %s of %s', async (key, container) => {
  const image = 'ghcr.io/acme/web:1'
  const rule = { match: image, container, paths: { [key]: { calls: ['cache:11211'] } } }
  const files = {
    ...filesOf(
      ...server('web', { container: STRICT_PROBE }),
      ...server('worker', { container: { image, ...STRICT_PROBE } }),
      ...server('cache', { port: 11_211 }),
    ),
    'kubefold.yaml': JSON.stringify({ images: [rule] }),
  }
  const { report } = await risksIn(files, { families: [strictProbes] })
  const paths = { [key]: {}, '/healthz': { latency: '3s' } }
  expect(report.risks[0]!.instances[0]!.check).toHaveProperty(
    'spec.steps',
    expect.arrayContaining([expect.objectContaining({ paths })]),
  )
})

test('a readiness probe that calls a cache takes every Pod out of its Service', async () => {
  const risk = await provenRisk(withCache({ readinessProbe: probe('/ready') }), 'readiness-calls-dependency')
  expect(risk.instances[0]!.harm.duration).toBeGreaterThan(20_000)
})

test('a path such as /livez is taken to call nothing', async () => {
  expect(
    await untriedRisk(withCache({ readinessProbe: probe('/livez') }), 'readiness-calls-dependency'),
  ).toBeUndefined()
})

test('a database whose address is in a Secret is a dependency too', async () => {
  const env = [{ name: 'DATABASE_URL', valueFrom: { secretKeyRef: { name: 'db', key: 'url' } } }]
  const files = filesOf(...server('web', { container: { env, livenessProbe: probe('/health') } }))
  const risk = await untriedRisk(files, 'probe-calls-dependency')
  expect(risk?.condition?.clause).toBe('/health of web calls its database')
  await expectAnswersToDecide(files, risk!)
})

test('a liveness probe that tolerates no timeout restarts the Pods in a short slowdown', async () => {
  const livenessProbe = probe('/livez', { periodSeconds: 5, failureThreshold: 1 })
  const risk = await provenRisk(filesOf(...server('web', { container: { livenessProbe } })), 'strict-liveness-probe')
  expect(risk.condition).toBeUndefined()
})
