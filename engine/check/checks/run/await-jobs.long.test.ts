import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { lowerLimit } from '../../../../tests/helpers/limits.ts'
import { manifest, runCheckOf } from '../exhaustive-fixtures.ts'
import { checkWith, object, snapshotWith } from '../fixtures.ts'
import { SCHEDULE_EVENTS } from './await-jobs.ts'
import { cronJobsSeenBy } from './seen-jobs.ts'

function cronSpec(schedule: string, minutes = 1, fields = {}) {
  const containers = [{ name: 'a', image: 'busybox:1.37', command: ['sleep', String(minutes * 60)] }]
  const template = { metadata: { labels: { app: 'report' } }, spec: { restartPolicy: 'Never', containers } }
  return { spec: { schedule, jobTemplate: { spec: { template } }, ...fields } }
}

const run = (spec: object, cronJob?: object, ...others: ReturnType<typeof manifest>[]) =>
  runCheckOf(
    { cluster: 'one-node', runs: 1, ...spec },
    cronJob ? [manifest('batch/v1', 'CronJob', 'report', cronJob), ...others] : [],
    { isVerdictsOnly: true },
  )

const verdictOf = (...args: Parameters<typeof run>) => run(...args).expectations[0]!.verdict

const NO_OVERLAP = { expect: [{ always: 'cronjobs.all(c, c.status.?active.orValue([]).size() <= 1)' }] }

test.each([
  ['jobs.size() < 5', true],
  ["runningPods().labelled('app=report').size() <= 1", true],
  ["pods.all(p, p.status.phase != 'Failed')", true],
  ["pods.all(p, p.metadata.labels.team != '')", true],
  ["jobs.exists(j, j.metadata.name.startsWith('report') && has(j.status.failed))", true],
  ['cronjobs.all(c, has(c.status.active))', true],
  [{ kind: 'Job', status: { failed: 1 } }, true],
  [{ kind: 'Pod', metadata: { labels: { app: 'web' } } }, false],
  ["cronjobs.all(c, c.spec.concurrencyPolicy == 'Forbid')", false],
  ["pods.ready().labelled('app=web').size() >= 1", false],
  ["pods.filter(p, p.metadata.name.startsWith('web-')).size() >= 1", false],
  ["pods.all(p, p.metadata.labels.tier != 'web' || ready(p))", false],
  ["jobs.exists(j, j.metadata.name == 'migrate' && has(j.status.failed))", false],
  ['deployments.all(d, pods.exists(p, p.metadata.labels.app == d.metadata.name))', false],
  ['pods.all(p, !has(p.spec.hostPID))', false],
  ['ready', false],
])('whether %j speaks of the runs of a CronJob: %s', (always, isSeen) => {
  const [expectation] = checkWith(`expect: [${JSON.stringify({ always })}]`).expect
  const snapshot = snapshotWith(
    object('CronJob', 'report', cronSpec('@daily')),
    object('CronJob', 'report-2', cronSpec('@daily', 1, { suspend: true })),
  )
  expect(cronJobsSeenBy(expectation!, snapshot)).toHaveLength(isSeen ? 1 : 0)
})

test.each([
  ['@hourly', 70],
  ['0 3 * * *', 25 * 60],
  ['@weekly', 8 * 24 * 60],
  ['0 8,9,20 * * *', 70],
])('on the schedule %s, Jobs of %i minutes overlap unless that is forbidden', (schedule, minutes) => {
  expect(verdictOf(NO_OVERLAP, cronSpec(schedule, minutes))).toBe('broken')
  expect(verdictOf(NO_OVERLAP, cronSpec(schedule, minutes, { concurrencyPolicy: 'Forbid' }))).toBe('held')
})

test.each([
  ['10m', 1, 'not reached'],
  ['90m', 70, 'not reached'],
  ['90m', 1, 'held'],
])('with the duration %s, an hourly Job of %i minutes is %s', (duration, minutes, verdict) => {
  expect(verdictOf({ ...NO_OVERLAP, duration }, cronSpec('@hourly', minutes))).toBe(verdict)
})

test('a schedule beyond the limits is not reached, and the fix works', () => {
  const { expectations, findings } = run(NO_OVERLAP, cronSpec('@yearly'))
  expect(expectations).toMatchObject([{ verdict: 'not reached' }])
  const steps = [{ run: findings.at(-1)!.fix!.split('`')[1] }]
  expect(verdictOf({ ...NO_OVERLAP, steps }, cronSpec('@yearly'))).toBe('held')
  lowerLimit(SCHEDULE_EVENTS, 1)
  expect(verdictOf(NO_OVERLAP, cronSpec('@daily'))).toBe('not reached')
})

