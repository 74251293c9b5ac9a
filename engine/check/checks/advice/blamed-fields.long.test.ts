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

function cureOfPodDeadline(startup, wait) {
  const containers = [{ name: 'job', image: 'registry.example/job:1' }]
  const template = { spec: { restartPolicy: 'Never', activeDeadlineSeconds: 120, containers } }
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'backup' },
    spec: { schedule: '*/5 * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: { template } } },
  }
  const spec = { images: [{ match: 'registry.example/job', startup }], steps: [{ wait, within: '12m' }] }
  return playPlan(sourceOf(spec, [cronJob]), PLAN).run.cure
}

test.each([
  ['90h', 'jobs.size() >= 2', 'Set `spec.jobTemplate.spec.activeDeadlineSeconds: 120`'],
  [
    '3m',
    'jobs.exists(j, j.status.?succeeded.orValue(0) > 0)',
    'Set `spec.jobTemplate.spec.template.spec.activeDeadlineSeconds: 240`',
  ],
])('the deadline of a Pod that needs %s is moved or raised, so that %s', (startup, wait, change) => {
  expect(cureOfPodDeadline(startup, wait)).toMatchObject({
    isTried: true,
    sentence: { en: expect.stringContaining(change) },
  })
})

test.each([
  [90, 2, 'livenessProbe.terminationGracePeriodSeconds: 10'],
  [5, 30, 'livenessProbe.periodSeconds: 3'],
])('with a grace period of %ds and a probe every %ds, a hang needs %s', (grace, periodSeconds, change) => {
  const objects = web({
    pod: { terminationGracePeriodSeconds: grace },
    container: { livenessProbe: { httpGet: { port: 80 }, periodSeconds } },
  })
  const wait = 'pods.exists(p, p.status.containerStatuses[0].restartCount > 0)'
  const steps = [fault('ContainerHang', 'app=web', '10m'), { wait, within: '40s' }]
  expect(playPlan(sourceOf({ steps }, objects), PLAN).run.cure).toMatchObject({
    isTried: true,
    sentence: { en: expect.stringContaining(change) },
  })
})
