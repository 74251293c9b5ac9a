/**
 * The Events of the cloud-controller-manager while its provider fails. They match a recording against a real v1.36.3
 * API server.
 */
import { beforeEach, expect, test } from 'vitest'
import { ADD_ONS } from '../../cluster/presets/add-ons.ts'
import { type Cluster, cluster, seconds } from '../../index.ts'
import { sortedValues } from '../../std/sorted.ts'
import { writeCloud } from './provider.ts'

const PROVIDER_ERROR = 'the quota of balancers is exhausted'

let it: Cluster

beforeEach(() => {
  it = cluster({ nodes: 2, cloud: true, files: ADD_ONS })
  it.run('kubectl apply -f add-ons/cloud-controller-manager.yaml')
  it.settle()
})

const eventsOf = (service: string): readonly string[] =>
  it
    .run(
      `kubectl get events --field-selector involvedObject.name=${service} -o custom-columns=R:.reason,C:.count,M:.message --no-headers`,
    )
    .out.trim()
    .split('\n')
    .map((line) => line.replace(/ +/g, ' '))
    .sort()

const UPDATE_FAILED = `Error updating load balancer with new hosts [node-1] [node names limited, total number of nodes: 1], error: ${PROVIDER_ERROR}`

test('a failed load balancer creation is retried with backoff', () => {
  it.act({ type: 'cloud/changed', operation: { do: 'fail', message: PROVIDER_ERROR } })
  it.run('kubectl create service loadbalancer two --tcp=80')
  it.advance(seconds(18))
  const failed = `Error syncing load balancer: failed to ensure load balancer: ${PROVIDER_ERROR}`
  expect(eventsOf('two')).toEqual([
    'EnsuringLoadBalancer 3 Ensuring load balancer',
    `SyncLoadBalancerFailed 3 ${failed}`,
  ])
  it.act({ type: 'cloud/changed', operation: { do: 'recover' } })
  it.advance(seconds(40))
  expect(eventsOf('two')).toContain('EnsuredLoadBalancer 1 Ensured load balancer')
})

test('the operation names of earlier releases still work', () => {
  it.act({ type: 'cloud/touched', deed: { do: 'fail', saying: PROVIDER_ERROR } })
  expect(it.run('cloud create').err).toBe(`cloud: ${PROVIDER_ERROR}\n`)
  it.act({ type: 'cloud/touched', deed: { do: 'mend' } })
  it.act({ type: 'cloud/touched', deed: { do: 'rent' } })
  it.run('cloud rent')
  it.act({ type: 'cloud/touched', deed: { do: 'giveBack', machine: 'node-1' } })
  expect(it.run('cloud').out.match(/^node-\d/gm)).toEqual(['node-2', 'node-3', 'node-4'])
})

test('a failed host update is followed by a full ensure of the load balancer', () => {
  it.run('kubectl create service loadbalancer web --tcp=80')
  it.settle()
  it.act({ type: 'cloud/changed', operation: { do: 'fail', message: PROVIDER_ERROR } })
  it.run('kubectl label node node-2 node.kubernetes.io/exclude-from-external-load-balancers=true')
  it.advance(seconds(3))
  expect(eventsOf('web')).toEqual([
    'EnsuredLoadBalancer 1 Ensured load balancer',
    'EnsuringLoadBalancer 2 Ensuring load balancer',
    `SyncLoadBalancerFailed 1 Error syncing load balancer: failed to ensure load balancer: ${PROVIDER_ERROR}`,
    `UpdateLoadBalancerFailed 1 ${UPDATE_FAILED}`,
  ])
})

test('a missing RBAC permission is reported in the Events of the Service', () => {
  it.run(
    'kubectl patch clusterrole system:cloud-controller-manager --type=json -p \'[{"op":"remove","path":"/rules/4"}]\'',
  )
  it.run('kubectl create service loadbalancer four --tcp=80')
  it.advance(seconds(8))
  const who = 'User "system:serviceaccount:kube-system:cloud-controller-manager"'
  const what = `cannot patch resource "services/status" in API group "" in the namespace "default"`
  expect(eventsOf('four')).toEqual([
    'EnsuringLoadBalancer 2 Ensuring load balancer',
    `SyncLoadBalancerFailed 2 Error syncing load balancer: failed to add load balancer cleanup finalizer: services "four" is forbidden: ${who} ${what}`,
  ])
})

test('the cloud-controller-manager works whatever its labels are', () => {
  const other = cluster({ nodes: 1, cloud: true, files: ADD_ONS })
  const taints = () => other.run('kubectl get node node-1 -o jsonpath={.spec.taints}').out
  expect(taints()).toContain('uninitialized')
  other.run(
    "sed 's/app: cloud-controller-manager/k8s-app: ccm/' add-ons/cloud-controller-manager.yaml | kubectl apply -f -",
  )
  other.advance(seconds(30))
  expect(taints()).not.toContain('uninitialized')
})

test('the search for a free address wraps around at the end of the range', () => {
  const round = 13
  let cloud = it.world().cloud!
  for (const name of 'abcdefg')
    cloud = writeCloud(cloud, { verb: 'update', resource: 'balancers', name, body: { ports: [] } }, 0, round)
  const lastOctets = sortedValues(cloud.balancers).map(({ address }) => Number(address.split('.')[3]))
  expect(lastOctets).toEqual([250, 251, 252, 253, 254, 10, 11])
})
