import { expect, test } from 'vitest'
import { cluster } from '../index.ts'

function timeoutAfter(prepare, predicate = () => false) {
  const { waitFor, ...methods } = cluster({ nodes: 1 })
  prepare(methods)
  try {
    return waitFor(predicate, { timeout: 0 })
  } catch (error) {
    return error.message
  }
}

const BLAME = 'check the predicate itself'

test('a timeout names a command that failed, even if others followed', () => {
  const message = timeoutAfter(({ run }) => ['helm install web ./chart', 'kubectl get pods'].map(run))
  expect(message).toMatch(/The command `helm install web \.\/chart` exited with 1: Error/)
  expect(message).not.toContain(BLAME)
})

test.each([
  [['deployment', 'web'], 'deployment "web" in namespace "default"'],
  [['deployment', 'web', 'shop'], 'deployment "web" in namespace "shop"'],
  [['deployment', 'shop/web'], 'deployment "web" in namespace "shop"'],
  [['node', 'web'], 'node "web"'],
])('a timeout names the object %j that the predicate did not find', (args, object) => {
  const message = timeoutAfter(
    () => {},
    ({ get }) => get(...args)?.status,
  )
  expect(message).toContain(`asked for ${object}, which does not exist`)
  expect(message).not.toContain(BLAME)
})

test.each([
  [
    'a command that succeeded later',
    ({ run }) => ['kubectl get cm a', 'kubectl create cm a', 'kubectl get cm a'].map(run),
  ],
  ['an object that was missing before the wait', ({ get }) => get('deployment', 'web')],
])('%s does not explain a timeout', (_title, prepare) => {
  expect(timeoutAfter(prepare, ({ get }) => get('node', 'node-1').spec.unschedulable)).toContain(BLAME)
})

test.each([
  [
    'a script',
    'kubectl create ns a\nkubectl apply -f x.yaml\nkubectl get ns',
    '`kubectl apply -f x.yaml` exited with 1: error',
  ],
  ['a list', 'helm install web ./chart; echo done', '`helm install web ./chart` exited with 1: Error'],
  ['a pipeline', 'helm template ./chart | tee out.yaml', 'exited with 1 in part 1 of the pipeline: Error'],
  ['a line with a syntax error', 'echo )', '`echo )` exited with 2'],
])('a timeout names a command that failed in %s', (_title, line, text) => {
  expect(timeoutAfter(({ run }) => run(line))).toContain(text)
})

test.each(['kubectl get cm a || true', 'if kubectl get cm a; then echo found; fi', 'yes | head -1'])(
  'the expected failure in `%s` does not explain a timeout',
  (line) => expect(timeoutAfter(({ run }) => run(line))).toContain(BLAME),
)

const CLAIM = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`

const POLICY =
  '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}'

test.each([
  ['kubectl apply -f deploy/', 'files'],
  ['helm install web ./chart', 'files'],
  ['kubectl run web --image=registry.example/web:1; sleep 20', 'unknownImages'],
  [`echo '${CLAIM}' | kubectl apply -f -`, 'addOns'],
  [`echo '${POLICY}' | kubectl apply -f -`, 'addOns'],
  [`echo '${POLICY}' | kubectl apply -f - -f add-ons/kube-network-policies.yaml`, undefined],
  ['kubectl get cm a', undefined],
  ['kubectl run web --image=nginx; sleep 20', undefined],
])('after `%s`, a timeout suggests the option %s', (line, option) => {
  const hints = [...timeoutAfter(({ run }) => run(line)).matchAll(/^Hint: .*?cluster\(\{ (\w+)/gm)]
  expect(hints.map(([, name]) => name)).toEqual(option ? [option] : [])
})
