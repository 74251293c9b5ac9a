import { describe, expect, test } from 'vitest'
import { applying, chainAfter } from '../../../tests/diagnosis/commands.ts'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { deniedStatus } from '../../apiserver/admission/policies/webhook-response.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { answerOf } from '../text/answer.ts'
import { failClosedWebhookChains } from './webhooks.ts'

const base = cluster()
base.run('kubectl create namespace shop; kubectl create serviceaccount app -n shop')
base.run('kubectl create deployment web --image=nginx -n shop')
base.advance('20s')

const rootAfter = (...lines) => chainAfter(base, ...lines).at(-1)

const pod = (container = {}, spec = {}) =>
  applying({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a', namespace: 'shop' },
    spec: { containers: [{ name: 'c', image: 'nginx', ...container }], ...spec },
  })

describe('RBAC', () => {
  const AS = '--as system:serviceaccount:shop:app'
  const LIST = `kubectl get pods -n shop ${AS}`
  const role = (rule = {}) =>
    applying({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: 'reader', namespace: 'shop' },
      rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'], ...rule }],
    })
  const bind = (flags = '--role reader --serviceaccount shop:app') => `kubectl create rolebinding b -n shop ${flags}`

  test.each(['role x --verb=get --resource=secrets', 'rolebinding x --clusterrole=view --user=u'])(
    'escalation by creating the %s',
    (object) => {
      const writer = role({ apiGroups: ['rbac.authorization.k8s.io'], resources: ['*'], verbs: ['create'] })
      const { cause } = rootAfter(writer, bind(), `kubectl create ${object} -n shop ${AS}`)
      expect(cause).toEqual({ type: 'rbac-escalation', user: 'system:serviceaccount:shop:app' })
    },
  )

  test('quotes a name in the command of a fix', () => {
    const answer = answerOf(chainAfter(base, "kubectl get pods --as 'Jo Li;x'"), 'en')
    expect(JSON.stringify(answer)).toContain("--user='Jo Li;x'")
  })

  test.each([
    [[LIST], { type: 'rbac-no-binding' }],
    [[role(), LIST], { type: 'rbac-no-binding', unboundRole: 'reader' }],
    [[role(), bind('--role reader --serviceaccount shop:default'), LIST], { type: 'rbac-no-binding' }],
    [
      [role(), bind('--role raeder --serviceaccount shop:app'), LIST],
      { type: 'rbac-missing-role', similar: { name: 'reader' } },
    ],
    [
      [bind('--role view --serviceaccount shop:app'), LIST],
      { type: 'rbac-missing-role', similar: { kind: 'ClusterRole' } },
    ],
    [
      [role(), bind('--role reader --serviceaccount default:app'), LIST],
      { type: 'rbac-wrong-subject', subject: { namespace: 'default' } },
    ],
    [
      [role(), bind('--role reader --serviceaccount shop:ap'), LIST],
      { type: 'rbac-wrong-subject', subject: { name: 'ap' } },
    ],
    [[role(), bind('--role reader --user app'), LIST], { type: 'rbac-wrong-subject', subject: { kind: 'User' } }],
    [[role({ verbs: ['get'] }), bind(), LIST], { type: 'rbac-rule-lacks', list: 'verbs', missing: 'list' }],
    [[role({ resources: ['pod'] }), bind(), LIST], { type: 'rbac-rule-lacks', list: 'resources', missing: 'pods' }],
    [[role({ resourceNames: ['x'] }), bind(), LIST], { type: 'rbac-rule-lacks', list: 'resourceNames', missing: '' }],
    [
      [role({ resources: ['deployments'] }), bind(), `kubectl get deploy -n shop ${AS}`],
      { list: 'apiGroups', missing: 'apps' },
    ],
    [
      [role(), bind(), `kubectl auth can-i get pods --subresource log -n shop ${AS}`],
      { list: 'resources', missing: 'pods/log' },
    ],
    [[role(), bind(), `kubectl get pods ${AS}`], { type: 'rbac-binding-in-other-namespace' }],
    [[role(), bind(), `kubectl get pods -A ${AS}`], { type: 'rbac-needs-cluster-binding', isNamespaced: true }],
    [
      [role({ resources: ['nodes'] }), bind(), `kubectl get nodes ${AS}`],
      { type: 'rbac-needs-cluster-binding', isNamespaced: false },
    ],
    [
      [bind('--clusterrole view --serviceaccount shop:app'), `kubectl get secrets -n shop ${AS}`],
      { type: 'rbac-no-rule' },
    ],
    [['kubectl get --raw /metrics --as bob'], { type: 'rbac-no-binding', request: { resource: '/metrics' } }],
    [['kubectl get pods --token wrong'], { type: 'unauthenticated' }],
  ])('case %#', (lines, cause) => expect(rootAfter(...lines).cause).toMatchObject(cause))

  test('finds the workload that runs as another ServiceAccount, until the request is allowed', () => {
    const it = base.fork()
    it.run(`${role()}; ${bind()}`)
    const name = it.run('kubectl get pods -n shop -o jsonpath={.items[0].metadata.name}').out
    const { err } = it.run('kubectl get pods -n shop --as system:serviceaccount:shop:default')
    const from = { resource: 'pods', kind: 'Pod', namespace: 'shop', name }
    const subject = { type: 'refusal', message: JSON.stringify({ message: err }), from }
    expect(provenChain(it.world(), subject).at(-1)).toMatchObject({
      cause: { type: 'rbac-other-service-account', runsAs: 'default', bound: 'app' },
      object: { kind: 'Deployment', name: 'web' },
      field: ['spec', 'template', 'spec', 'serviceAccountName'],
    })
    it.run('kubectl create rolebinding c -n shop --role reader --serviceaccount shop:default')
    expect(diagnose(it.world(), subject)).toEqual([])
  })
})

