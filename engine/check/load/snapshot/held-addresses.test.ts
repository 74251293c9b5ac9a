import { expect, test } from 'vitest'
import { indexManifests } from '../../model/objects/inventory.ts'
import { manifest, object, podSpec } from '../fixtures.ts'
import { snapshotWith } from './fixtures.ts'
import { heldServiceAddresses, hostPortTest, requestedAddressesOf } from './held-addresses.ts'

const NODE_PORT = 'type: NodePort, ports: [{port: 80, nodePort: 30080}]'
const CLUSTER_IP = 'clusterIP: 10.96.0.9'

test.each([
  [NODE_PORT, ['30080']],
  ['ports: [{port: 80, nodePort: 30080}]', []],
  ['type: LoadBalancer, ports: [{port: 80}], healthCheckNodePort: 30081', ['30081']],
  [`${CLUSTER_IP}, clusterIPs: [10.96.0.9, "fd00::9"]`, ['10.96.0.9', 'fd00::9']],
  ['clusterIP: None', []],
])('a Service with %s asks for %j', (spec, expected) =>
  expect(requestedAddressesOf(object('Service', `spec: {${spec}}`)).map(({ address }) => address)).toEqual(expected),
)

test.each([
  ['no manifest defines the holder', NODE_PORT, undefined, false, true],
  ['the tool deletes the holder first', NODE_PORT, undefined, true, false],
  ['its manifest asks for the same port', NODE_PORT, NODE_PORT, true, true],
  ['its manifest leaves the port open', NODE_PORT, 'type: NodePort, ports: [{port: 80}]', false, true],
  [
    'its manifest asks for another port',
    NODE_PORT,
    'type: NodePort, ports: [{port: 80, nodePort: 30081}]',
    false,
    false,
  ],
  ['its manifest replaces the port', NODE_PORT, 'type: NodePort, ports: [{port: 81}]', false, false],
  ['its manifest renames the port', NODE_PORT, 'type: NodePort, ports: [{port: 80, name: http}]', false, false],
  ['it becomes a ClusterIP Service', NODE_PORT, 'ports: [{port: 80}]', false, false],
  ['its manifest leaves the cluster IP open', CLUSTER_IP, 'ports: [{port: 80}]', false, true],
  ['it becomes an ExternalName Service', CLUSTER_IP, 'type: ExternalName', false, false],
])('whether an address stays held if %s', (_name, spec, nextOfHolder, isPruned, isHeld) => {
  const objects = [
    object('Service other/free', 'spec: {clusterIP: 10.96.0.1}'),
    object('Service other/old', `spec: {${spec}}`),
  ]
  const input = indexManifests([manifest('Service shop/web', `spec: {${spec}}`)])
  const deployed = indexManifests(nextOfHolder ? [manifest('Service other/old', `spec: {${nextOfHolder}}`)] : [])
  const held = heldServiceAddresses(snapshotWith({ objects }), input, deployed, () => isPruned)
  expect(held.map(({ holder }) => holder)).toEqual(isHeld ? ['Service other/old'] : [])
})

const HOST_PORT = podSpec('ports: [{containerPort: 8080, hostPort: 80}]')

test.each([
  ['it asks for the port', HOST_PORT, [], undefined, true],
  [
    'it uses the network of the node',
    podSpec('ports: [{containerPort: 80}]', 'hostNetwork: true'),
    [],
    undefined,
    true,
  ],
  ['it only has such a container port', podSpec('ports: [{containerPort: 80}]'), [], undefined, false],
  ['the holder is its own', HOST_PORT, ['Pod other/old'], undefined, false],
  ['another application keeps the port', HOST_PORT, [], HOST_PORT, true],
  ['another application gives the port up', HOST_PORT, [], podSpec(), false],
])('whether a host port is in the way of an application if %s', (_name, spec, ownNames, nextOfHolder, expected) => {
  const deployed = [
    manifest('Pod other/unrelated', podSpec()),
    ...(nextOfHolder ? [manifest('Pod other/old', nextOfHolder)] : []),
  ]
  const isInTheWay = hostPortTest(indexManifests([manifest('Pod', spec)]), new Set(ownNames), indexManifests(deployed))
  expect(isInTheWay({ port: 80, workload: { kind: 'Pod', namespace: 'other', name: 'old' } })).toBe(expected)
})
