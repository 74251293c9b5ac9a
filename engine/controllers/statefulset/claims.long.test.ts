/** A StatefulSet never reuses a claim that is due for deletion. */
import { expect, test } from 'vitest'
import { newCluster, nodes } from '../../cluster/presets/cluster.ts'
import { act, settle } from '../../cluster/run.ts'
import { controllerStateOf } from '../../cluster/world.ts'
import { clusterFrom } from '../../index.ts'
import { minutes } from '../../std/time.ts'

const manifest = (policy: string): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  podManagementPolicy: ${policy}
  persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers: [{ name: db, image: "nginx:1.27" }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`

test.each(['OrderedReady', 'Parallel'])('with %s, a Pod waits until the claim of its predecessor is gone', (policy) => {
  const started = clusterWithManifest(policy)
  started.run('kubectl apply -f db.yaml')
  started.advance('1m')
  started.run('kubectl label pvc data-db-0 disk=old')
  const client = 'generic-garbage-collector'
  const stalled = clusterFrom(act(started.world(), { type: 'watch/stalled', client }))
  stalled.run('kubectl scale statefulset db --replicas=0')
  stalled.advance('20s')
  stalled.run('kubectl scale statefulset db --replicas=1')
  stalled.advance('20s')
  expect(stalled.run('kubectl get pods,pvc -o name').out).toBe('persistentvolumeclaim/data-db-0\n')

  const resumed = clusterFrom(act(stalled.world(), { type: 'watch/resumed', client }))
  resumed.advance('1m')
  expect(resumed.run('kubectl get pods,pvc -l !disk -o name').out).toBe('pod/db-0\npersistentvolumeclaim/data-db-0\n')
})

function clusterWithManifest(policy: string): ReturnType<typeof clusterFrom> {
  return clusterFrom(settle(newCluster({ machines: nodes(1), files: { 'db.yaml': manifest(policy) } }), minutes(5)))
}

const DELETE_CLAIMS_WITH_SET = `kubectl patch statefulset db -p '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}}}'`

test('a Pod that was never created does not become the owner of its claim after a scale-down', () => {
  const cluster = clusterWithManifest('OrderedReady')
  cluster.run('kubectl create quota none --hard=pods=0')
  cluster.advance('5s')
  cluster.run('kubectl apply -f db.yaml')
  cluster.advance('1m')
  const client = 'statefulset-controller'
  const failing = clusterFrom(act(cluster.world(), { type: 'requests/lost', client, count: 2 }))
  failing.run(DELETE_CLAIMS_WITH_SET)
  failing.advance('1s')
  expect(controllerStateOf(failing.world(), client).savedStates.size).toBe(1)
  failing.run('kubectl scale statefulset db --replicas=0')
  failing.advance('5m')
  const claim = failing.run('kubectl get pvc data-db-0 -o yaml').out
  expect(claim).toContain('name: data-db-0')
  expect(claim).not.toContain('kind: Pod')
})

test('a Pod whose claim is terminating is retried after a sync that also updates another claim', () => {
  const cluster = clusterWithManifest('Parallel')
  cluster.run(`kubectl apply -f db.yaml && kubectl scale statefulset db --replicas=2 && ${DELETE_CLAIMS_WITH_SET}`)
  cluster.advance('1m')
  cluster.run(`kubectl patch pvc data-db-0 -p '{"metadata":{"finalizers":["example.com/hold"]}}'`)
  cluster.run('kubectl delete pvc/data-db-0 pod/db-0 --wait=false')
  cluster.advance('15s')
  cluster.run(`kubectl patch pvc data-db-1 -p '{"metadata":{"ownerReferences":null}}'`)
  cluster.advance('1m')
  expect(cluster.run('kubectl get pods -o name').out).toBe('pod/db-1\n')
  cluster.run(`kubectl patch pvc data-db-0 -p '{"metadata":{"finalizers":null}}'`)
  cluster.advance('10m')
  expect(cluster.run('kubectl get pods -o name').out).toBe('pod/db-0\npod/db-1\n')
})