const webhook = (failurePolicy = 'Fail') =>
  applying({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'guard' },
    webhooks: [
      {
        name: 'guard.example.com',
        failurePolicy,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        clientConfig: { service: { namespace: 'shop', name: 'guard' } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      },
    ],
  })

describe('admission', () => {
  const quota = (hard) => `kubectl create quota q -n shop --hard=${hard}; sleep 2`
  const limitRange = applying({
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'l', namespace: 'shop' },
    spec: { limits: [{ type: 'Container', max: { memory: '1Gi' } }] },
  })
  const admissionObject = (kind, spec) =>
    applying({ apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata: { name: 'p' }, spec })
  const policy = [
    admissionObject('ValidatingAdmissionPolicy', {
      matchConstraints: {
        resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      },
      validations: [{ expression: 'false', message: 'needs a team label' }],
    }),
    admissionObject('ValidatingAdmissionPolicyBinding', { policyName: 'p', validationActions: ['Deny'] }),
    'sleep 5',
  ]
  const restrict = 'kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted'

  test.each([
    [
      [quota('pods=1'), pod()],
      { type: 'quota-exceeded', excesses: [{ resource: 'pods', requested: '1', used: '1', limit: '1' }] },
    ],
    [[quota('cpu=1,limits.memory=1Gi'), pod()], { fields: ['resources.requests.cpu', 'resources.limits.memory'] }],
    [
      [limitRange, pod({ resources: { limits: { memory: '2Gi' } } })],
      { violation: { bound: 'maximum', allowed: '1Gi', given: '2Gi' } },
    ],
    [
      [restrict, pod()],
      { level: 'restricted', checks: expect.arrayContaining(['runAsNonRoot != true', 'seccompProfile']) },
    ],
    [
      [restrict, 'kubectl create deployment x --image=nginx -n shop'],
      { type: 'pod-security-violation', isWarning: false },
    ],
    [[...policy, pod()], { type: 'admission-denied', name: 'p', reason: 'needs a team label' }],
    [[webhook(), pod()], { type: 'webhook-service-missing', service: 'shop/guard' }],
    [
      [webhook(), 'kubectl create service clusterip guard --tcp 8443 -n shop', pod()],
      { type: 'webhook-port-missing', port: 443 },
    ],
    [['kubectl run x --image=nginx -n shpo'], { type: 'namespace-not-found', similar: 'shop' }],
    [['kubectl delete namespace shop --wait=false', pod()], { type: 'namespace-refuses-content' }],
    [
      [pod({}, { serviceAccountName: 'apps' })],
      { type: 'admission-reference-missing', kind: 'ServiceAccount', near: { name: 'app' } },
    ],
    [[pod({}, { priorityClassName: 'high' })], { type: 'admission-reference-missing', kind: 'PriorityClass' }],
  ])('case %#', (lines, cause) => expect(rootAfter(...lines).cause).toMatchObject(cause))

  const kustomized = `mkdir k; kubectl run a --image=nginx --dry-run=client -o yaml > k/a.yaml
echo '{namespace: shop, resources: [a.yaml]}' > k/kustomization.yaml`

  test.each([
    [quota('pods=1'), { cause: { type: 'quota-exceeded' }, object: { namespace: 'shop' } }],
    [
      'kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted',
      { cause: { type: 'pod-security-violation', namespace: 'shop' } },
    ],
  ])('finds the namespace that a kustomization sets, after %s', (rule, link) =>
    expect(rootAfter(rule, kustomized, 'kubectl apply -k k')).toMatchObject(link),
  )

  test.each(['needs a label', 'unknown field "x"', ''])('reports the denial "%s" of a webhook', (reason) => {
    const it = base.fork()
    it.run(webhook())
    const { message } = deniedStatus('guard.example.com', { uid: '1', allowed: false, status: { message: reason } })
    expect(provenChain(it.world(), { type: 'refusal', message })).toMatchObject([
      { cause: { type: 'admission-denied', name: 'guard.example.com', reason }, object: { name: 'guard' } },
    ])
  })

  test('does not blame a quota that has been raised since', () => {
    const it = base.fork()
    it.run(quota('pods=1'))
    const subject = { type: 'refusal', message: it.run(pod()).err, namespace: 'shop' }
    expect(diagnose(it.world(), subject)).toHaveLength(1)
    it.run(`kubectl patch quota q -n shop -p '{"spec":{"hard":{"pods":"2"}}}'; sleep 2`)
    expect(diagnose(it.world(), subject)).toEqual([])
  })

  test.each([
    ['Fail', ['webhook-without-backend']],
    ['Ignore', []],
  ])('lists a webhook without a backend whose failurePolicy is %s', (failurePolicy, types) => {
    const it = base.fork()
    it.run(`${webhook(failurePolicy)}; kubectl create service clusterip guard --tcp 443 -n shop`)
    const chains = failClosedWebhookChains({ world: it.world(), follow: () => [] })
    expect(chains.map(([{ cause }]) => cause.type)).toEqual(types)
  })
})

