import { expect, test } from 'vitest'
import { validate } from '../schema/problems.ts'
import { nodePools } from './nodes-schema.ts'

const effect = 'NoSchedule'

test.each([
  ['gpu:NoSchedule', {}],
  ['gpu=a:NoSchedule', { value: 'a' }],
  [{ key: 'gpu', effect }, {}],
  [{ key: 'gpu', value: 1, effect }, { value: '1' }],
])('%j is a taint', (taint, value) => {
  expect(nodePools.parse([{ taints: [taint] }])[0].taints).toStrictEqual([{ key: 'gpu', effect, ...value }])
})

test.each([
  [{ taints: ['-a=-b:NoSchedule'] }, '[0].taints[0]: "-a=-b:NoSchedule" is not a taint'],
  [{ taints: ['a:Never'] }, '[0].taints[0]: "Never" is not a taint effect'],
  [{ cpu: 0 }, '[0].cpu: must be more than 0'],
  [{ resources: { pods: 1 } }, '[0].resources.pods: is not an extended resource'],
  [{ autoscale: { min: 3, max: 2 } }, '[0].autoscale.min: 3 is more than max, which is 2'],
  [{ count: 1, autoscale: { min: 2, max: 3 } }, '[0].count: 1 is outside the range of autoscale'],
  [{ autoscale: { min: 1, max: 2, startup: 90 } }, '[0].autoscale.startup: 90 has no unit'],
  [{ autoscale: { min: 1, max: 2, unneededTime: '25h' } }, '[0].autoscale.unneededTime: is longer than a day'],
  [{ autoscale: { min: 1, max: 5000 } }, 'has 5001 nodes in all'],
  [{ count: 5000 }, 'has 5001 nodes in all'],
])('the first of two node pools cannot be %j', (pool, message) => {
  expect(validate(nodePools, [pool, {}]).problems).toMatchObject([{ message }])
})

test('a cluster may have 5000 nodes, with limits for Pods and storage', () => {
  const [limited, plain] = nodePools.parse([{ count: 4999, pods: 10, ephemeralStorage: '1Mi' }, {}])
  expect(limited).toMatchObject({ pods: 10, ephemeralBytes: 1_048_576 })
  expect(plain).not.toHaveProperty('pods')
  expect(plain).not.toHaveProperty('ephemeralBytes')
})

test.each([
  [{}, 1],
  [{ autoscale: { min: 0, max: 2 } }, 1],
  [{ autoscale: { min: 2, max: 2, startup: '24h' } }, 2],
  [{ count: 0, autoscale: { min: 0, max: 2 } }, 0],
  [{ count: 2, autoscale: { min: 0, max: 2 } }, 2],
])('the node pool %j starts with %d nodes', (pool, count) => {
  const [first] = nodePools.parse([pool, {}])
  expect(first.count).toBe(count)
  expect(first.autoscale?.max).toBe(pool.autoscale?.max)
})

test.each([
  [{ count: 3, autoscale: { min: 0, max: 2 } }, '[0].count: 3 is outside the range of autoscale'],
  [{ count: 0 }, '[0].count: must be at least 1, but is 0'],
  [{ count: 0, autoscale: { min: 0, max: 2 } }, 'has no node to start with'],
])('the only node pool cannot be %j', (pool, message) => {
  expect(validate(nodePools, [pool]).problems).toMatchObject([{ message }])
})
