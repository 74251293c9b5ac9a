import { expect, test } from 'vitest'
import { meshedRuns } from '../../engine/check/risks/state/jobs.ts'
import { risksIn } from './fixtures.ts'
import { appOf, fixedByName, templateOf } from './state-fixtures.ts'

test('an injected proxy keeps a Job and a CronJob from finishing', async () => {
  const spec = {
    template: { ...templateOf('work', { pod: { restartPolicy: 'Never' } }), metadata: { annotations: null } },
  }
  const batch = (kind, name, namespace, spec) => ({ apiVersion: 'batch/v1', kind, metadata: { name, namespace }, spec })
  const files = appOf(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'mesh', labels: { 'istio-injection': 'enabled' } } },
    batch('Job', 'outside', 'default', spec),
    batch('Job', 'once', 'mesh', spec),
    batch('CronJob', 'daily', 'mesh', {
      schedule: '0 3 * * *',
      jobTemplate: { spec: { ...spec, activeDeadlineSeconds: 120 } },
    }),
  )
  const found = await risksIn(files, { families: [meshedRuns] })
  expect(fixedByName(found, 'job-with-proxy')).toEqual({ once: false, daily: false })
})
