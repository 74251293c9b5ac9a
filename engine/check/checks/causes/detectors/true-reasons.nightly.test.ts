/** Runs in which the state at the violation suggests another cause than the true one. */
import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { fault, PLAN, PROBED, SLOW, sourceOf, web } from '../../playback/story/fixtures.ts'

function causeOf(spec, objects, files = {}) {
  const source = sourceOf(spec, objects)
  return recordPlan(deploySource({ ...source, files: { ...source.files, ...files } }, PLAN, {}), PLAN).cause
}

const recovery = (within) => [{ stable: "answers('http://web/')", after: 'fault', within }]
const after = (step, within) => ({ steps: [{ ...step, name: 'fault' }], expect: recovery(within) })
const afterHang = (within) => ({
  steps: [fault('ContainerHang', 'app=web', '10m')],
  // biome-ignore lint/suspicious/noThenProperty: It is a field of a Check.
  expect: [{ when: '!ready', then: 'ready', within }],
})
const NO_FAILED_REQUEST = [{ always: "failedRequests('users') == 0" }]

test('the Service of a Pod that is never restarted does not get the blame', () => {
  const [{ spec }, service] = web({ container: PROBED, pod: { restartPolicy: 'Never' } })
  const metadata = { name: 'web', labels: { app: 'web' } }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: spec.template.spec }
  expect(causeOf(after(fault('ContainerCrash'), '1m'), [pod, service]).type).toBe('never-restarted')
})

test('a probe with an unknown port name is not called slow', () => {
  const container = { ...PROBED, livenessProbe: { httpGet: { port: 'http' } } }
  expect(causeOf(afterHang('2m'), web({ container })).type).toBe('probe-port-name-unknown')
})

test('a liveness probe that restarts a hanging container too late is not blamed for its timeout', () => {
  const container = { ...PROBED, livenessProbe: { httpGet: { port: 80 }, periodSeconds: 30, failureThreshold: 5 } }
  const images = [{ ...SLOW[0], startup: '100s' }]
  const { sentence } = causeOf({ images, ...afterHang('200s') }, web({ container }))
  expect(sentence.en).toContain('takes too long to fail')
})

test.each(['100s', '40s'])('a liveness probe is not blamed if a start of %s alone misses the deadline', (startup) => {
  const probe = { httpGet: { port: 80 }, periodSeconds: 5 }
  const container = { readinessProbe: probe, livenessProbe: probe, startupProbe: { ...probe, failureThreshold: 30 } }
  const objects = web({ container, pod: { terminationGracePeriodSeconds: 10 } })
  const { type, sentence } = causeOf({ images: [{ ...SLOW[0], startup }], ...afterHang('30s') }, objects)
  expect(type, sentence.en).toBe('slow-start')
})

test('a program that waits for a dependency is not blamed on leftover files', () => {
  const image = 'kubefold/tea-shop:1.4'
  const command = ['sh', '-c', 'until wget -q -T 2 -O - http://db; do sleep 1; done; exec tea-shop']
  const container = { ...PROBED, image, command, volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] }
  const db = JSON.parse(JSON.stringify(web({ container: { image } })).replaceAll('"web"', '"db"'))
  const objects = [...web({ container, pod: { volumes: [{ name: 'tmp', emptyDir: {} }] } }), ...db]
  const steps = [fault('ContainerHang', 'app=db', '1h'), { ...fault('ContainerCrash'), name: 'fault' }]
  const { type, sentence } = causeOf({ steps, expect: recovery('3m') }, objects)
  expect(type, sentence.en).not.toBe('leftover-files')
})

test('a program that waits for its own lock after a crash is quoted', () => {
  const script = 'while [ -e /data/lock ]; do echo waiting; sleep 2; done; touch /data/lock; exec tea-shop'
  const volumeMounts = [{ name: 'data', mountPath: '/data' }]
  const container = { ...PROBED, image: 'kubefold/tea-shop:1.4', command: ['sh', '-c', script], volumeMounts }
  const objects = web({ container, pod: { volumes: [{ name: 'data', emptyDir: {} }] } })
  const { sentence } = causeOf(after(fault('ContainerCrash'), '2m'), objects)
  expect(sentence.en).toMatch(/does not listen on port 80. Its log ends with `waiting`/)
})

