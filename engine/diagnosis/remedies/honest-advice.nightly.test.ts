import { describe, expect, test } from 'vitest'
import { breachesOfAdviceLaws } from '../../../tests/diagnosis/advice-laws.ts'
import { pod } from '../../../tests/diagnosis/faulty-cluster.ts'
import { cluster } from '../../index.ts'
import { commandFor } from './commands.ts'
import { losesData } from './harms.ts'

const base = cluster({ nodes: 2 })

/** A step is a command, which may fail, or an object to apply. */
function clusterWith(...steps) {
  const it = base.fork()
  for (const step of steps) {
    if (typeof step === 'string') it.run(step)
    else it.apply(step)
    it.advance('35s')
  }
  return it
}

const deployment = (replicas, container = {}, spec = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: pod('web', spec, container).spec },
  },
})

const answerIn = (it, language = 'en') => it.why('deployment/web', { tryFixes: true, language })[0]
const fixIn = (it) => it.run('why --fix').out.replace(/\s+/g, ' ')
const probe = (path) => ({ readinessProbe: { httpGet: { port: 80, path } } })
const DAMAGE = 'kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html'
const SCRATCH = { volumes: [{ name: 'scratch', emptyDir: {} }] }
const mount = (mountPath) => ({ volumeMounts: [{ name: 'scratch', mountPath }] })

test('an immutable field of a Pod is named, and only that Pod is to be deleted', () => {
  const manifest = (imagePullPolicy) =>
    JSON.stringify(pod('web', {}, { resources: { requests: { cpu: 0.1 } }, tty: false, imagePullPolicy }))
  const apply = (policy) => [`echo '${manifest(policy)}' > pod.json`, 'kubectl apply -f pod.json']
  const out = fixIn(clusterWith(...apply('IfNotPresent'), ...apply('Always')))
  expect(out).toContain('its `spec.containers[0].imagePullPolicy` cannot be changed')
  expect(out).toMatch(/`kubectl delete pod web -n default`.*are lost/)
})

describe('a probe that fails', () => {
  test('is not blamed while a peer passes it', () => {
    const { cause, commands } = answerIn(clusterWith(deployment(2, probe('/index.html')), DAMAGE, 'true'))
    expect(cause).toContain('passes with the same template')
    expect(commands).toEqual([expect.stringMatching(/^kubectl delete pod\/web-/)])
  })

  test('is not edited if a new Pod passes it', () => {
    const { commands } = answerIn(clusterWith(deployment(1, probe('/index.html')), DAMAGE, 'true'))
    expect(commands).toEqual([expect.stringMatching(/^kubectl delete pod\/web-/)])
  })

  test('is blamed and edited if only Pods of an earlier template are healthy', () => {
    const { cause, commands } = answerIn(clusterWith(deployment(2, probe('/')), deployment(2, probe('/nope')), 'true'))
    expect(cause).toContain('`/nope`')
    expect(commands).toEqual([expect.stringMatching(/^kubectl patch/)])
  })

  test('has no fix if the suggested deletion would lose a file', () => {
    const damage = `kubectl exec deploy/web -- sh -c 'echo 1 > /data/orders; rm /usr/share/nginx/html/index.html'`
    const it = clusterWith(deployment(2, { ...probe('/index.html'), ...mount('/data') }, SCRATCH), damage, 'true')
    expect(answerIn(it)).not.toHaveProperty('fix')
    expect(fixIn(it)).toContain('kubefold has no fix. What it tried')
  })
})

test('a read-only root gets a volume for each directory that the program writes to', () => {
  const hardened = { securityContext: { readOnlyRootFilesystem: true }, ...mount('/tmp') }
  const { commands } = answerIn(clusterWith(deployment(1, hardened, SCRATCH), 'true'))
  expect(commands).toEqual([expect.stringMatching(/"\/var\/cache\/nginx".*"\/var\/run"/)])
})

test.each([
  ['tomcat:9', true],
  ['nginx:1.27', false],
])('a fix that takes privileges from %s warns of a stand-in: %s', (image, warns) => {
  const enforce = 'kubectl label ns default pod-security.kubernetes.io/enforce=baseline'
  const { fix, commands } = answerIn(clusterWith(enforce, deployment(1, { image }, { hostPID: true })))
  expect(commands).toHaveLength(1)
  expect(fix.includes('A stand-in ran')).toBe(warns)
})

