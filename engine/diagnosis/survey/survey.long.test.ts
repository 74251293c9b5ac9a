import { expect, test } from 'vitest'
import { expectEvidenceToShow } from '../../../tests/diagnosis/evidence.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { rootOf } from '../model/chain.ts'

function after(...lines) {
  const k = cluster()
  for (const line of lines) expect(k.run(line).code, line).toBe(0)
  k.advance('90s')
  return k
}

function rootsIn(k, namespace = undefined) {
  const chains = diagnose(k.world(), { type: 'cluster', namespace })
  for (const chain of chains) expectEvidenceToShow(k.world(), chain)
  return chains.map(rootOf).map(({ cause, object }) => `${object?.name}: ${cause.type}`)
}

const served = (name, flags) =>
  `kubectl create deployment ${name} ${flags} && kubectl expose deployment ${name} --port 80`
const CRASHES = '--image busybox -- false'

test('a healthy cluster has no chain', () => expect(rootsIn(after(served('web', '--image nginx')))).toEqual([]))

test('a root cause comes once, with its longest chain', () => {
  const k = after(
    served('web', '--image ngnix --replicas 3'),
    `kubectl run client --image busybox -- sh -c 'while true; do wget -T 2 http://web; sleep 10; done'`,
  )
  const chains = diagnose(k.world(), { type: 'cluster' })
  expect(chains.map((chain) => [chain[0].object.name, rootOf(chain).cause.type])).toEqual([
    ['client', 'image-not-found'],
  ])
})

test('problems come in the order of the life of a Pod, and those that affect nothing else come last', () => {
  const k = after(
    'kubectl create deployment alone --image ngnix',
    served('api', CRASHES),
    served('web', '--image ngnix'),
  )
  expect(rootsIn(k)).toEqual(['web: image-not-found', 'api: container-crashes', 'alone: image-not-found'])
})

test('a namespace has its own problems, after those of the nodes', () => {
  const k = after(
    'kubectl create namespace shop',
    'kubectl -n shop create deployment web --image ngnix',
    `kubectl create deployment other ${CRASHES}`,
    'ssh node-2 sysctl -w net.ipv4.ip_forward=0',
  )
  expect(rootsIn(k, 'shop')).toEqual(['node-2: ip-forwarding-off', 'web: image-not-found'])
})

test('the log of a container is no evidence while its node does not answer', () => {
  const k = after("kubectl create job import --image busybox -- sh -c 'echo no input; exit 1'")
  k.advance('15m')
  const commands = () =>
    diagnose(k.world(), { type: 'cluster' }).flatMap((chain) => rootOf(chain).evidence.map(({ command }) => command[1]))
  expect(commands()).toContain('logs')
  for (const { spec } of k.list('pods', { namespace: 'default' })) k.run(`poweroff ${spec.nodeName}`)
  expect(rootsIn(k)).not.toEqual([])
  expect(commands()).not.toContain('logs')
})
