/** Corrections of the API server, the volume controllers and CoreDNS do not apply while a session of version 8 replays. */
import { describe, expect, test } from 'vitest'
import { answerHttp } from '../../engine/cluster/api-endpoint.ts'
import { type Cluster, cluster, clusterFrom } from '../../engine/index.ts'
import { object, output, pod, workload } from './fixtures.ts'

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

const createError = ({ run }: Cluster, object: object): string =>
  run(`echo '${JSON.stringify(object)}' | kubectl create -f -`).err

describe.each([
  ['a new session', false],
  ['an earlier session', true],
])('%s', (_, isEarlier) => {
  function start(): Cluster {
    const world = cluster({ nodes: 2 }).world()
    const upgradedAt = isEarlier ? { 9: world.now + 600_000, 17: world.now + 600_000 } : {}
    return clusterFrom({ ...world, server: { ...world.server, upgradedAt } })
  }

  test('a claim gets its protection finalizer back', () => {
    const k = start()
    k.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: CLAIM })
    output(k, `kubectl patch pvc data -p '{"metadata":{"finalizers":null}}'`)
    k.advance('1s')
    expect(output(k, 'kubectl get pvc data -o yaml').includes('pvc-protection')).toBe(!isEarlier)
  })

  test('an exported object can be applied again', () => {
    const k = start()
    output(k, 'kubectl create configmap web -o yaml > web.yaml && kubectl delete configmap web')
    expect(k.run('kubectl apply -f web.yaml').code).toBe(isEarlier ? 1 : 0)
  })

  test('a StatefulSet waits for a terminating claim', () => {
    const k = start()
    const metadata = { name: 'data-db-0', finalizers: ['example.com/hold'] }
    k.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: CLAIM })
    output(k, 'kubectl delete pvc data-db-0 --wait=false')
    k.apply(workload('StatefulSet', 'db', { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }] }))
    k.advance('5s')
    expect(output(k, 'kubectl get pods -o name')).toBe(isEarlier ? 'pod/db-0' : '')
    output(k, `kubectl patch pvc data-db-0 -p '{"metadata":{"finalizers":null}}'`)
    k.advance('10s')
    expect(output(k, 'kubectl get pods -o name')).toBe('pod/db-0')
  })

  test('the node of the oldest Pod gets a contested volume', () => {
    const k = start()
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
    k.apply(pod('old', { nodeName: 'node-1', volumes }))
    k.advance('2s')
    k.apply(pod('new', { nodeName: 'node-2', volumes }))
    const csi = { driver: 'disk.example.com', volumeHandle: 'a' }
    const spec = { accessModes: CLAIM.accessModes, capacity: { storage: '1Gi' }, csi }
    k.apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' }, spec })
    k.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: CLAIM })
    k.advance('20s')
    expect(output(k, "kubectl get volumeattachments -o jsonpath='{.items[*].spec.nodeName}'")).toBe(
      isEarlier ? 'node-2' : 'node-1',
    )
  })

  test('after a legacy impersonation, a node needs its group', () => {
    const k = start()
    const get = 'kubectl get node node-1 --as system:node:node-1'
    output(k, get)
    output(k, `${get} --as-group system:nodes`)
    expect(k.run(get).err.includes('Forbidden')).toBe(!isEarlier)
  })

  test('a node gets no token that is not bound to a Pod', () => {
    const k = start()
    k.apply(pod('web', { nodeName: 'node-1' }))
    const { err } = k.run('kubectl create token default --as system:node:node-1')
    expect(err.includes('not bound to a pod')).toBe(!isEarlier)
  })

  test('a Service can request any address of 10.96.0.0/12', () => {
    const { run } = start()
    const create = (name: string, ip: string) =>
      run(`kubectl create service clusterip ${name} --tcp=80 --clusterip=${ip}`)
    expect(create('inside', '10.111.255.254').code).toBe(isEarlier ? 1 : 0)
    expect(create('outside', '10.112.0.1').err).toContain('does not match the current range')
  })

  test('a new CoreDNS Pod is not ready until its role lets it list EndpointSlices', () => {
    const k = start()
    const readiness = "kubectl get pods -n kube-system -o jsonpath='{.items[*].status.containerStatuses[0].ready}'"
    const allow = (resource: string) => {
      const patch = [{ op: 'replace', path: '/rules/1/resources', value: [resource] }]
      output(k, `kubectl patch clusterrole system:coredns --type json -p '${JSON.stringify(patch)}'`)
    }
    allow('other')
    output(k, 'kubectl delete pods -n kube-system -l k8s-app=kube-dns')
    k.advance('1m')
    expect(output(k, readiness)).toBe(isEarlier ? 'true true' : 'false false')
    const log = output(k, 'kubectl logs -n kube-system deployment/coredns')
    expect(log.includes('cannot list resource "endpointslices"')).toBe(!isEarlier)
    allow('endpointslices')
    k.advance('1m')
    expect(output(k, readiness)).toBe('true true')
  })

  test('a ServiceAccount that enforces its Secrets also restricts the environment', () => {
    const k = start()
    output(k, 'kubectl annotate serviceaccount default kubernetes.io/enforce-mountable-secrets=true')
    const error = createError(k, pod('web', { container: { envFrom: [{ secretRef: { name: 'other' } }] } }))
    expect(error.includes('does not reference that secret')).toBe(!isEarlier)
  })

  test('a claim is charged to the class in its annotation', () => {
    const k = start()
    output(k, 'kubectl create quota gold --hard gold.storageclass.storage.k8s.io/persistentvolumeclaims=0')
    k.advance('5s')
    const metadata = { name: 'data', annotations: { 'volume.beta.kubernetes.io/storage-class': 'gold' } }
    const error = createError(k, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: CLAIM })
    expect(error.includes('exceeded quota')).toBe(!isEarlier)
  })

  test('the Pod of a Deployment is invalid if its default limit is below its request', () => {
    const k = start()
    k.apply(
      object('v1', 'LimitRange', 'small', { spec: { limits: [{ type: 'Container', default: { cpu: '100m' } }] } }),
    )
    output(k, 'kubectl create deployment web --image nginx')
    output(k, 'kubectl set resources deployment web --requests cpu=200m')
    k.advance('5s')
    expect(output(k, 'kubectl events').includes('must be less than or equal to cpu limit')).toBe(!isEarlier)
  })

  test('a hostPath volume has no mount options', () => {
    const metadata = { name: 'disk', annotations: { 'volume.beta.kubernetes.io/mount-options': 'ro' } }
    const spec = { accessModes: CLAIM.accessModes, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } }
    const error = createError(start(), { apiVersion: 'v1', kind: 'PersistentVolume', metadata, spec })
    expect(error.includes('may not specify mount options')).toBe(!isEarlier)
  })

  test('a claim binds to a volume of the class in its annotation, which is immutable', () => {
    const k = start()
    const annotation = 'volume.beta.kubernetes.io/storage-class'
    const volume = { accessModes: CLAIM.accessModes, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } }
    for (const storageClassName of ['', 'gold'])
      k.apply({
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: storageClassName || 'plain' },
        spec: { ...volume, storageClassName },
      })
    const metadata = { name: 'data', annotations: { [annotation]: 'gold' } }
    k.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: CLAIM })
    k.advance('20s')
    expect(output(k, "kubectl get pvc data -o jsonpath='{.spec.volumeName}'")).toBe(isEarlier ? 'plain' : 'gold')
    expect(output(k, 'kubectl describe pvc data')).toMatch(/^StorageClass: +gold$/m)
    expect(k.run(`kubectl annotate pvc data ${annotation}-`).err.includes('field is immutable')).toBe(!isEarlier)
  })

  test('applying the Scale of a custom resource needs a manager of its replicas', () => {
    const k = start()
    const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' }
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const versions = [{ name: 'v1', served: true, storage: true, schema, subresources: { scale } }]
    const spec = { group: 'example.com', scope: 'Namespaced', names: { plural: 'pools', kind: 'Pool' }, versions }
    k.apply(object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'pools.example.com', { spec }))
    k.advance('5s')
    const applyScale = (name: string, poolSpec: object): number => {
      k.apply(object('example.com/v1', 'Pool', name, { spec: poolSpec }))
      const path = `/apis/example.com/v1/namespaces/default/pools/${name}/scale?fieldManager=m&force=true`
      const body = JSON.stringify(object('autoscaling/v1', 'Scale', name, { spec: { replicas: 2 } }))
      const request = { method: 'PATCH', path, headers: { 'content-type': 'application/apply-patch+yaml' }, body }
      const user = { name: 'admin', groups: ['system:masters'] }
      return answerHttp(k.world(), { type: 'http/arrived', request, user })[1].code
    }
    expect(applyScale('managed', { size: 1 })).toBe(200)
    expect(applyScale('unmanaged', {})).toBe(isEarlier ? 200 : 500)
  })

  test.each([
    [{}, 'name in URL does not match'],
    [{ name: 'web', resourceVersion: '1' }, 'ResourceVersion in precondition: 1'],
  ])('a Binding with the metadata %j is rejected', (metadata, error) => {
    const k = start()
    k.apply(pod('web', { schedulerName: 'manual' }))
    const body = JSON.stringify({ metadata, target: { name: 'node-1' } })
    const { err } = k.run(`echo '${body}' | kubectl create --raw /api/v1/namespaces/default/pods/web/binding -f -`)
    expect(err).toEqual(isEarlier ? '' : expect.stringContaining(error))
  })
})
