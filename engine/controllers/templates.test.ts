import { expect, test } from 'vitest'
import { cluster } from '../index.ts'

const labels = { app: 'db' }
const spec = { containers: [{ name: 'web', image: 'nginx' }] }

function withClaim(owner, policy = {}) {
  const { run, apply, advance } = cluster({ nodes: 1 })
  const uid = run("kubectl create configmap parent -o jsonpath='{.metadata.uid}'").out
  const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'parent', uid, ...owner }]
  const claim = {
    metadata: { name: 'data', ownerReferences, finalizers: ['example.com/backup'] },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }
  apply({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
      volumeClaimTemplates: [claim],
      persistentVolumeClaimRetentionPolicy: policy,
    },
  })
  advance('10s')
  return { run, metadata: () => JSON.parse(run('kubectl get pvc data-db-0 -o json').out).metadata }
}

const ownersOf = ({ ownerReferences }) => ownerReferences.map(({ name }) => name)

test('a claim keeps the owners and finalizers of its template, and is deleted with that owner', () => {
  const { run, metadata } = withClaim({})
  expect(ownersOf(metadata())).toEqual(['parent'])
  expect(metadata().finalizers).toEqual(['example.com/backup', 'kubernetes.io/pvc-protection'])
  run('kubectl delete statefulset/db configmap/parent; sleep 5')
  expect(metadata()).toMatchObject({ deletionTimestamp: expect.any(String), finalizers: ['example.com/backup'] })
})

test('the retention policy adds the StatefulSet as an owner of a claim', () => {
  expect(ownersOf(withClaim({}, { whenDeleted: 'Delete' }).metadata())).toEqual(['parent', 'db'])
})

test('the retention policy does not apply to a claim with another controller', () => {
  const { run, metadata } = withClaim({ controller: true }, { whenDeleted: 'Delete' })
  expect(ownersOf(metadata())).toEqual(['parent'])
  const events = run('kubectl events --for statefulset/db').out
  expect(events).toContain('ConflictingController')
  expect(events).not.toContain('Failed')
})

test.each([
  ['apps/v1', 'ReplicaSet'],
  ['apps/v1', 'StatefulSet'],
  ['apps/v1', 'DaemonSet'],
  ['batch/v1', 'Job'],
])('a Pod of a %s %s inherits only labels, annotations and finalizers', (apiVersion, kind) => {
  const { run, apply, advance } = cluster({ nodes: 1 })
  const inherited = { labels, annotations: { note: 'kept' } }
  const metadata = { ...inherited, finalizers: ['example.com/keep'], name: 'x', uid: 'copied', resourceVersion: '7' }
  const isJob = kind === 'Job'
  const template = { metadata, spec: { ...spec, ...(isJob && { restartPolicy: 'Never' }) } }
  const selector = isJob ? {} : { selector: { matchLabels: labels } }
  apply({ apiVersion, kind, metadata: { name: 'db' }, spec: { ...selector, template } })
  advance('10s')
  const [pod] = JSON.parse(run('kubectl get pods -o json').out).items
  expect(pod.metadata).toMatchObject({ ...inherited, name: expect.stringMatching(/^db-/) })
  expect(pod.metadata.finalizers).toContain('example.com/keep')
  expect(pod.metadata.uid).not.toBe('copied')
})
