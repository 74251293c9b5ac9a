/** An upgrade that is disturbed leaves as many nodes as it found, and all of them in their pool. */
import { describe, expect, test } from 'vitest'
import { type Cluster, cluster } from '../../index.ts'
import { sortedKeys } from '../../std/sorted.ts'

function expectUpgraded(k8s: Cluster): void {
  k8s.advance('20m')
  const { nodeUpgrade, autoscaler } = k8s.world()
  const names = k8s.list('nodes').map(({ metadata }) => metadata.name)
  expect(nodeUpgrade).toBeUndefined()
  expect(names).toHaveLength(2)
  expect(names).not.toContain('node-1')
  expect(names).not.toContain('node-2')
  if (autoscaler) expect(sortedKeys(autoscaler.members)).toEqual(names)
}

describe.each([{ count: 2 }, { count: 2, autoscale: { min: 2, max: 2 } }])('in the pool %j', (pool) => {
  // The upgrade looks every five seconds and the autoscaler every ten, so either can notice first.
  test.each(['31s', '36s'])('a new node that is lost after %s is replaced once', (wait) => {
    const k8s = cluster({ nodes: [pool] })
    k8s.inject({ fault: 'NodeUpgrade', target: 'all' })
    k8s.advance(wait)
    k8s.act({ type: 'machine/removed', machine: 'node-3' })
    expectUpgraded(k8s)
  })

  test('a new node that is reclaimed is replaced once', () => {
    const k8s = cluster({ nodes: [pool] })
    k8s.inject({ fault: 'NodeUpgrade', target: 'all' })
    k8s.act({ type: 'machine/reclaimed', machine: 'node-3', notice: 0, replacedAfter: 90_000 })
    expectUpgraded(k8s)
  })

  test('an upgrade that a budget has stopped continues when it is requested again', () => {
    const k8s = cluster({ nodes: [pool] })
    k8s.run('kubectl create deployment web --image=nginx:1.27 --replicas=2')
    k8s.run('kubectl create pdb web --selector=app=web --max-unavailable=0')
    k8s.advance('1m')
    k8s.inject({ fault: 'NodeUpgrade', target: 'all' })
    k8s.advance('20m')
    expect(k8s.world().nodeUpgrade?.failure).toContain('disruption budget')
    k8s.delete('pdb', 'web')
    k8s.inject({ fault: 'NodeUpgrade', target: 'all' })
    expectUpgraded(k8s)
  })
})
