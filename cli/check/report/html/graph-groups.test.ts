import { expect, test } from 'vitest'
import { layoutOf } from './graph-layout.ts'

const node = (object, more = {}) => ({ object, kind: object.split(' ')[0], presence: 'declared', ...more })

/** One Ingress and one ConfigMap for all workloads. The last workload has an error. */
function shop(count) {
  const names = Array.from({ length: count }, (_, index) => `shop/${'long-'.repeat(index % 15)}${index}`)
  return {
    nodes: [
      ...['Ingress shop/all', 'ConfigMap shop/all', 'Role shop/reader'].map((object) => node(object)),
      ...names.flatMap((name, index) => [
        node(`Service ${name}`),
        node(`Deployment ${name}`, { isWorkload: true, ...(index === count - 1 && { level: 'error' }) }),
      ]),
    ],
    edges: names.flatMap((name) => [
      { from: 'Ingress shop/all', relation: 'routes to', to: `Service ${name}` },
      { from: `Service ${name}`, relation: 'selects', to: `Deployment ${name}` },
      { from: `Deployment ${name}`, relation: 'uses', to: 'ConfigMap shop/all' },
    ]),
  }
}

test('requests go from left to right, a Service is beside its workload, and no cards overlap', () => {
  const { cards, wires, width, height, unconnected } = layoutOf(shop(20))
  const cardOf = (object) => cards.find((card) => card.node.object === object)
  const middle = (object) => cardOf(object).y + cardOf(object).height / 2
  const overlap = (a, b) => a !== b && a.x === b.x && a.y < b.y + b.height && b.y < a.y + a.height
  expect([cards.length, wires.length, unconnected]).toEqual([42, 60, [node('Role shop/reader')]])
  expect(wires.filter(({ from, to }) => cardOf(from).x >= cardOf(to).x)).toEqual([])
  expect(wires.filter(({ from, to, relation }) => relation === 'selects' && middle(from) !== middle(to))).toEqual([])
  expect(cards.filter((one) => cards.some((other) => overlap(one, other)))).toEqual([])
  expect(cards.filter((card) => card.x + card.width > width || card.y + card.height > height)).toEqual([])
})

test('a large graph keeps the workload with an error, and counts what it leaves out', () => {
  const { cards, omitted } = layoutOf(shop(1000))
  expect([cards.length, omitted]).toEqual([200, 1802])
  expect(cards.filter((card) => card.node.level === 'error')).toHaveLength(1)
})

test('the many ConfigMaps of one workload share a card, except one that changes', () => {
  const maps = [0, 1, 2, 3, 4, 5].map((index) => node(`ConfigMap shop/c${index}`, index === 3 && { action: 'update' }))
  const edges = maps.map(({ object }) => ({ from: 'Pod shop/web', relation: 'uses', to: object }))
  const { cards, wires } = layoutOf({ nodes: [node('Pod shop/web', { isWorkload: true }), ...maps], edges })
  expect([cards.map(({ label }) => label), wires.length]).toEqual([['web', 'c0 and 4 more', 'c3'], 2])
})
