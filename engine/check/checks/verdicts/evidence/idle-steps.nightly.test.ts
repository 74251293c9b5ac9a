import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { runTrafficCheck, serverYaml, shopTraffic } from '../../traffic/fixtures.ts'

const HOOK = 'readinessProbe: {httpGet: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}'
const SETTINGS = '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mode: a}}\n'
const web = (container = 'envFrom: [{configMapRef: {name: settings}}]', pod = ''): string =>
  serverYaml('web', { container: `${HOOK}, ${container}`, pod }) + serverYaml('other', { replicas: 1 }) + SETTINGS

const NO_LOSS = { always: "failedRequests('shop') == 0" }
const ANSWERS = { always: "answers('web:80')" }
const SAME_TAG = 'kubectl set image deploy/web main=acme/web:1'
const REAPPLY = 'kubectl get service web -o yaml | kubectl apply -f -'
const NEW_MODE = "kubectl patch configmap settings -p 'data: {mode: b}'"
const ISOLATED = /^held but the steps did not replace or restart any of the Pods/

function verdictText(steps: readonly (string | object)[], expectations: readonly object[], manifests = web()): string {
  const { expectations: results, text } = runTrafficCheck(
    {
      ...(expectations.includes(NO_LOSS) && { traffic: shopTraffic('10/s') }),
      steps: JSON.stringify(steps.map((step) => (typeof step === 'string' ? { run: step } : step))),
      expect: JSON.stringify(expectations),
    },
    manifests,
  )
  return results[0] ? `${results[0].verdict} ${results[0].reason ?? ''}`.trim() : text
}

test.each([
  [[SAME_TAG], [NO_LOSS], /^not reached step 1 changed nothing/],
  [['kubectl -n default scale deploy/web --replicas=2'], [ANSWERS], /^not reached step 1 changed nothing/],
  [["kubectl patch deploy web -p 'spec: {replicas: 2}'"], [{ eventually: 'rolledOut()' }], /^not reached/],
  [[REAPPLY], [NO_LOSS], /^not reached step 1 changed nothing/],
  [['kubectl set image deploy/web main=acme/web:2 --dry-run=server'], [NO_LOSS], /^not reached/],
  [['kubectl scale deploy/web --replicas=3', SAME_TAG], [NO_LOSS], /^not reached step 2/],
  [['kubectl annotate deploy/web version=2'], [NO_LOSS], /^not reached.*did not reach/],
  [[NEW_MODE], [NO_LOSS], /^not reached.*ConfigMap settings, but no Pod/],
  [['kubectl rollout restart deploy/other'], [NO_LOSS], ISOLATED],
  [[{ fault: 'PodDeletion', target: 'app=other' }], [ANSWERS], ISOLATED],
  [['kubectl rollout restart deploy/other'], [NO_LOSS, { eventually: "rolledOut('deploy/web')" }], /^not reached/],
  [[NEW_MODE, 'kubectl rollout restart deploy/other'], [NO_LOSS], /^not reached step 1/],
  [['kubectl annotate deploy/other version=2'], [NO_LOSS], /^not reached.*did not reach/],
  [
    ['kubectl rollout pause deploy/web', 'kubectl set image deploy/web main=acme/web:2'],
    [NO_LOSS],
    /^not reached the rollout/,
  ],
  [[{ fault: 'PodDeletion', target: 'app=wbe', mayFail: true }], [NO_LOSS], /^not reached/],
  [[{ fault: 'RegistryOutage', duration: '1m' }], [ANSWERS], /^not reached/],
  [[{ traffic: 'shop', rate: '10/s' }], [NO_LOSS], /^not reached/],
  [['kubectl label service/web deploy/web chart=2'], [NO_LOSS], /^not reached/],
  [[{ traffic: 'shop', rate: '20/s' }], [NO_LOSS], /^held$/],
  [['kubectl cordon node-1 node-2'], [ANSWERS], /^not reached/],
  [['kubectl drain node-1 --pod-selector=app=wbe'], [ANSWERS], /^not reached/],
  [
    ['kubectl create configmap settings --from-literal=mode=b --dry-run=client -o yaml | kubectl apply -f -'],
    [ANSWERS],
    /^not reached/,
  ],
  [['kubectl create deploy a --image=nginx --dry-run=server'], [ANSWERS], /^held$/],
  [['kubectl scale deploy/other --replicas=0'], [NO_LOSS], ISOLATED],
  [['kubectl get pods'], [NO_LOSS], /^held$/],
  [['kubectl scale deploy/web --replicas=2', 'kubectl rollout restart deploy/web'], [NO_LOSS], /^held$/],
  [[SAME_TAG, 'kubectl rollout restart deploy/web'], [NO_LOSS], /^held$/],
  [[REAPPLY, REAPPLY], [ANSWERS], /^held$/],
  [[REAPPLY], [NO_LOSS, { always: 'deployments.all(d, d.metadata.generation == 1)' }], /^held$/],
  [[{ run: 'kubectl delete pods --all --as=eve', refused: 'forbidden' }], [ANSWERS], /^held$/],
  [[{ run: 'kubectl delete pods --all --as=eve', mayFail: true }], [ANSWERS], /^held$/],
  [['kubectl delete pods --all --as=eve 2>/dev/null || true'], [ANSWERS], /^held$/],
  [[`echo 'Next: ${SAME_TAG}'`], [NO_LOSS], /^held$/],
  [
    ['kubectl set -n default image deploy/web main=acme/web:1', 'kubectl scale deploy/web --replicas=3'],
    [NO_LOSS],
    /^not reached step 1/,
  ],
  [['kubectl scale deploy/web --replicas=3 || true', `false || true; ${SAME_TAG}`], [NO_LOSS], /^not reached step 2/],
  [['kubectl scale deploy/web --replicas=3', `if true; then ${SAME_TAG}; fi`], [NO_LOSS], /^held$/],
  [['tool=kubectl; $tool scale deploy/web --replicas=2'], [ANSWERS], /^not reached step 1 changed nothing/],
  [['for one in; do kubectl rollout restart $one; done'], [ANSWERS], /^not reached step 1 changed nothing/],
  [[SAME_TAG], [{ always: 'deployments.all(d, d.spec.replicas >= 1)' }], /^held$/],
  [['kubectl scale deploy/other --replicas=5'], [ANSWERS], /^held$/],
  [['kubectl rollout restart deploy/other'], [ANSWERS, { eventually: "rolledOut('deploy/other')" }], /^held/],
  [['kubectl set resources deploy/web --requests=cpu=999'], [ANSWERS], /^held but.*old Pods/],
])('after %j, %j is %s', (steps, expectations, verdict) => {
  expect(verdictText(steps, expectations)).toMatch(verdict)
})