const readOnlyAt = (mountPath) =>
  web({
    container: { image: 'nginx:1.27', volumeMounts: [{ name: 'data', mountPath, readOnly: true }] },
    pod: { volumes: [{ name: 'data', emptyDir: {} }] },
  })

test.each([
  ['deploy/web', true],
  ['service/web -c web', true],
  ['deploy/other', false],
])('a step that cannot write in %s leads to the read-only mount of web: %s', (target, isBlamed) => {
  const objects = readOnlyAt('/usr/share/nginx/html')
  const other = JSON.parse(JSON.stringify(objects).replaceAll('"web"', '"other"'))
  const run = `kubectl exec ${target} -- sh -c 'echo tea > /usr/share/nginx/html/index.html'`
  const { type, sentence } = causeOf(after({ run, mayFail: true }, '30s'), [...objects, ...other])
  expect(type === 'read-only-mount', sentence.en).toBe(isBlamed)
})

test('an unrelated read-only mount does not replace the loss of the only Pod', () => {
  const steps = [{ run: 'kubectl exec deploy/web -- touch /data/x', mayFail: true }, fault('PodDeletion')]
  const { type } = causeOf({ steps, expect: [{ always: "answers('http://web/')" }] }, readOnlyAt('/data'))
  expect(type).toBe('single-replica')
})

test('the advice about a quota offers more than the edits that are tried', () => {
  const spec = { hard: { 'requests.cpu': '250m' } }
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'small' }, spec }
  const objects = [...web({ replicas: 2, container: { resources: { requests: { cpu: '100m' } } } }), quota]
  const steps = [{ run: 'kubectl set resources deploy/web --requests=cpu=400m' }]
  const { cure, editsExhaustCure } = causeOf({ steps, expect: [{ eventually: 'rolledOut()' }] }, objects)
  expect([cure.en, editsExhaustCure]).toEqual([expect.stringContaining('`spec.hard`'), undefined])
})

test('a program that exits on SIGTERM is not told to lengthen its grace period', () => {
  const spec = {
    images: [{ match: 'registry.example/web', request: { latency: '200ms' } }],
    traffic: [{ name: 'users', url: 'http://web/', rate: '50/s', keepAlive: true }],
    steps: [{ run: 'kubectl rollout restart deploy/web' }],
    expect: NO_FAILED_REQUEST,
  }
  const container = { ...PROBED, lifecycle: { preStop: { sleep: { seconds: 5 } } } }
  const { edits, furtherCure } = causeOf(spec, web({ replicas: 2, container }))
  expect([edits, furtherCure.en]).toEqual([[], expect.stringContaining('handle SIGTERM')])
})

const UPGRADE = { manifests: [{ chart: 'chart' }], steps: [{ name: 'up', run: 'helm upgrade shop ./chart' }] }

const chartOf = (...templates) => ({
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'chart/templates/all.yaml': templates.join('\n---\n'),
})

test('a Deployment that is a Helm hook is named as one', () => {
  const [deployment, service] = web({ replicas: 2, container: PROBED })
  const metadata = { name: 'web', annotations: { 'helm.sh/hook': 'post-install,post-upgrade' } }
  const chart = chartOf(...[{ ...deployment, metadata }, service].map((one) => JSON.stringify(one, null, 1)))
  const traffic = [{ name: 'users', url: 'http://web/', rate: '50/s' }]
  const { type, cure, edits } = causeOf({ ...UPGRADE, images: SLOW, traffic, expect: NO_FAILED_REQUEST }, [], chart)
  // An edit would be shown in place of the cure.
  expect([type, edits]).toEqual(['hook-recreated', []])
  for (const language of ['en', 'zh-cn']) expect(cure[language]).toContain('`helm upgrade --take-ownership`')
})