test.each([
  ['a Redis key', 'redis-cli set a 1', '/files', true],
  ['a Redis key that expires', 'redis-cli set a 1 ex 900', '/files', false],
  ['a file in an emptyDir', `sh -c 'echo 1 > /files/a'`, '/files', true],
  ['a temporary file', `sh -c 'echo 1 > /tmp/a'`, '/tmp', false],
])('a new Pod loses %s', (_, write, path, isLoss) => {
  const it = clusterWith(deployment(1, { image: 'redis:7', ...mount(path) }, SCRATCH))
  expect(it.run(`kubectl exec deploy/web -- ${write}`).code).toBe(0)
  const before = it.world()
  it.run('kubectl delete pod -l app=web; sleep 20')
  expect(losesData(before, it.world())).toBe(isLoss)
})

test.each([
  [1, false],
  [2, true],
])('a rollout of %i replicas may remove a Pod first: %s', (replicas, isProposed) => {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } }
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } }
  const nodeSelector = replicas === 1 ? { 'kubernetes.io/hostname': 'node-1' } : {}
  const answer = answerIn(
    clusterWith(deployment(replicas, {}, { affinity, nodeSelector }), 'kubectl rollout restart deploy/web'),
  )
  expect(answer.cause).toContain('may not remove an old Pod first')
  expect('commands' in answer).toBe(isProposed)
})

test('a newline is trimmed, and nothing is written if the value cannot be read', () => {
  const it = clusterWith(`echo abc > k; kubectl create secret generic db --from-file=k`)
  const target = { resource: 'secrets', kind: 'Secret', namespace: 'default', name: 'db' }
  const line = commandFor(it.world(), { type: 'trim-key', target, key: 'k' })
  expect(it.run(line.replace('get secret/db', 'get secret/other')).code).not.toBe(0)
  expect(it.get('secret', 'db').data.k).toBe(btoa('abc\n'))
  expect(it.run(line).code).toBe(0)
  expect(it.get('secret', 'db').data.k).toBe(btoa('abc'))
})

test.each([
  [{}, true],
  [{ requests: { cpu: '90' } }, false],
])('a request of %j comes from the LimitRange: %s', (resources, isDefault) => {
  const limits = [{ type: 'Container', defaultRequest: { cpu: '80' } }]
  const range = { apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'defaults' }, spec: { limits } }
  const it = clusterWith(range, deployment(1, { resources }))
  for (const language of ['en', 'zh-cn'])
    expect(it.why('deployment/web', { language })[0].cause.includes('LimitRange `defaults`')).toBe(isDefault)
})

test('a trial of a Helm hook leaves the suggestion', () => {
  const hook = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'check', annotations: { 'helm.sh/hook': 'pre-install' } },
    spec: {
      template: { spec: pod('check', { restartPolicy: 'Never' }, { image: 'busybox', command: ['true'] }).spec },
    },
  }
  const it = clusterWith(
    'kubectl label ns default pod-security.kubernetes.io/enforce=restricted',
    `helm create app; rm -r app/templates/*; echo '${JSON.stringify(hook)}' > app/templates/hook.yaml`,
    'helm install app ./app --timeout 30s',
  )
  expect(fixIn(it)).toMatch(/(?:Suggestion \(not tried\)|Fix): .*securityContext/)
})

test.each([
  ['400m', undefined, false],
  ['400m', { maxSurge: 0, maxUnavailable: 1 }, false],
  ['150m', undefined, false],
  ['120m', undefined, true],
])(
  'under a quota of 250m, two Pods of %s with the strategy %j can replace the old ones: %s',
  (cpu, rollingUpdate, fits) => {
    const web = deployment(2, { resources: { requests: { cpu: '100m' } } })
    const it = clusterWith(
      'kubectl create quota cpu --hard=requests.cpu=250m',
      { ...web, spec: { ...web.spec, strategy: { rollingUpdate } } },
      `kubectl set resources deploy/web --requests=cpu=${cpu}`,
    )
    const out = it.run('why deploy/web --fix').out.replace(/\s+/g, ' ')
    expect(out).toContain('ResourceQuota `cpu` has no room')
    expect(/maxSurge|maxUnavailable/.test(out)).toBe(fits)
    expect(out).toMatch(fits ? /kubectl patch .*maxSurge/ : /raise `spec.hard`/)
    expect(breachesOfAdviceLaws(it.world())).toEqual([])
  },
)

test.each([
  ['container', { runAsNonRoot: true }, {}],
  ['Pod', {}, { securityContext: { runAsNonRoot: true } }],
])('a Pod Security fix supplies a user if the %s already has runAsNonRoot', (_, context, spec) => {
  const securityContext = { ...context, allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } }
  const it = clusterWith(
    'kubectl label ns default pod-security.kubernetes.io/enforce=restricted',
    deployment(1, { image: 'busybox:1.36', command: ['sleep', '3600'], securityContext }, spec),
  )
  expect(answerIn(it).commands).toEqual([expect.stringMatching(/seccompProfile.*runAsUser|runAsUser.*seccompProfile/)])
  expect(breachesOfAdviceLaws(it.world())).toEqual([])
})