describe('validation', () => {
  const object = (apiVersion, kind, rest = {}) => applying({ apiVersion, kind, metadata: { name: 'x' }, ...rest })
  const template = { metadata: { labels: { app: 'b' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } }
  const nodePort = (name, port) => `kubectl create service nodeport ${name} --tcp 80 --node-port ${port}`

  test.each([
    [
      [object('apps/v1', 'Deployment', { spec: { selector: { matchLabels: { app: 'a' } }, template } })],
      { selector: 'app=a', labels: 'app=b' },
    ],
    [[object('apps/v1', 'Deployment', { spec: { template } })], { type: 'field-required', path: 'spec.selector' }],
    [
      [object('batch/v1', 'Job', { spec: { template } })],
      { type: 'field-required', path: 'spec.template.spec.restartPolicy' },
    ],
    [['kubectl run My_Pod --image=nginx'], { type: 'field-invalid-name', value: 'My_Pod', suggestion: 'my-pod' }],
    [
      [pod({}, { restartPolicy: 'always' })],
      { type: 'field-unsupported', supported: ['Always', 'OnFailure', 'Never'] },
    ],
    [[pod({ volumeMounts: [{ name: 'v', mountPath: '/v' }] })], { type: 'mount-without-volume', volume: 'v' }],
    [
      [pod({ resources: { requests: { cpu: '2' }, limits: { cpu: '1' } } })],
      { type: 'request-above-limit', request: '2', limit: '1' },
    ],
    [[pod({ resources: { requests: { memory: '1GB' } } })], { type: 'quantity-malformed', value: '1GB' }],
    [[pod({ ports: [{ containerPort: 70000 }] })], { type: 'field-invalid', value: '70000' }],
    [[nodePort('a', 80)], { type: 'node-port-out-of-range', range: '30000-32767' }],
    [[nodePort('a', 30080), nodePort('b', 30080)], { type: 'node-port-in-use', holder: 'default/a' }],
    [[object('extensions/v1beta1', 'Ingress')], { type: 'kind-in-other-version', served: 'networking.k8s.io/v1' }],
    [[object('v1', 'pod')], { type: 'kind-misspelt', similar: 'Pod' }],
    [[object('serving.knative.dev/v1', 'Service')], { type: 'kind-not-served', isCustom: true }],
    [[object('policy/v1beta1', 'PodSecurityPolicy')], { type: 'kind-not-served', isCustom: false }],
    [['kubectl create deployment web --image=nginx -n shop'], { type: 'already-exists', kind: 'Deployment' }],
    [
      [`kubectl patch deploy web -n shop -p '{"spec":{"selector":{"matchLabels":{"app":"x"}}}}'`],
      { type: 'field-immutable', path: 'spec.selector' },
    ],
    [[pod(), pod({ command: ['true'] })], { type: 'field-immutable', path: 'spec.containers[0].command' }],
    [
      ['kubectl get sa app -n shop -o yaml > a.yaml', 'kubectl label sa app -n shop a=b', 'kubectl replace -f a.yaml'],
      { type: 'stale-resource-version' },
    ],
    [
      [
        'kubectl create deploy web -n shop --image=nginx --replicas 3 --dry-run=client -o yaml | kubectl apply --server-side -f -',
      ],
      { type: 'field-manager-conflict', paths: ['spec.replicas'] },
    ],
  ])('case %#', (lines, cause) => expect(rootAfter(...lines).cause).toMatchObject(cause))

  test('names the key of a Secret, and never its value', () => {
    const chain = chainAfter(base, object('v1', 'Secret', { data: { user: 'YQ==', password: 'hunter2!' } }))
    expect(chain.at(-1).cause).toEqual({ type: 'secret-not-base64', key: 'password' })
    expect(JSON.stringify(chain)).not.toContain('hunter2')
  })

  test.each(['', 'something else', 'Pod "a" is invalid: ', '"'.repeat(50_000)])(
    'does not guess at message %#',
    (message) => expect(diagnose(base.world(), { type: 'refusal', message })[0][0].cause.type).toBe('unknown'),
  )
})
