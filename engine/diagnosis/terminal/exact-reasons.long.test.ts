/** Failures that resemble a commoner one, or no failure at all. Each is tested beside its look-alike. */
import { expect, test } from 'vitest'
import { claim, pod, usingClaim, volume } from '../../../tests/diagnosis/faulty-cluster.ts'
import { answerTo, clusterAfter, rootsAfter, script, service, workload } from '../../../tests/diagnosis/reports.ts'

test.each([
  ['true', 'service-pods-ended'],
  ['false', 'container-crashes'],
])('a Service whose bare Pod has run `%s` and ended', (command, root) => {
  const steps = [pod('web', { restartPolicy: 'Never' }, script(command)), service(), 30]
  expect(rootsAfter(steps)).toEqual([root])
  expect(answerTo(clusterAfter(steps), 'why service/web')).toContain('selects Pod `web`, but that Pod has ended')
})

test.each([
  ['livenessProbe', 'would not restart the container'],
  ['startupProbe', 'Pod `web` is not ready'],
])('a %s with an unknown port name restarts nothing', (probe, effect) => {
  const container = { ports: [{ name: 'http', containerPort: 80 }], [probe]: { httpGet: { port: 'web' } } }
  const it = clusterAfter([pod('web', {}, container), 90])
  expect(it.get('pod', 'web').status.containerStatuses[0].restartCount).toBe(0)
  const answer = answerTo(it, 'why pod/web')
  expect(answer).toContain('uses the port name `web`, but the container has no port of that name')
  expect(answer).toContain(effect)
})

test.each([
  ['0 0 30 2 *', ['cron-job-never-due']],
  ['0 0 29 2 *', []],
])('the schedule %s', (schedule, types) => {
  const steps = [`kubectl create cronjob report --image=busybox:1.36 --schedule='${schedule}' -- true`, 30]
  const it = clusterAfter(steps)
  expect(it.why('cronjob/report').map(({ type }) => type)).toEqual(types)
  // It may be deliberate, so it is only an observation for a user who asks about the whole cluster.
  expect(it.why()).toEqual([])
  expect(rootsAfter(steps).filter((type) => type !== 'observed-schedule')).toEqual(types)
})

test.each([
  ['node-2', true],
  ['node-1', false],
])('Pods on node-1 and %s have separate directories of a hostPath: %s', (node, isSplit) => {
  const user = (name: string, nodeName: string): object =>
    pod(name, { nodeName, ...usingClaim('data') }, { volumeMounts: [{ name: 'data', mountPath: '/data' }] })
  const steps = [
    volume('disk'),
    claim('data', { storageClassName: 'manual' }),
    user('a', 'node-1'),
    user('b', node),
    40,
  ]
  expect(rootsAfter(steps).includes('observed-claim-on-several-nodes')).toBe(isSplit)
  const it = clusterAfter(steps)
  for (const question of ['why pod/b', 'why pvc/data'])
    expect(answerTo(it, question).includes('do not share their files')).toBe(isSplit)
})

test.each([
  [8000, 'pod-port-not-on-loopback'],
  [8001, 'pod-port-closed'],
])("a forwarded connection to port %i of a server that binds the Pod's address", (port, root) => {
  const env = [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }]
  const command = ['python', '-m', 'http.server', '8000', '--bind', '$(IP)']
  const server = pod('web', {}, { image: 'python:3.12', env, command })
  const steps = [server, 40, `kubectl port-forward web 9000:${port} &`, 2, 'curl -sS localhost:9000']
  expect(rootsAfter(steps)[0]).toBe(root)
})

test.each([
  ['/usr/share/nginx/html', 'app-volume-lacks-index'],
  ['/data', 'http-error-status'],
])('nginx without an index file, and with a volume at %s', (mountPath, root) => {
  const server = pod(
    'web',
    { volumes: [{ name: 'extra', emptyDir: {} }] },
    { volumeMounts: [{ name: 'extra', mountPath }] },
  )
  const remove = 'kubectl exec web -- rm -f /usr/share/nginx/html/index.html'
  expect(rootsAfter([server, service(), 30, remove, 'kubectl exec box -- wget -qO- web'])[0]).toBe(root)
})

test('a subdirectory without an index file is not blamed on the mount', () => {
  const root = '/usr/share/nginx/html'
  const server = pod(
    'web',
    { volumes: [{ name: 'site', emptyDir: {} }] },
    { volumeMounts: [{ name: 'site', mountPath: root }] },
  )
  const fill = `kubectl exec web -- sh -c 'echo hello > ${root}/index.html; mkdir ${root}/img'`
  const steps = [server, service(), 30, fill, 'kubectl exec box -- wget -qO- web/img/']
  expect(answerTo(clusterAfter(steps), 'why')).toContain('403')
  expect(rootsAfter(steps)[0]).toBe('http-error-status')
})

test.each([
  ['web', 'webb', 'service-selector-mismatch'],
  ['shop', 'webb', 'service-selector-mismatch'],
  ['web-client', 'client', 'service-pods-ended'],
])('a Service selects only an ended Pod, and Deployment %s has the label app=%s', (name, app, root) => {
  const labels = { app }
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod('web').spec } }
  const migrate = 'kubectl run migrate --image=busybox:1.36 --labels=app=web --restart=Never -- true'
  expect(rootsAfter([{ ...workload({}, {}, spec), metadata: { name } }, migrate, service(), 30])).toEqual([root])
})

test('a DaemonSet means to read the hostPath of each node', () => {
  const mounts = { volumeMounts: [{ name: 'data', mountPath: '/logs' }] }
  const collector = workload(mounts, usingClaim('data'), {}, 'DaemonSet')
  const it = clusterAfter([
    volume('disk', { hostPath: { path: '/var/log' } }),
    claim('data', { storageClassName: 'manual' }),
    collector,
    40,
  ])
  expect(it.get('daemonset', 'web').status.numberReady).toBeGreaterThan(1)
  for (const question of ['why', 'why daemonset/web', 'why pvc/data'])
    expect(answerTo(it, question)).not.toContain('do not share their files')
})
