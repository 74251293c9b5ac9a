import { describe, expect, test } from 'vitest'
import {
  answerTo,
  clusterAfter,
  manifest,
  rootsAfter,
  script,
  service,
  template,
  workload,
  writing,
} from '../../../tests/diagnosis/reports.ts'
import { meantService } from '../requests/meant-service.ts'

const job = (name, container, spec = {}, annotations = {}) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name, annotations },
  spec: { template: template(container, { restartPolicy: 'Never' }), ...spec },
})

test('a request to a node port reports the certificate of its own host', () => {
  const it = clusterAfter([
    'kubectl apply -f add-ons/ingress-controller.yaml; kubectl create secret generic tls -n kube-public',
    workload(),
    service(),
    `kubectl create ingress web --class=generic --rule='a.example/*=web:80,tls=tls' --rule='b.example/*=web:80'`,
    'echo 172.18.0.3 a.example b.example | sudo tee -a /etc/hosts',
    60,
  ])
  expect(answerTo(it, 'why https://a.example:30443/')).toMatch(/no such Secret.* is one in namespace `kube-public`/)
  expect(answerTo(it, 'why https://b.example:30443/')).not.toContain('Secret')
  expect(answerTo(it, 'why http://a.example:30080/')).not.toContain('Secret')
})

describe('a release that waits', () => {
  const installing = (container, event) => [
    'mkdir -p app/templates',
    writing('app/Chart.yaml', { apiVersion: 'v2', name: 'app', version: '0.1.0' }),
    writing('app/templates/web.yaml', workload(container)),
    writing('app/templates/hook.yaml', job('init', script('true'), {}, { 'helm.sh/hook': event })),
    'helm install app ./app --wait --timeout 2m',
  ]
  const waiting = { readinessProbe: { exec: { command: ['cat', '/tmp/done'] } } }

  test.each([
    ['post-install', 'helm-hooks-delayed'],
    ['post-upgrade', 'probe-command-fails'],
    ['pre-install', 'probe-command-fails'],
  ])('with a %s hook: %s', (event, root) => expect(rootsAfter(installing(waiting, event))[0]).toBe(root))

  test('a cause that no hook can remove stays the root', () => {
    const answer = answerTo(clusterAfter(installing({ image: 'ngnix' }, 'post-install')), 'why')
    expect(answer).toMatch(/ngnix.*How it shows.*have not run: `Job\/init`/)
  })
})

