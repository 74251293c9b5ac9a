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

test('a program that waits for its own lock after a crash is quoted', () => {
  const script = 'while [ -e /data/lock ]; do echo waiting; sleep 2; done; touch /data/lock; exec tea-shop'
  const volumeMounts = [{ name: 'data', mountPath: '/data' }]
  const container = { ...PROBED, image: 'kubefold/tea-shop:1.4', command: ['sh', '-c', script], volumeMounts }
  const objects = web({ container, pod: { volumes: [{ name: 'data', emptyDir: {} }] } })
  const { sentence } = causeOf(after(fault('ContainerCrash'), '2m'), objects)
  expect(sentence.en).toMatch(/does not listen on port 80. Its log ends with `waiting`/)
})

test('a step that cannot write leads to the read-only mount', () => {
  const volumeMounts = [{ name: 'data', mountPath: '/usr/share/nginx/html', readOnly: true }]
  const objects = web({
    container: { image: 'nginx:1.27', volumeMounts },
    pod: { volumes: [{ name: 'data', emptyDir: {} }] },
  })
  const run = "kubectl exec deploy/web -- sh -c 'echo tea > /usr/share/nginx/html/index.html'"
  expect(causeOf(after({ run, mayFail: true }, '30s'), objects).type).toBe('read-only-mount')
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
  expect(causeOf({ ...UPGRADE, images: SLOW, traffic, expect: NO_FAILED_REQUEST }, [], chart).type).toBe(
    'hook-recreated',
  )
})

test.each([
  ['randAlphaNum 20', 'value-regenerated'],
  ['toString .Release.Revision', 'wrong-field'],
])('a Secret that an upgrade changes with `%s` has the cause %s', (call, type) => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: admin}\ndata:\n  password: {{ ${call} | b64enc }}`
  const admin = (name) => `secrets.filter(${name}, ${name}.metadata.name == 'admin')`
  const spec = { ...UPGRADE, expect: [{ always: `${admin('s')}.all(s, s.data == at('up', ${admin('o')}[0].data))` }] }
  const cause = causeOf(spec, [], chartOf(secret))
  expect(cause.type, cause.sentence.en).toBe(type)
})