test.each([
  ['randAlphaNum 20', 'tag=2', 'value-regenerated'],
  ['.Values.unset | default (randAlphaNum 20)', 'tag=2', 'value-regenerated'],
  ['.Values.password | default (randAlphaNum 20)', 'password=second-value', 'wrong-field'],
  ['toString .Release.Revision', 'tag=2', 'wrong-field'],
])('a Secret with `%s` that an upgrade with %s changes has the cause %s', (call, setting, type) => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: admin}\ndata:\n  password: {{ ${call} | b64enc }}`
  const admin = (name) => `secrets.filter(${name}, ${name}.metadata.name == 'admin')`
  const spec = {
    ...UPGRADE,
    steps: [{ name: 'up', run: `helm upgrade shop ./chart --set ${setting}` }],
    expect: [{ always: `${admin('s')}.all(s, s.data == at('up', ${admin('o')}[0].data))` }],
  }
  const cause = causeOf(spec, [], { ...chartOf(secret), 'chart/values.yaml': 'password: first-value\n' })
  expect(cause.type, cause.sentence.en).toBe(type)
})

test('a Pod that is ready too early needs the readiness probe in its server, and not in its sidecar', () => {
  const containers = [
    { name: 'logs', image: 'busybox:1.36', command: ['sleep', '3600'] },
    { name: 'web', image: 'registry.example/web:1', ports: [{ containerPort: 80 }] },
  ]
  const spec = { images: SLOW, steps: [{ run: 'kubectl scale deploy/web --replicas=2' }] }
  const { field } = causeOf({ ...spec, expect: [{ always: "answers('web:80')" }] }, web({ pod: { containers } }))
  expect(field.slice(-3)).toEqual(['containers', 1, 'readinessProbe'])
})

test('a CronJob that replaces its own running Job is blamed', () => {
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '90'] }]
  const jobTemplate = { spec: { template: { spec: { containers, restartPolicy: 'Never' } } } }
  const spec = { schedule: '* * * * *', concurrencyPolicy: 'Replace', jobTemplate }
  const cronJob = { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'report' }, spec }
  const succeeds = { eventually: 'jobs.exists(j, has(j.status.succeeded))', within: '4m' }
  expect(causeOf({ expect: [succeeds] }, [cronJob]).type).toBe('job-replaced')
})

const NO_RESTART = [{ never: "pods.labelled('app=web').exists(p, p.status.containerStatuses[0].restartCount > 0)" }]
const HEALTH = { httpGet: { path: '/healthz', port: 80 } }
const LIVE = { readinessProbe: HEALTH, livenessProbe: HEALTH }
const USERS = [{ name: 'users', url: 'http://web/', rate: '100/s' }]

test.each([1, 2, 3, 4, 5])('a probe that waits for busy workers is not blamed on the program (seed %i)', (seed) => {
  const db = JSON.parse(JSON.stringify(web()).replaceAll('web', 'db'))
  const spec = {
    images: [
      { match: 'registry.example/web', concurrency: 20, paths: { '/': { calls: ['http://db/'] }, '/healthz': {} } },
      { match: 'registry.example/db', request: { latency: '5ms' } },
    ],
    traffic: USERS,
    steps: [{ image: 'registry.example/db', request: { latency: '2s' } }],
    duration: '2m',
    expect: NO_RESTART,
  }
  const plan = { ...PLAN, seed }
  const source = sourceOf(spec, [...web({ replicas: 2, container: LIVE }), ...db])
  const { type, sentence } = recordPlan(deploySource(source, plan, {}), plan).cause
  expect(type, sentence.en).toBe('probe-waits-for-workers')
  expect(sentence.en).toMatch(/wait for Deployment `db`, which is slow.* The `livenessProbe`/)
})

test('a probe that fails for lack of CPU is not blamed on the program', () => {
  const spec = {
    images: [{ match: 'registry.example/web', request: { cpu: '1ms' } }],
    traffic: USERS,
    steps: [{ image: 'registry.example/web', request: { cpu: '50ms' } }],
    duration: '2m',
    expect: NO_RESTART,
  }
  const container = { ...LIVE, resources: { limits: { cpu: '500m' } } }
  const { type, sentence } = causeOf(spec, web({ replicas: 2, container }))
  expect(type, sentence.en).toBe('too-little-capacity')
})