test.each([
  ['', /^held/],
  [', subPath: mode', /^not reached/],
])('a changed ConfigMap that is mounted with {%s} is %s', (subPath, verdict) => {
  const manifests = web(
    `volumeMounts: [{name: s, mountPath: /etc/s${subPath}}]`,
    'volumes: [{name: s, configMap: {name: settings}}]',
  )
  expect(verdictText([NEW_MODE], [ANSWERS], manifests)).toMatch(verdict)
})

test('a fault on a workload that the Pods name has tested them', () => {
  const manifests = web("env: [{name: BACKEND, value: 'http://other'}]")
  expect(verdictText([{ fault: 'PodDeletion', target: 'app=other' }], [ANSWERS], manifests)).toBe('held')
})

test('so has a fault on a workload that they name through an ExternalName Service', () => {
  const spec = '{type: ExternalName, externalName: other.default.svc.cluster.local}'
  const alias = `---\n{apiVersion: v1, kind: Service, metadata: {name: alias}, spec: ${spec}}\n`
  const manifests = web("env: [{name: BACKEND, value: 'http://alias'}]") + alias
  expect(verdictText([{ fault: 'PodDeletion', target: 'app=other' }], [ANSWERS], manifests)).toBe('held')
})

test.each(['acme', 'image'])('a Service named %s is not called by every Pod whose spec has that word', (name) => {
  const manifests = web() + serverYaml(name, { replicas: 1 })
  expect(verdictText([{ fault: 'PodDeletion', target: `app=${name}` }], [ANSWERS], manifests)).toMatch(ISOLATED)
})

test('a drain tests nothing if the Pods cannot be on its node', () => {
  const manifests = web(undefined, 'nodeSelector: {kubernetes.io/hostname: node-2}')
  expect(verdictText(['kubectl drain node-3 --ignore-daemonsets'], [ANSWERS], manifests)).toMatch(/^not reached/)
})
