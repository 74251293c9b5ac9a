/** The errors and the timing of BusyBox's wget. */
import { expect, test } from 'vitest'
import { type Cluster, seconds } from '../../engine/index.ts'
import { sessionCluster } from './session-cluster.ts'

function withClient(isEarlier = false): Cluster {
  const cluster = sessionCluster(isEarlier)
  cluster.run('kubectl run client --image=busybox -- sleep 1d')
  cluster.advance(seconds(30))
  return cluster
}

test.each([
  ["wget: bad address 'web:80'", false],
  ['wget: download timed out', true],
])('blocked DNS gives "%s" (earlier session: %s)', (error, isEarlier) => {
  const cluster = withClient(isEarlier)
  const spec = { podSelector: {}, policyTypes: ['Egress'] }
  cluster.run('kubectl apply -f add-ons/kube-network-policies.yaml')
  cluster.apply([{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec }])
  cluster.advance(seconds(40))
  expect(cluster.run('kubectl exec client -- wget -qO- --timeout 1 http://web:80/').err).toContain(error)
})

test('a refused connection follows the line that names the address', () => {
  expect(withClient().run('kubectl exec client -- wget -O- localhost:3000').err).toContain(
    "Connecting to localhost:3000 (127.0.0.1:3000)\nwget: can't connect to remote host (127.0.0.1): Connection refused\n",
  )
})

const requests = (count: number): string => `for i in $(seq ${count}); do wget -qO- localhost; done`

test.each([
  ['a short loop', 0, requests(300), false],
  ['a long loop', 3, requests(600), false],
  ['two short loops with a pause', 1, `${requests(300)}; sleep 1; ${requests(300)}`, false],
  ['a long loop of an earlier session', 0, requests(600), true],
])('%s: %d simulated seconds', (_title, duration, script, isEarlier) => {
  const cluster = withClient(isEarlier)
  const start = cluster.world().now
  cluster.run(`kubectl exec client -- sh -c '${script}'`)
  expect(Math.floor((cluster.world().now - start) / seconds(1))).toBe(duration)
})
