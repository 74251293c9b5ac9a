import { expect, test } from 'vitest'
import { applying, chainAfter } from '../../../tests/diagnosis/commands.ts'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { cluster } from '../../index.ts'
import { answerOf } from '../text/answer.ts'

const base = cluster({ nodes: 2 })
base.run('kubectl run box --image=busybox -- sleep 36000')
base.advance('30s')

const flat = (text) => text.replace(/\s+/g, ' ')
const answerAfter = (it, line) => answerOf(chainAfter(it, line), 'en')
const WEB = { resource: 'deployments.apps', kind: 'Deployment', namespace: 'default', name: 'web' }
const answerAboutWeb = (it) => answerOf(provenChain(it.world(), { type: 'object', object: WEB }), 'en')

function run(it, ...lines) {
  for (const line of lines) {
    expect(it.run(line), line).toMatchObject({ code: 0 })
    it.advance('40s')
  }
  return it
}

function deployment(container, podSpec = {}, replicas = 1) {
  const labels = { app: 'web' }
  const spec = { containers: [{ name: 'web', image: 'nginx:1.26', ...container }], ...podSpec }
  return applying({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  })
}

const claim = (spec = {}) =>
  applying({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  })

const DEFAULT_CLASS = [
  'kubectl apply -f add-ons/local-path-storage.yaml',
  'kubectl annotate sc local-path storageclass.kubernetes.io/is-default-class=true --overwrite',
]

test('one peer is not described as its whole rule, and the missing label is named', () => {
  const to = [
    { podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } },
    { namespaceSelector: { matchLabels: { name: 'kube-system' } } },
  ]
  const spec = { podSelector: {}, policyTypes: ['Egress'], egress: [{ to, ports: [{ port: 53, protocol: 'UDP' }] }] }
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'allow' }, spec }
  const it = run(base.fork(), 'kubectl apply -f add-ons/kube-network-policies.yaml', applying(policy))
  const lookup = 'kubectl exec box -- nslookup kubernetes.default.svc.cluster.local'
  expect(answerAfter(it, lookup).cause).toMatch(/^The peer `to\[1\]` .* `kube-system` has no label `name`/)
  run(it, 'kubectl label namespace kube-system name=kube-system', lookup)
})

const TERM = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } }
const APART = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [TERM] } } }
const ROLLED_OUT = 'kubectl rollout status deployment/web --timeout=120s'

test.each([
  ['keeps', deployment({ image: 'nginx:1.27' }, APART, 2)],
  ['drops', deployment({}, {}, 2)],
])('the fix completes a rollout that %s the anti-affinity of the old Pods', (_, update) => {
  const it = run(base.fork(), deployment({}, APART, 2), update)
  const { cause, fix } = answerAboutWeb(it)
  expect(cause).toContain('`maxUnavailable` amounts to 0')
  run(it, /`(kubectl patch .*?)`/.exec(fix)[1], ROLLED_OUT)
})

test('with more replicas than nodes, the fix replaces the Pods that have the rule', () => {
  const it = run(base.fork(), deployment({}, APART, 3))
  const { fix } = answerAboutWeb(it)
  expect(fix).toContain('to 0 and back')
  expect(fix).not.toContain('narrower')
  const scale = (replicas) => `kubectl scale deployment web --replicas=${replicas}`
  run(it, deployment({}, {}, 3), scale(0), scale(3), ROLLED_OUT)
})

test('a command that fails in a Pod leads to the problem of that Pod, and not of another', () => {
  const database = {
    image: 'postgres:16',
    env: [{ name: 'POSTGRES_PASSWORD', value: 'example' }],
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql' }],
  }
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  const it = run(base.fork(), ...DEFAULT_CLASS, claim(), deployment(database, { volumes }))
  const query = 'kubectl exec deploy/web -- psql -U postgres -c "SELECT * FROM notes"'
  expect(answerAfter(it, query).fix).toContain('mount the volume at `/var/lib/postgresql/data`')
  it.run(`kubectl exec box -- sh -c 'exit 3'`)
  const text = flat(it.run('why --fix').out)
  expect(text).toMatch(/^kubefold does not know the cause.*perhaps unrelated.*Suggestion \(not tried\): /)
  expect(text).not.toContain('no fix to suggest')
})

test.each(['storageclass', 'storageclass.beta'])('a claim of the default %s is told of a free volume', (prefix) => {
  const spec = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/mnt/data' } }
  const markDefault = `kubectl annotate sc local-path ${prefix}.kubernetes.io/is-default-class=true`
  const it = run(base.fork(), 'kubectl apply -f add-ons/local-path-storage.yaml', markDefault, claim())
  expect(it.run('why pvc data').out).toContain('WaitForFirstConsumer')
  run(it, applying({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'data-pv' }, spec }))
  expect(flat(it.run('why pvc data --fix').out)).toMatch(/not bind to PersistentVolume `data-pv`.*storageClassName: ""/)
  run(it, 'kubectl delete pvc data', claim({ storageClassName: '' }))
  expect(it.run('kubectl get pvc data').out).toMatch(/Bound +data-pv/)
})

test.each([
  ['/healthz', /port `80`, and does not serve the probe's path `\/healthz`/],
  ['/', /listens on port `80`\.$/],
])('a probe of %s on the wrong port', (path, cause) => {
  const it = run(base.fork(), deployment({ livenessProbe: { httpGet: { path, port: 8080 } } }))
  expect(answerAboutWeb(it).cause).toMatch(cause)
})

test.each([
  [{ limits: { cpu: '32' } }, true],
  [{ limits: { cpu: '32' }, requests: { cpu: '32' } }, false],
])('a request is traced to its limit in %j: %s', (resources, isFromLimit) => {
  const { cause } = answerAboutWeb(run(base.fork(), deployment({ resources })))
  expect(cause.includes('the limit is also its request')).toBe(isFromLimit)
})

test('the fix for a path prefix names the annotation', () => {
  const it = run(
    base.fork(),
    'kubectl apply -f add-ons/ingress-controller.yaml; kubectl run web --image=nginx --expose --port=80',
    `kubectl create ingress web --class=generic --rule='/shop*=web:80'`,
  )
  const request = 'kubectl exec box -- wget -qO- ingress-controller.kube-system/shop'
  const annotation = /annotation `(.*?)`/.exec(answerAfter(it, request).fix)[1]
  run(it, `kubectl annotate ingress web ${annotation}=/`, request)
})

test('the name of a Pod does not resolve until it has a Service', () => {
  const it = run(base.fork(), 'kubectl run web --image=nginx')
  const request = 'kubectl exec box -- wget -qO- web'
  const { cause, fix } = answerAfter(it, request)
  expect(cause).toContain('`web` is a Pod')
  run(it, /`(kubectl .*?)`/.exec(fix)[1].replace('PORT', '80'), request)
})

test('an unknown container is answered with the containers that exist', () => {
  const it = run(base.fork(), 'kubectl create deployment web --image=nginx')
  expect(answerAfter(it, 'kubectl set image deployment/web web=nginx:1.27').cause).toContain('it has only `nginx`')
})

test('a probe on the wrong port is not taken for a slow start while its container is backing off', () => {
  const it = run(base.fork(), deployment({ livenessProbe: { httpGet: { path: '/', port: 8080 } } }))
  it.waitFor(
    () =>
      it.list('pods').some(({ status }) => status.containerStatuses?.[0].state.waiting?.reason === 'CrashLoopBackOff'),
    { timeout: '20m' },
  )
  expect(answerAboutWeb(it).cause).toMatch(/port `8080`.*or listens on another port/)
})
