/** Admission waits for the `default` ServiceAccount of a new namespace, and for no other. */
import { expect, test } from 'vitest'
import { cluster, defineController } from '../../engine/index.ts'
import { manifestFile } from './check-fixtures.ts'
import { object, output, pod, podTemplate } from './fixtures.ts'

const NAMESPACE = object('v1', 'Namespace', 'fresh')
const inFresh = (name, shape = {}) => pod(name, { metadata: { namespace: 'fresh' }, ...shape })
const withFile = (...objects) => cluster({ nodes: 1, files: { 'app.yaml': manifestFile(objects) } })

test.each(['apply', 'apply --server-side', 'create'])('kubectl %s creates Pods with their namespace', (verb) => {
  const it = withFile(NAMESPACE, inFresh('a'), inFresh('b'))
  expect(output(it, `kubectl ${verb} -f app.yaml`)).toMatch(/^namespace\/fresh (\S+)\npod\/a \1\npod\/b \1$/)
})

test('so does Helm', () => {
  const files = {
    'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
    'c/templates/a.yaml': JSON.stringify(pod('a')),
  }
  const it = cluster({ nodes: 1, files })
  expect(output(it, 'helm install r ./c -n fresh --create-namespace')).toContain('STATUS: deployed')
  // The name has the time in seconds, which changes during the wait.
  it.advance(1950 - (it.world().now % 1000))
  expect(output(it, 'helm install -g ./c -n other --create-namespace')).toContain('STATUS: deployed')
})

test('so does the library', () => {
  const it = cluster({ nodes: 1 })
  it.run('kubectl create namespace fresh')
  it.apply(inFresh('a'))
  expect(it.list('pods', 'fresh')).toHaveLength(1)
})

test("so does a user's controller, in one reconcile", () => {
  const reconcile = ({ name }, { client }) => {
    if (name !== 'tenant' || client.get('namespaces', 'fresh')) return
    client.create(NAMESPACE)
    client.create(inFresh('a'))
  }
  const it = cluster({ nodes: 1, controllers: [defineController({ name: 'mine', for: 'configmaps', reconcile })] })
  it.run('kubectl create configmap tenant; sleep 1')
  expect(it.list('pods', 'fresh')).toHaveLength(1)
})

/** A quota keeps the controller from creating the account again. */
function withoutAccount(...objects) {
  const it = withFile(...objects)
  output(it, 'kubectl create namespace fresh; kubectl create quota q -n fresh --hard=count/serviceaccounts=0; sleep 1')
  output(it, 'kubectl delete serviceaccount default -n fresh; sleep 1')
  return it
}

test.each([
  ['default', 2 * 1350],
  ['other', 0],
])('two Pods without the ServiceAccount %s are refused after %i ms', (serviceAccountName, wait) => {
  const it = withoutAccount(inFresh('a', { serviceAccountName }), inFresh('b', { serviceAccountName }))
  const start = it.world().now
  const { err } = it.run('kubectl create -f app.yaml')
  expect(err.match(/error looking up service account/g)).toHaveLength(2)
  expect(it.world().now - start).toBe(wait)
})

test('the Job controller reports the refusal only after the wait', () => {
  const spec = { template: podTemplate({ restartPolicy: 'Never' }) }
  const it = withoutAccount(object('batch/v1', 'Job', 'j', { metadata: { namespace: 'fresh' }, spec }))
  output(it, 'kubectl create -f app.yaml; sleep 1')
  expect(it.events('jobs')).toEqual([])
  it.advance('1s')
  expect(it.events('jobs')).toMatchObject([{ reason: 'FailedCreate' }])
})
