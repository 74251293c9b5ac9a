import { expect, test } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { clusterFrom } from '../../engine/index.ts'
import { sortedValues } from '../../engine/std/sorted.ts'

const CLOUD = presetWorld('cloud', 1)!
const LOSS = { type: 'requests/lost', client: 'cloud-controller-manager', count: 1 } as const

test('a LoadBalancer gets its address although the status update is lost', () => {
  const { run, advance, act, get } = clusterFrom(CLOUD)
  run('kubectl create service loadbalancer web --tcp=80')
  advance('4s')
  act(LOSS)
  advance('1m')
  expect(get('services', 'default/web')!.status.loadBalancer!.ingress).toHaveLength(1)
})

test('a load balancer gets a new port although the request to the cloud provider is lost', () => {
  const { run, advance, act, world } = clusterFrom(CLOUD)
  run('kubectl create service loadbalancer web --tcp=80')
  advance('1m')
  act(LOSS)
  run(`kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":81}]'`)
  advance('1m')
  expect(sortedValues(world().cloud!.balancers)[0]!.ports).toEqual([{ protocol: 'TCP', port: 81 }])
})
