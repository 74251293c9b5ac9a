import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { PLAN, sourceOf } from '../../playback/story/fixtures.ts'

test('a new toleration for a CronJob keeps those that it has', () => {
  const own = { key: 'batch', operator: 'Exists' }
  const containers = [{ name: 'job', image: 'busybox:1.37', command: ['sleep', '600'] }]
  const template = { spec: { restartPolicy: 'Never', tolerations: [own], containers } }
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'report' },
    spec: { schedule: '0 0 1 1 *', jobTemplate: { spec: { template } } },
  }
  const steps = [
    { run: 'kubectl create job a --from=cronjob/report' },
    { after: '20s', run: 'kubectl taint nodes --all a=b:NoExecute' },
  ]
  const source = sourceOf({ steps, expect: [{ never: 'pods.exists(p, has(p.metadata.deletionTimestamp))' }] }, [
    cronJob,
  ])
  const { cause } = recordPlan(deploySource(source, PLAN, {}), PLAN)
  expect(cause).toMatchObject({ type: 'evicted-by-taint', object: { kind: 'CronJob' } })
  expect(cause.edits[0][0].value).toEqual([own, { key: 'a', operator: 'Exists', effect: 'NoExecute' }])
})
