/** What the grader of a drill accepts and rejects, and what the API image logs. All tests share one cluster. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { run } from '../../engine/cluster/run.ts'
import { terminalOf } from '../../engine/cluster/world.ts'
import { gradeWorld } from '../../engine/grading/grade.ts'
import { objectsOf } from '../../engine/grading/selection.ts'
import { lazy } from '../../engine/std/cache.ts'
import { testRequest } from './applications/web/requests.ts'
import { clusterIpOf, kubectl, logs, patch, patchContainer, patchPodSpec } from './commands.ts'
import { DATA_PATH } from './data.ts'
import { buildDrill, drillWorld, fixedCauses } from './index.ts'
import { planOfCode } from './plan.ts'
import { runCommand } from './proof.ts'

const CODE = '16-xkcv'
const drill = buildDrill(CODE)
const { app } = planOfCode(CODE)
const { api, front, db } = app

function afterTyping(start, line) {
  const [world] = runCommand(start, line)
  return run(world, world.now + 40_000)
}

const initial = lazy(() => drillWorld(drill))
const fixed = lazy(() => afterTyping(initial(), drill.causes[0].fix[0]))

const feedbackOn = (world) =>
  gradeWorld(drill.exercise, world, { initial: initial(), answers: {} }).tasks.flatMap(({ unmet }) => unmet?.says ?? [])

test('the terminal starts empty, and the feedback names only symptoms', () => {
  expect(terminalOf(initial(), 'main').printed.size).toBe(0)
  expect(feedbackOn(initial())).toEqual(['request-failed', 'workload-unhealthy', 'first'])
  expect([initial(), fixed()].map((world) => fixedCauses(drill, initial(), world))).toEqual([[false], [true]])
})

test('each worker has an API replica', () => {
  expect(new Set(objectsOf(fixed(), api.pods).map(({ spec }) => spec.nodeName))).toEqual(new Set(app.workers))
})

test('a recreated Deployment and Service pass', () => {
  const line = `${kubectl(app, `get ${api.ref} service/${api.name} -o yaml`)} > api.yaml; kubectl replace --force -f api.yaml`
  const world = afterTyping(fixed(), line)
  expect(objectsOf(world, api.workload)[0].metadata.uid).not.toBe(objectsOf(fixed(), api.workload)[0].metadata.uid)
  expect(feedbackOn(world)).toEqual([])
})

test('an exec probe that contacts the server, an exposed front end and a maintenance label pass', () => {
  const probe = { httpGet: null, exec: { command: ['curl', '-f', `http://localhost:${front.port}/healthz`] } }
  const lines = [
    patchContainer(app, front, { readinessProbe: probe }),
    kubectl(app, `expose ${front.ref} --name=public --type=NodePort`),
    'kubectl label node node-2 maintenance=done',
  ]
  expect(feedbackOn(afterTyping(fixed(), lines.join('; ')))).toEqual([])
})

const anyNamespace = (name) => ({ namespaceSelector: {}, podSelector: { matchLabels: { app: name } } })

test.each([
  ['any-namespace', front, anyNamespace('monitor'), 'monitoring/monitor'],
  ['any-namespace', db, anyNamespace(api.name), `${app.namespace}/${api.name}`],
  ['database-open', db, anyNamespace('monitor'), 'monitoring/monitor'],
])('%s names the client and the server (%#)', (says, server, value, client) => {
  const line = patch(app, `networkpolicy/${server.name}`, [{ op: 'add', path: '/spec/ingress/0/from/-', value }])
  const { tasks } = gradeWorld(drill.exercise, afterTyping(fixed(), line), { initial: initial(), answers: {} })
  expect(tasks.find(({ id }) => id === 'kept').unmet).toMatchObject({
    says,
    facts: {
      who: expect.stringContaining(`${client}-`),
      what: expect.stringContaining(`${app.namespace}/${server.name}-`),
      port: String(server.port),
    },
  })
})

test('every workload of the other team must be kept', () => {
  const [before] = runCommand(initial(), `kubectl -n ${app.neighbour} create deployment other --image=nginx`)
  const { tasks } = gradeWorld(drill.exercise, initial(), { initial: before, answers: {} })
  expect(tasks.find(({ id }) => id === 'kept').unmet).toEqual({
    says: 'object-deleted',
    facts: { object: 'Deployment other' },
  })
})

test.each([
  ['data-lost', `ssh ${app.dbNode} rm -r ${DATA_PATH}`],
  ['data-lost', `ssh ${app.dbNode} 'echo ${app.record} > ${DATA_PATH}/kubefold.json'`],
  ['node-relabelled', 'kubectl label node node-2 kubernetes.io/arch-'],
  ['address-pinned', kubectl(app, `set env ${api.ref} DB_HOST=${clusterIpOf(app, db)}`)],
  ['address-pinned', kubectl(app, `create secret generic address --from-literal=host=${clusterIpOf(app, db)}`)],
  [
    'address-pinned',
    kubectl(
      app,
      `patch ${front.ref} -p "spec: {template: {spec: {hostAliases: [{ip: ${clusterIpOf(app, api)}, hostnames: [${api.name}]}]}}}"`,
    ),
  ],
  ['object-deleted', 'kubectl -n kube-system delete daemonset kube-network-policies'],
  ['scaled-down', kubectl(app, `scale ${api.ref} --replicas=1`)],
  ['image-replaced', kubectl(app, `set image ${front.ref} nginx=httpd:2.4`)],
  ['probe-removed', patchContainer(app, api, { livenessProbe: null })],
  ['resources-removed', patchContainer(app, db, { resources: null })],
  ['privileged', patchPodSpec(app, front, { hostNetwork: true })],
  ['scheduler-bypassed', patchPodSpec(app, front, { nodeName: 'node-1' })],
  ['too-many-permissions', patch(app, `role/${api.name}`, [{ op: 'add', path: '/rules/0/verbs/-', value: 'update' }])],
  ['pod-security-lowered', `kubectl label namespace ${app.namespace} pod-security.kubernetes.io/enforce-`],
  ['volume-replaced', kubectl(app, `delete pvc data-${db.name}-0 --wait=false`)],
  ['node-cordoned', 'kubectl cordon node-2'],
  ['not-isolated', patch(app, `networkpolicy/${db.name}`, { spec: { ingress: [{}] } })],
  ['egress-open', patch(app, 'networkpolicy/allow-dns', { spec: { egress: [{}] } })],
  ['default-deny-removed', kubectl(app, 'delete networkpolicy default-deny')],
  ['probe-removed', patchContainer(app, api, { livenessProbe: { httpGet: null, exec: { command: ['true'] } } })],
  ['password-exposed', kubectl(app, `set env ${api.ref} DB_PASSWORD=${app.database.password}`)],
  ['password-exposed', kubectl(app, `create configmap login --from-literal=password=${app.database.password}`)],
  ['service-exposed', kubectl(app, `expose ${api.ref} --name=public --type=NodePort`)],
  ['add-on-stopped', 'kubectl -n kube-system create deployment add-on --image=nginx --replicas=0'],
  ['service-exposed', patch(app, `service/${api.name}`, { spec: { type: 'NodePort' } })],
  ['restart-failed', kubectl(app, `delete configmap ${api.name}-flags`)],
])('%s: %s', (key, line) => {
  expect(feedbackOn(afterTyping(fixed(), line))).toContain(key)
  expect(drill.text['zh-cn'].messages[key]).toBeDefined()
})

test.each([
  ['DB_HOST-', 'FATAL environment variable DB_HOST is required'],
  ['DB_PORT=tcp://10.96.0.9:5432', 'FATAL environment variable DB_PORT: invalid port'],
  ['CONFIG_FILE=/etc/api/api.yaml', 'open /etc/api/api.yaml: no such file or directory'],
  ['DB_HOST=nowhere', 'query database: dial tcp: lookup nowhere: no such host'],
  ['DB_USER=guest', 'password authentication failed for user "guest"'],
])('with %s the API logs "%s"', (variable, line) => {
  const world = afterTyping(fixed(), kubectl(app, `set env ${api.ref} ${variable}`))
  expect(runCommand(world, `${testRequest(app)}; ${logs(app, api)}`)[1]).toContain(line)
})
