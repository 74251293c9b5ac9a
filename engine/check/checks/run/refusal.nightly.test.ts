import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml } from '../traffic/fixtures.ts'

const GUARDED = `---
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: none}, spec: {hard: {pods: '0'}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: view}, subjects: [{kind: User, name: ada}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
`
const pod = (name: string, fields = '', namespace = 'shop') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: ${namespace}}, spec: {containers: [{name: a, image: nginx}], ${fields}}}`
const apply = (...objects: string[]) => `kubectl apply -f - <<EOF\n---\n${objects.join('\n---\n')}\nEOF`
const BAD = pod('bad', 'hostPID: true')
const PRIVILEGED = 'kubectl run privileged --image=nginx --privileged'

const withStep = (step: object, fields = {}, manifests = GUARDED) =>
  runTrafficCheck({ cluster: 'one-node', duration: '1s', steps: JSON.stringify([step]), ...fields }, manifests)

test.each([
  [apply(BAD), 'violates PodSecurity', 'held', ''],
  [`${PRIVILEGED} -n shop --dry-run=server 2>/dev/null || true`, 'privileged', 'held', ''],
  [PRIVILEGED, 'exceeded quota', 'held', ''],
  ['kubectl create configmap A_', 'invalid', 'held', ''],
  ['kubectl get secrets --as ada', 'cannot list', 'held', ''],
  ['kubectl delete $(kubectl get quota -o name) --as ada', 'forbidden', 'held', ''],
  [apply(pod('good')), 'PodSecurity', 'broken', 'accepted the request to create pods "good" in shop'],
  [apply(BAD, pod('good')), 'PodSecurity', 'broken', 'pods "good"'],
  [`${apply(BAD)}\n${apply(pod('good'))}`, 'PodSecurity', 'broken', 'pods "good"'],
  ['kubectl get pods --as ada; kubectl get secrets --as ada', 'forbidden', 'broken', 'read pods'],
  ['kubectl get pods,secrets --as ada', 'forbidden', 'broken', 'read pods'],
  [PRIVILEGED, 'privileged', 'broken', 'for another reason: Forbidden'],
  ['kubectl get secrets', 'forbidden', 'broken', 'the step succeeded'],
  ['echo forbidden; false', 'forbidden', 'undecided', 'did not refuse'],
  ['kubectl apply -f none.yaml', 'none', 'undecided', 'no file or folder'],
  [`kubctl get pods; ${PRIVILEGED}`, 'quota', 'undecided', 'command not found'],
  [`kubectl aply; ${PRIVILEGED}`, 'quota', 'undecided', 'unknown command'],
  [apply(BAD, BAD.replace('Pod', 'Pdo')), 'PodSecurity', 'undecided', 'Pdo'],
  ['kubectl delete pod none', 'not found', 'undecided', 'did not refuse'],
  ['kubectl get secrets --as system:serviceaccount:shop:wbe', 'forbidden', 'undecided', 'shop/wbe'],
  ['kubectl get pods -n defualt --as ada', 'cannot list', 'undecided', 'Did you mean "default"'],
  ['kubectl get secrets -n elsewhere --as ada', 'cannot list', 'held', ''],
  ['kubectl get pods -n production --as ada', 'cannot list', 'held', ''],
  ['kubectl get pods -n shop --as ada', 'cannot list', 'held', ''],
  ['kubectl get pods --as adda', 'cannot list', 'undecided', 'Did you mean "ada"'],
  ['kubectl get pods --as stranger', 'cannot list', 'held', ''],
  ['kubectl get pods --as system:serviceaccount:shop:default', 'cannot list', 'held', ''],
  ['kubectl get pods --as serviceaccount:shop/default', 'cannot list', 'undecided', 'NAMESPACE:NAME'],
  ['kubectl get pods --as stranger --as-group=system:mastres', 'cannot list', 'undecided', '"system:masters"'],
  [`${PRIVILEGED} && ${PRIVILEGED}`, 'quota', undefined, '"&&"'],
  [`${PRIVILEGED} &`, 'quota', undefined, '"&"'],
  [PRIVILEGED, true, undefined, 'must be the reason'],
])('%j with refused: %s is %s', (run, refused, verdict, words) => {
  const { verdicts, text } = withStep({ run, refused })
  expect(verdicts[0], text).toBe(verdict)
  expect(text).toContain(words)
})

test.each([
  ['--timeout=20s', 1, 'held'],
  ['', 1, 'held'],
  ['', 0, 'broken'],
])('a drain %s against minAvailable: %i is %s', (flag, minAvailable, verdict) => {
  const budget = `---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: ${minAvailable}, selector: {}}}`
  const step = { run: `kubectl drain node-1 --ignore-daemonsets ${flag}`, refused: 'disruption budget' }
  const { verdicts, text } = withStep(step, {}, serverYaml('web') + budget)
  expect(verdicts, text).toEqual([verdict])
})

const WRITER = `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: prices}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: ci}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ci},
 rules: [{apiGroups: [''], resources: [configmaps], resourceNames: [prices], verbs: [patch, delete]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ci},
 subjects: [{kind: ServiceAccount, name: ci, namespace: default}], roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ci}}
