import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, manifest } from '../exhaustive-fixtures.ts'
import { checkPrograms, PROBE, server } from './fixtures.ts'

const podOf = (container) => ({
  metadata: { labels: { app: 'task' } },
  spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: imageOf('task'), ...container }] },
})

const oneAtATime = (concurrencyPolicy, container = {}) => {
  const spec = { schedule: '*/2 * * * *', concurrencyPolicy, jobTemplate: { spec: { template: podOf(container) } } }
  const check = { duration: undefined, expect: [{ always: "runningPods().labelled('app=task').size() <= 1" }] }
  return checkPrograms(check, [manifest('batch/v1', 'CronJob', 'backup', { spec })]).verdicts[0]
}

test('a Job that a CronJob replaces may go on after SIGTERM', () => {
  expect(oneAtATime('Forbid')).toBe('held')
  expect(oneAtATime('Replace')).toEqual([
    expect.stringMatching(/^backup finishes within .* or backup exits on SIGTERM/),
  ])
})

test('Pods that fail at a command which is not modelled do not show that Jobs never overlap', () => {
  expect(oneAtATime('Allow', { image: 'postgres:16-alpine', command: ['pg_dump', 'shop'] })).toBe('undecided')
})

test.each([
  ['', [expect.stringMatching(/^migrate finishes within 1\ds$/)]],
  [
    'kubectl wait --for=condition=complete job/migrate --timeout=30s || true;',
    [expect.stringMatching(/^migrate finishes within 4\ds$/)],
  ],
  ['kubectl wait --for=condition=complete job/migrate --timeout=30s;', 'held'],
])('with the wait "%s", a release that must follow a migration gives %j', (wait, verdict) => {
  const job = JSON.stringify(manifest('batch/v1', 'Job', 'migrate', { spec: { template: podOf() } }))
  const run = `echo '${job}' | kubectl apply -f -; ${wait} kubectl set image deployment/web main=registry.example.com/web:2`
  const isReleased = "pods.labelled('app=web').ready().exists(p, p.spec.containers[0].image.endsWith(':2'))"
  const always = `!${isReleased} || jobs.exists(j, j.status.?succeeded.orValue(0) > 0)`
  const lateProbe = { readinessProbe: { ...PROBE.readinessProbe, initialDelaySeconds: 15 } }
  const spec = { duration: '2m', steps: [{ run }], expect: [{ always }] }
  expect(checkPrograms(spec, server('web', lateProbe, { replicas: 1 })).verdicts).toEqual([verdict])
})

test('a wait that gives up on a slow migration has kept the order', () => {
  const job = JSON.stringify(manifest('batch/v1', 'Job', 'migrate', { spec: { template: podOf() } }))
  const isMigrated = 'jobs.exists(j, j.status.?succeeded.orValue(0) > 0)'
  const steps = [
    { run: `echo '${job}' | kubectl apply -f -` },
    { wait: isMigrated, within: '30s' },
    { run: 'kubectl scale deployment/web --replicas=2' },
  ]
  const spec = { duration: '2m', steps, expect: [{ always: `pods.labelled('app=web').size() == 1 || ${isMigrated}` }] }
  expect(checkPrograms(spec, server('web', PROBE, { replicas: 1 })).verdicts).toEqual(['held', 'held'])
})

test.each([300, 30])(
  'a migration with a deadline of %i seconds may still end after the first Pod is ready',
  (deadline) => {
    const job = manifest('batch/v1', 'Job', 'migrate', { spec: { activeDeadlineSeconds: deadline, template: podOf() } })
    const always = "pods.labelled('app=web').ready().size() == 0 || jobs.exists(j, j.status.?succeeded.orValue(0) > 0)"
    const lateProbe = { readinessProbe: { ...PROBE.readinessProbe, initialDelaySeconds: 20 } }
    const objects = [job, ...server('web', lateProbe, { replicas: 1 })]
    expect(checkPrograms({ expect: [{ always, after: 'installStart' }] }, objects).verdicts).toEqual([
      [expect.stringMatching(/^migrate finishes within \d\ds$/)],
    ])
  },
)

test('the short deadline of another Job does not limit the time of a migration', () => {
  const jobs = [
    manifest('batch/v1', 'Job', 'migrate', { spec: { template: podOf() } }),
    manifest('batch/v1', 'Job', 'notify', { spec: { activeDeadlineSeconds: 18, template: podOf() } }),
  ]
  const isMigrated = "jobs.exists(j, j.metadata.name == 'migrate' && j.status.?succeeded.orValue(0) > 0)"
  const always = `pods.labelled('app=web').ready().size() == 0 || ${isMigrated}`
  const lateProbe = { readinessProbe: { ...PROBE.readinessProbe, initialDelaySeconds: 40 } }
  const objects = [...jobs, ...server('web', lateProbe, { replicas: 1 })]
  expect(checkPrograms({ expect: [{ always, after: 'installStart' }] }, objects).verdicts).toEqual([
    [expect.stringMatching(/^migrate finishes within \d\ds$/)],
  ])
})
