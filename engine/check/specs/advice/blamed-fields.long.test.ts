/** A cause that names a limit or a selector also has an edit of that field tried. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { playPlan } from '../playback/play.ts'
import { fault, PLAN, sourceOf, web } from '../playback/story/fixtures.ts'

function cureOfBackup(startup) {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'job', image: 'registry.example/job:1' }] } }
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'backup' },
    spec: { schedule: '0 * * * *', jobTemplate: { spec: { activeDeadlineSeconds: 600, template } } },
  }
  const never = "jobs.exists(j, j.status.?conditions.orValue([]).exists(c, c.type == 'Failed'))"
  const spec = { images: [{ match: 'registry.example/job', startup }], expect: [{ never }] }
  return playPlan(sourceOf(spec, [cronJob]), PLAN).run.cure
}

test('a Job gets a deadline within which it completes', () => {
  expect(cureOfBackup('25m')).toMatchObject({
    isTried: true,
    sentence: { en: expect.stringContaining('activeDeadlineSeconds: 2400') },
  })
})

test('a longer deadline is no fix for a Job that hangs', () => {
  expect(cureOfBackup('90h').isTried).toBe(false)
})

test('a nodeSelector loses the label that leaves a replacement without a node', () => {
  const spec = {
    cluster: undefined,
    nodes: [{ count: 1, labels: { disk: 'ssd' } }, { count: 1 }],
    steps: [fault('NodeDrain', 'disk=ssd', '10m')],
    expect: [{ stable: "answers('web:80')", after: 'deployed', within: '2m' }],
  }
  const objects = web({ pod: { nodeSelector: { 'kubernetes.io/os': 'linux', disk: 'ssd' } } })
  const { cure } = playPlan(sourceOf(spec, objects), PLAN).run
  expect(cure.isTried).toBe(true)
  expect(cure.sentence.en).toMatch(/^Remove `nodeSelector.disk` .* Confirm that the Pods work/)
})