test('a count of Jobs lasts until the history is full', () => {
  const spec = { expect: [{ always: 'jobs.size() <= 4' }] }
  expect(verdictOf(spec, cronSpec('@daily'))).toBe('held')
  expect(verdictOf(spec, cronSpec('@daily', 1, { successfulJobsHistoryLimit: 4 }))).toBe('broken')
})

test('eventually waits for the schedule, unless it has a deadline of its own', () => {
  const eventually = 'jobs.exists(j, has(j.status.succeeded))'
  expect(verdictOf({ expect: [{ eventually }] }, cronSpec('@daily', 20))).toBe('held')
  expect(verdictOf({ expect: [{ eventually }] }, cronSpec('@daily', 99_999))).toBe('broken')
  expect(verdictOf({ expect: [{ eventually, within: '1h' }] }, cronSpec('@daily', 20))).toBe('broken')
})

test.each([
  [0, undefined, 'held'],
  [1, undefined, 'broken'],
  [1, '1m', 'not reached'],
])('a long Job that exits with %i, with the duration %s, is %s', (code, duration, verdict) => {
  const steps = [{ run: `kubectl create job a --image=busybox:1.37 -- sh -c 'sleep 900; exit ${code}'` }]
  expect(verdictOf({ steps, duration, expect: [{ never: 'jobs.exists(j, has(j.status.failed))' }] })).toBe(verdict)
})

test('the search has a fault for the Pod of a CronJob', () => {
  const spec = {
    runs: 6,
    faults: { kinds: ['ContainerCrash'] },
    expect: [{ never: 'jobs.exists(j, has(j.status.failed))' }],
  }
  expect(verdictOf(spec, cronSpec('@daily'))).toBe('broken')
})

const SUCCEEDS = { expect: [{ eventually: 'cronjobs.all(c, has(c.status.lastSuccessfulTime))' }] }

test.each([
  ['Forbid', 'held'],
  ['Replace', 'broken'],
])('eventually waits for a Job that is running already: with %s, it is %s', (concurrencyPolicy, verdict) => {
  expect(verdictOf(SUCCEEDS, cronSpec('*/2 * * * *', 10, { concurrencyPolicy }))).toBe(verdict)
})

test.each([
  [1, 'held'],
  [99_999, 'broken'],
])('eventually waits for the rarer of two CronJobs: with Jobs of %i minutes, it is %s', (minutes, verdict) => {
  const frequent = manifest('batch/v1', 'CronJob', 'frequent', cronSpec('*/2 * * * *'))
  expect(verdictOf(SUCCEEDS, cronSpec('20 * * * *', minutes), frequent)).toBe(verdict)
})

test.each([
  [1, 'held'],
  [0, 'broken'],
])('eventually waits for the Job that a fault has hit: with backoffLimit %i, it is %s', (backoffLimit, verdict) => {
  const cronJob = cronSpec('@daily', 20)
  Object.assign(cronJob.spec.jobTemplate.spec, { backoffLimit })
  expect(verdictOf({ ...SUCCEEDS, runs: 6, faults: { kinds: ['PodDeletion'] } }, cronJob)).toBe(verdict)
})

test.each(['stable', 'eventually'])('%s with a deadline is not met by the empty list of Jobs', (form) => {
  const spec = { expect: [{ [form]: 'jobs.all(j, has(j.status.succeeded))', within: '10m' }, ...NO_OVERLAP.expect] }
  expect(verdictOf(spec, cronSpec('@daily', 1))).toBe('held')
  expect(verdictOf(spec, cronSpec('@daily', 20))).toBe('broken')
})

test.each([
  ['pods.ready().size() >= 1', 'held'],
  ["pods.labelled('app=report').size() <= 1", 'not reached'],
  ['jobs.size() <= pods.size()', 'not reached'],
])('beside a server and a CronJob that is not due, %s is %s', (always, verdict) => {
  const server = manifest('v1', 'Pod', 'web', { spec: { containers: [{ name: 'a', image: 'nginx:1.28' }] } })
  const { expectations } = run({ duration: '1m', expect: [{ always }] }, cronSpec('@daily'), server)
  expect(expectations).toMatchObject([{ verdict, reason: expect.stringContaining('CronJob default/report') }])
})

test.each([
  ['*/2 * * * *', 1, 'held'],
  ['*/2 * * * *', 99, 'broken'],
  ['@daily', 1, 'not reached'],
])(
  'after a short duration, eventually on the schedule %s with Jobs of %i minutes is %s',
  (schedule, minutes, verdict) => {
    expect(verdictOf({ ...SUCCEEDS, duration: '1s' }, cronSpec(schedule, minutes))).toBe(verdict)
  },
)