`
const AS_CI = '--as system:serviceaccount:default:ci'

test.each([
  [`kubectl label configmap prices a=b ${AS_CI}`, 'undecided', 'allows its user to patch configmaps'],
  [`kubectl label configmap kube-root-ca.crt a=b ${AS_CI}`, 'held', ''],
  [`kubectl get configmap prices ${AS_CI}`, 'held', ''],
  [`kubectl delete configmap pirces ${AS_CI}`, 'undecided', 'Did you mean "prices"'],
  [`kubectl delete configmap other ${AS_CI}`, 'held', ''],
  ['kubectl delete configmap prices --as ci', 'undecided', 'system:serviceaccount:default:ci'],
])('if an account may change one object that it cannot read, the refusal of %j is %s', (run, verdict, words) => {
  const { verdicts, text } = withStep({ run, refused: 'forbidden' }, {}, WRITER)
  expect(verdicts, text).toEqual([verdict])
  expect(text).toContain(words)
})

const webhookFor = (resource: string) =>
  `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: a}, webhooks: [{name: a.example.com,
    sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: 'https://a.example.com'},
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [${resource}]}]}]}`

test.each([
  ['a Kyverno policy', 'undecided', '{apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: a}, spec: {}}'],
  ['a webhook for Pods', 'undecided', webhookFor('pods')],
  ['a webhook for Services', 'broken', webhookFor('services')],
])('with %s, an admitted Pod is %s', (_, verdict, manifest) => {
  const { verdicts, text } = withStep({ run: PRIVILEGED, refused: 'denied' }, {}, `---\n${manifest}`)
  expect(verdicts, text).toEqual([verdict])
  expect(text.includes('might refuse it'), text).toBe(verdict === 'undecided')
})

test('a Check needs an expectation or a step with a verdict', () => {
  expect(withStep({ wait: 'ready' }).verdicts).toEqual(['held'])
  expect(withStep({ run: 'date' }).text).toContain('missing required field "expect"')
})

test.each([
  ['kubectl apply -f none.yml', 'does not exist'],
  ['kubctl get pods; date', 'command not found'],
  ['kubectl run a --imgae=nginx', 'unknown flag'],
  [`${PRIVILEGED} -n shpo`, 'not found'],
  [apply(pod('bad', 'hostPid: true')), 'unknown field'],
])('mayFail does not excuse the mistake in %j', (run, words) => {
  const { verdicts, text } = withStep({ run, mayFail: true }, { expect: alwaysYaml('true') })
  expect(verdicts).toEqual(['undecided'])
  expect(text).toContain(words)
})

test.each([
  [`${PRIVILEGED}; date`, 'exceeded quota'],
  ['kubectl delete pod none', 'not found'],
  ['kubectl delete $(kubectl get pods -o name)', 'step 1 failed'],
])('the result says why %j failed, which mayFail allows', (run, words) => {
  const { verdicts, toleratedFailures } = withStep({ run, mayFail: true }, { expect: alwaysYaml('true') })
  expect(verdicts).toEqual(['held'])
  expect(toleratedFailures).toEqual([{ step: 1, message: expect.stringContaining(words) }])
})
