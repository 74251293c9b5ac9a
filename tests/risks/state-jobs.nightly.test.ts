import { expect, test } from 'vitest'
import { expectSavedCheckToProve } from './fixtures.ts'
import { appOf, fixedByName, risksOfType, stateRisksIn, templateOf, workload } from './state-fixtures.ts'

const pod = { restartPolicy: 'Never' }

const cronJob = (name: string, spec: object, job = {}) => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name },
  spec: { schedule: '0 3 * * *', jobTemplate: { spec: { template: templateOf(name, { pod }), ...job } }, ...spec },
})

const FORBID = { concurrencyPolicy: 'Forbid' }

test.each([
  [
    'job-without-deadline',
    [
      cronJob('risky', FORBID),
      cronJob('limited', FORBID, { activeDeadlineSeconds: 600 }),
      cronJob('suspended', { ...FORBID, suspend: true }),
    ],
  ],
  [
    'jobs-pile-up',
    [
      cronJob('risky', { schedule: '*/5 * * * *' }),
      cronJob('replaced', { schedule: '*/5 * * * *', concurrencyPolicy: 'Replace' }),
      cronJob('daily', {}),
    ],
  ],
  ['job-without-retry', [cronJob('risky', {}, { backoffLimit: 0 }), cronJob('retried', {}, { backoffLimit: 1 })]],
])('finds %s', async (type, objects) => {
  const files = appOf(...objects)
  const found = await stateRisksIn(files)
  expect(fixedByName(found, type)).toEqual({ risky: true })
  await expectSavedCheckToProve(files, found, risksOfType(found, type)[0]!)
})

test.each([
  [8080, { migrate: true }],
  // The Pod of the Job has no port of that name, so it does not become an endpoint.
  ['http', {}],
])('a Job behind a Service with the target port %s', async (targetPort, expected) => {
  const template = { ...templateOf('migrate', { pod }), metadata: { labels: { app: 'web' } } }
  const files = appOf(
    workload('Deployment', 'web', { container: { ports: [{ name: 'http', containerPort: 8080 }] } }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort }] },
    },
    { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec: { template } },
  )
  const found = await stateRisksIn(files)
  expect(fixedByName(found, 'job-behind-service')).toEqual(expected)
  for (const risk of risksOfType(found, 'job-behind-service')) await expectSavedCheckToProve(files, found, risk)
})
