import { expect, test } from 'vitest'
import { slowLoadBalancers } from '../../engine/check/risks/operations/load-balancers.ts'
import { registryOutages } from '../../engine/check/risks/operations/registry-outages.ts'
import { rollouts } from '../../engine/check/risks/operations/rollouts.ts'
import { hangs } from '../../engine/check/risks/operations/stalls.ts'
import { expectSavedCheckToProve, fixedFiles, risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, fixesOfType, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

test('a slow load balancer loses requests under externalTrafficPolicy: Local, and a TCP probe misses a hang', async () => {
  const files = filesOf(
    deployment('edge', { container: { ...SERVER, readinessProbe: { tcpSocket: { port: 8080 } } } }),
    service('edge', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    budget('edge'),
  )
  const found = await risksIn(files, { showsAll: true })
  expect(fixesOfType(found, 'slow-load-balancer').edge).toContain('a preStop sleep of 20s')
  expect(Object.keys(fixesOfType(found, 'probe-misses-hang'))).toEqual(['edge'])
  const drains = found.report.experiments.filter(({ operation, condition }) => operation === 'drain' && !condition)
  expect(new Set(drains.map(({ verdict }) => verdict))).toEqual(new Set(['survived']))
  // A ready Pod on one node does not show that the clients of the others were served.
  expect(found.report.survives).toEqual([])
  await expectSavedCheckToProve(files, found, riskOfType(found, 'slow-load-balancer')!)
})

test('a single replica without a probe or a hook has three risks, each with its fix', async () => {
  const container = { ports: SERVER.ports }
  const files = filesOf(deployment('web', { replicas: 1, container }), service('web', { type: 'LoadBalancer' }))
  const found = await risksIn(files, { showsAll: true })
  expect(fixesOfType(found, 'single-replica')).toEqual({
    web: 'run 2 replicas, add a PodDisruptionBudget with maxUnavailable: 1 and give container "web" a preStop sleep of 5s',
  })
  expect(fixesOfType(found, 'no-readiness-probe')).toEqual({
    web: 'give container "web" a readinessProbe on port 8080',
  })
  expect(fixesOfType(found, 'no-pre-stop')).toEqual({ web: 'give container "web" a preStop sleep of 5s' })
  expect(riskOfType(found, 'slow-load-balancer')).toBeUndefined()
  await expectSavedCheckToProve(files, found, riskOfType(found, 'single-replica')!)
})

test('a sidecar without a preStop hook exits while the server still calls it through localhost', async () => {
  const env = [{ name: 'DATABASE_URL', value: 'postgres://localhost:5432/app' }]
  const containers = [
    { name: 'web', image: 'ghcr.io/acme/web:1', ...SERVER, env },
    { name: 'proxy', image: 'ghcr.io/acme/sqlproxy:1', ports: [{ containerPort: 5432 }] },
    { name: 'logs', image: 'ghcr.io/acme/logs:1' },
  ]
  const files = filesOf(deployment('web', { pod: { containers } }), service('web'), budget('web'))
  const found = await risksIn(files, { families: [rollouts] })
  expect(fixesOfType(found, 'sidecar-exits-first')).toEqual({ web: 'give container "proxy" a preStop sleep of 10s' })
})

test.each([[['sleep', '10']], [['sh', '-c', 'sleep 10']]])(
  'the hook %j counts as a sleep, and a fix lengthens it',
  async (command) => {
    const files = filesOf(
      deployment('web', { container: { ...SERVER, lifecycle: { preStop: { exec: { command } } } } }),
      service('web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    )
    const found = await risksIn(files, { families: [slowLoadBalancers] })
    const risk = riskOfType(found, 'slow-load-balancer')!
    expect(risk.cause).toContain('web stops after 10s')
    expect(fixedFiles(files, found, risk)['app.yaml']).toContain(JSON.stringify(command).replace('10', '20'))
  },
)

test('a hook that does more than sleep is given no length, and no fix changes it', async () => {
  const command = ['sh', '-c', 'sleep 2; /drain; sleep 3']
  const files = filesOf(
    deployment('web', { container: { ...SERVER, lifecycle: { preStop: { exec: { command } } } } }),
    service('web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
  )
  const found = await risksIn(files, { families: [slowLoadBalancers] })
  expect(riskOfType(found, 'slow-load-balancer')!.cause).toContain('the preStop hook of web may end too soon')
  expect(fixesOfType(found, 'slow-load-balancer')).toEqual({ web: 'set externalTrafficPolicy: Cluster' })
})

const guarded = (podSelector: object, container: object = SERVER) =>
  filesOf(
    deployment('web', { container }),
    service('web'),
    object('networking.k8s.io/v1', 'NetworkPolicy', 'guard', {
      spec: { podSelector: {}, ingress: [{ from: [{ podSelector }] }] },
    }),
  )

test('behind a policy that admits the namespace, requests come from Pods, and find only real risks', async () => {
  const families = [rollouts, registryOutages]
  const { report } = await risksIn(guarded({}), { families })
  expect(report.model.setup.traffic).toMatchObject([{ from: 'app=web' }])
  expect(report.experiments.map(({ verdict }) => verdict)).toEqual(['survived', 'survived'])

  const weak = guarded({}, { ...SERVER, lifecycle: undefined })
  const found = await risksIn(weak, { families })
  await expectSavedCheckToProve(weak, found, riskOfType(found, 'no-pre-stop')!)
})

test.each([
  [
    'a policy',
    guarded({ matchLabels: { app: 'proxy' } }),
    /no simulated client may reach it\. .*NetworkPolicy "guard"/,
  ],
  [
    'a port',
    filesOf(deployment('web', { container: { image: 'nginx:1.27' } }), service('web')),
    /even without a fault\. .*8080.*\b80\b/,
  ],
])('if %s keeps all requests out, a note names that cause', async (_cause, files, note) => {
  const { model } = (await risksIn(files, { families: [] })).report
  expect(model.setup.traffic).toEqual([])
  expect(model.notes).toEqual([expect.stringMatching(note)])
})

test.each([
  [{ ...SERVER.readinessProbe, periodSeconds: 60 }, 'Lower periodSeconds'],
  [{ tcpSocket: { port: 8080 } }, 'needs a response'],
])('only a probe that needs an answer is blamed for noticing a hang late: %j', async (readinessProbe, advice) => {
  const files = filesOf(deployment('web', { container: { ...SERVER, readinessProbe } }), service('web'))
  const found = await risksIn(files, { families: [hangs], showsAll: true })
  expect(riskOfType(found, 'probe-misses-hang')?.suggestion).toContain(advice)
})
