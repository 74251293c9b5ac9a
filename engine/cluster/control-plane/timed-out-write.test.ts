import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'
import { sortedValues } from '../../std/sorted.ts'

test('a write that times out keeps the identity of its sender', () => {
  const { run, world } = cluster({ nodes: 0, controlPlanes: 3 })
  run('kubectl config set-credentials guest --token=$(kubectl create token default)')
  const members = () => sortedValues(world().controlPlane!.etcd)
  const followers = members().filter(({ role }) => role !== 'leader')
  run(`${followers.map(({ name }) => `poweroff ${name}`).join('; ')}; kubectl --user=guest create configmap late`)
  const log = JSON.stringify(members().find(({ name }) => !followers.some((follower) => follower.name === name))!.log)
  expect(log).toContain('"name":"system:serviceaccount:default:default"')
})

test('without etcd, a read or a write ends at its --request-timeout', () => {
  const { run, world } = cluster({ nodes: 0, controlPlanes: 1 })
  run('ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 10')
  for (const command of ['get pods', 'create configmap late']) {
    const start = world().now
    expect(run(`kubectl ${command} --request-timeout=2s`).err).toContain('Client.Timeout exceeded')
    expect(world().now - start).toBeGreaterThanOrEqual(2000)
    expect(world().now - start).toBeLessThan(4000)
  }
  expect(run('why').out).toContain('etcd')
})
