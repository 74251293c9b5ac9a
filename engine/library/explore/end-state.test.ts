import { expect, test } from 'vitest'
import { storeOf } from '../../cluster/world.ts'
import { cluster } from '../../index.ts'
import { comparisonFor, learnMasks, stateDifferences } from './end-state.ts'

const base = cluster({ nodes: 2 })
const comparison = comparisonFor([])

function storeWith(...objects) {
  const fork = base.fork()
  fork.apply(objects)
  return storeOf(fork.world())
}

const configMap = (name, data = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })

test('learns the fields and the random names that differ between fault-free runs, and nothing else', () => {
  const run = (random, size = '1') => storeWith(configMap('a', { random, size }), configMap(`lock-${random}`))
  const learned = learnMasks([run('x'), run('y'), run('z')], comparison)
  expect(learned).toEqual([
    { object: 'ConfigMap default/a', path: 'data.random' },
    { object: 'ConfigMap default/lock-*', path: '' },
  ])
  expect(stateDifferences(run('w', '2'), run('x'), { ...comparison, learned }).map(({ text }) => text)).toEqual([
    'ConfigMap default/a: data.size is "2", but "1" in the fault-free run',
  ])
})

test('ignores node names, times in any zone, the order of addresses, and Leases', () => {
  const run = (node, at, ips) =>
    storeWith(
      configMap('a', { node, at }),
      {
        apiVersion: 'v1',
        kind: 'Endpoints',
        metadata: { name: 'a' },
        subsets: [{ addresses: ips.map((ip) => ({ ip })) }],
      },
      { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'a' }, spec: { holderIdentity: at } },
    )
  const written = new Set(['endpoints', 'leases.coordination.k8s.io'])
  const one = run('node-1', '2026-01-01T00:00:00Z', ['192.0.2.1', '192.0.2.2'])
  const other = run('node-2', '2026-01-01T09:00:05+09:00', ['192.0.2.2', '192.0.2.1'])
  expect(stateDifferences(one, other, { ...comparison, written })).toEqual([])
})

test('a run that leaves an extra object does not end like the fault-free run', () => {
  const found = stateDifferences(storeWith(configMap('a'), configMap('b')), storeWith(configMap('a')), comparison)
  expect(found).toEqual([
    { text: 'ConfigMap default/b exists, but not in the fault-free run', symptom: 'ConfigMap extra' },
  ])
})

test('a second copy of an object with a generated name is an extra object', () => {
  const copy = (suffix) => ({ ...configMap(''), metadata: { name: `copy-${suffix}`, generateName: 'copy-' } })
  const one = storeWith(copy('bcdfg'))
  expect(stateDifferences(storeWith(copy('hjklm')), one, comparison)).toEqual([])
  expect(stateDifferences(storeWith(copy('hjklm'), copy('npqrs')), one, comparison)).toEqual([
    { text: expect.stringContaining('has 2 objects, but 1'), symptom: 'ConfigMap extra' },
  ])
})