describe('a Pod of another workload under a selector', () => {
  const requests = { resources: { requests: { cpu: '100m' } } }
  const autoscaled = (other) =>
    clusterAfter([
      'kubectl apply -f add-ons/metrics-server.yaml',
      `kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
      workload(requests),
      job('migrate', { ...script('true'), ...other }),
      'kubectl autoscale deployment web --max=5 --cpu=80%',
      180,
    ])

  test('keeps an autoscaler from scaling, unless it has requests', () => {
    expect(answerTo(autoscaled({}), 'why hpa web')).toMatch(
      /also matches Pod `migrate-\w+`, which belongs to Job `migrate`/,
    )
    expect(answerTo(autoscaled(requests), 'why hpa web')).not.toContain('migrate')
  })

  test('uses up a budget', () => {
    const budget = 'kubectl create pdb web --selector=app=web --min-available=1'
    const it = clusterAfter([workload(), job('migrate', { image: 'ngnix' }), budget, 40])
    expect(answerTo(it, 'why pdb web')).toContain('belongs to Job `migrate`')
  })

  test.each([
    ['declares the port', [{ containerPort: 80 }], true],
    ['declares another port', [{ containerPort: 81 }], false],
  ])('is the only endpoint, while a Pod that is not ready %s', (_title, ports, isForeign) => {
    const it = clusterAfter([
      'kubectl apply -f add-ons/kube-network-policies.yaml',
      workload({ ...script('exit 1'), ports }),
      job('index', script('sleep 9999')),
      service(),
      manifest('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { spec: { podSelector: {} } }),
      50,
    ])
    const answer = answerTo(it, 'why http://web --from box')
    expect([answer.includes('of Job `index`'), answer.includes('NetworkPolicy')], answer).toEqual([
      isForeign,
      !isForeign,
    ])
  })
})

describe('an object that a log says is not found', () => {
  const failing = (resource = 'jobs.batch') => workload(script(`echo '${resource} "setup" not found'; exit 1`))
  const setup = (spec = {}) => writing('job.yaml', job('setup', script('true'), spec))
  const APPLY = 'kubectl apply -f job.yaml'

  test.each([
    [
      'expired',
      [setup({ ttlSecondsAfterFinished: 5 }), APPLY, 30],
      /ttlSecondsAfterFinished: 5.*defined in `job.yaml`/,
    ],
    ['expired long ago', [setup({ ttlSecondsAfterFinished: 5 }), APPLY, 900], /ttlSecondsAfterFinished: 5/],
    [
      'deleted before its time',
      [setup({ ttlSecondsAfterFinished: 900 }), APPLY, 20, 'kubectl delete job setup'],
      /has been deleted. It is defined/,
    ],
    ['never applied', [setup()], /defined in `job.yaml`, but it is not in the cluster/],
    ['elsewhere', [setup(), `${APPLY} -n kube-public`], /there is one in namespace `kube-public`/],
    ['there by now', [setup(), APPLY], /^The program in container/],
  ])('%s', (_title, steps, answer) => {
    expect(answerTo(clusterAfter([...steps, failing(), 30]), 'why deployment web')).toMatch(answer)
  })

  test('a word that is no resource', () => {
    expect(rootsAfter([failing('job'), 30])[0]).toBe('container-crashes')
  })
})

test.each([
  ['pods/logs', 'get', '--user=ann --user=bob', '"path":"/rules/0/resources/0","value":"pods/log"'],
  ['pods/log', 'gte', '--user=ann', '"path":"/rules/0/verbs/0","value":"get"'],
  ['pods/exec', 'get', '--user=ann', '"path":"/rules/-"'],
])('the fix for a role with %s and %s', (resource, verb, users, patch) => {
  const rules = [
    { apiGroups: [''], resources: [resource], verbs: [verb] },
    { apiGroups: [''], resources: ['pods'], verbs: ['get'], resourceNames: ['box'] },
  ]
  const it = clusterAfter([
    manifest('rbac.authorization.k8s.io/v1', 'Role', 'dev', { rules }),
    `kubectl create rolebinding dev --role=dev ${users}`,
    'kubectl logs box --as=ann',
  ])
  expect(answerTo(it, 'why --fix')).toContain(patch)
})

test.each([
  ['has no clients', false, {}, true],
  ['has clients', true, {}, false],
  ['has clients, and is of the same release', true, { release: 'orders' }, true],
])('a Service with a prefix that %s', (_title, isUsed, labels, isMeant) => {
  const meant = meantService({
    isForFix: true,
    requested: { namespace: 'default', name: 'db' },
    client: { kind: 'Deployment', name: 'web', namespace: 'default', labels },
    services: [{ namespace: 'default', name: 'orders-db', object: service({ port: 5432 }) as never }],
    workloads: [],
    port: 5432,
    isUsed: () => isUsed,
  })
  expect(meant !== undefined).toBe(isMeant)
})

test("a script's own words for a failed lookup lead to the policy that blocks DNS", () => {
  const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
    spec: { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Egress'] },
  })
  const lookup = { name: 'wait', ...script('nslookup web > /dev/null || { echo Unable to resolve the peer; exit 1; }') }
  const steps = [
    'kubectl apply -f add-ons/kube-network-policies.yaml',
    30,
    policy,
    service({}, { publishNotReadyAddresses: true }),
    workload({}, { initContainers: [lookup] }),
    120,
  ]
  expect(rootsAfter(steps)).toContain('policy-blocks-connection')
})
