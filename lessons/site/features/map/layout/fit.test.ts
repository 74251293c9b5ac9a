import { expect, test } from 'vitest'
import { draw } from '#engine/std/draw.ts'
import { fitLayout } from './fit.ts'
import { sectionsOf } from './groups.ts'
import { layersOf } from './layers.ts'

const LAPTOP = { width: 670, height: 290 }
const PHONE = { width: 370, height: 540 }
const PANES = [LAPTOP, PHONE, { width: 717, height: 210 }, { width: 1260, height: 340 }]

const card = (type, name, namespace = 'default') => ({ type, id: `${type} ${name}`, key: `${namespace}/${name}` })
const wire = (type, from, to) => ({ type, from: from.id, to: to.id })

/** Up to nine applications in two namespaces, with routes, and with calls that may form cycles. */
function generated(seed) {
  const below = (count, ...purpose) => Math.floor(count * draw(seed, ...purpose))
  const applications = Array.from({ length: 1 + below(9, 'size') }, (_, at) => {
    const some = (type, counts) =>
      Array.from({ length: counts[below(counts.length, type, at)] }, (_, index) =>
        card(type, `${at}.${index}`, below(4, 'namespace', at) ? 'shop' : 'team'),
      )
    return {
      routes: some('route', [0, 0, 0, 1]),
      services: some('service', [0, 1, 1, 1, 2]),
      workloads: some('workload', [1, 1, 1, 3]),
    }
  })
  const wires = applications.flatMap(({ routes, services, workloads }, at) => [
    ...services.flatMap((service) => routes.map((route) => wire('backend', route, service))),
    ...services.flatMap((service) => workloads.map((workload) => wire('endpoints', service, workload))),
    ...applications.flatMap(({ services: [called] }, other) =>
      called && other !== at && below(7, 'call', at, other) === 0 ? wire('call', workloads[0], called) : [],
    ),
  ])
  return { cards: applications.flatMap((one) => Object.values(one).flat()), wires }
}

const measureOf =
  ({ cards }, growth = 0) =>
  (detail) => {
    const factor = { full: 1.6, short: 1.3, icon: 1 }[detail.pods]
    const sizeOf = ({ id, type }) => ({
      width: factor * (80 + 40 * draw(1, id)),
      height: factor * (type === 'workload' ? 45 + 20 * draw(2, id) + growth : 26),
    })
    return new Map([
      ...cards.map((one) => [one.id, sizeOf(one)]),
      ...['shop', 'team'].map((name) => [name, { width: 60, height: 22 }]),
    ])
  }

const overlap = (a, b) =>
  a.x + 0.1 < b.x + b.width && b.x + 0.1 < a.x + a.width && a.y + 0.1 < b.y + b.height && b.y + 0.1 < a.y + a.height
const overlapsIn = (boxes) => boxes.flatMap((a, at) => boxes.slice(0, at).filter((b) => overlap(a, b)))

function around(boxes) {
  const x = Math.min(...boxes.map((box) => box.x))
  const y = Math.min(...boxes.map((box) => box.y))
  const right = Math.max(...boxes.map((box) => box.x + (box.width ?? 0)))
  const bottom = Math.max(...boxes.map((box) => box.y + (box.height ?? 0)))
  return { x, y, width: right - x, height: bottom - y }
}

const CASES = Array.from({ length: 120 }, (_, seed) => {
  const graph = generated(seed)
  const sections = sectionsOf(graph)
  const pane = PANES[seed % PANES.length]
  const layout = fitLayout(sections, measureOf(graph), pane)
  const boxesOf = (ids) => layout.cards.filter(({ id }) => ids.includes(id))
  return { name: `seed ${seed}`, graph, pane, layout, boxesOf, groups: sections.flatMap(({ groups }) => groups) }
})

test('every card is drawn once, and no cards, groups or frames overlap', () => {
  for (const { name, graph, layout, groups, boxesOf } of CASES) {
    expect(layout.cards.map(({ id }) => id).sort(), name).toEqual(graph.cards.map(({ id }) => id).sort())
    const outlines = groups.map(({ applications }) => around(boxesOf(applications.flat())))
    expect([layout.cards, layout.frames, outlines].flatMap(overlapsIn), name).toEqual([])
  }
})

test('nothing lies outside the pane, which scrolls only at the least detail and the smallest scale', () => {
  for (const { name, pane, layout } of CASES) {
    const { x, y, width, height } = around([...layout.cards, ...layout.routes.flatMap(({ points }) => points)])
    expect(Math.min(x, y, layout.width - x - width, layout.height - y - height), name).toBeGreaterThan(-0.1)
    expect(layout.width * layout.scale, name).toBeLessThan(pane.width + 0.1)
    expect(layout.scale, name).toBeGreaterThanOrEqual(0.85)
    if (layout.height * layout.scale > pane.height)
      expect([layout.plan.detail.pods, layout.scale], name).toEqual(['icon', 0.85])
  }
})

test('no card stands between those of another application in a layer', () => {
  for (const { name, layout, groups, boxesOf } of CASES) {
    const axis = layout.plan.form.isDownward ? 'y' : 'x'
    for (const own of groups.flatMap(({ applications }) => applications.map(boxesOf))) {
      const spans = own.map((box) => around(own.filter((other) => other[axis] === box[axis])))
      expect(
        layout.cards.filter((box) => !own.includes(box) && spans.some((span) => overlap(span, box))),
        name,
      ).toEqual([])
    }
  }
})

test('every wire has a point of its own to end at, and crosses no card of another application', () => {
  for (const { name, graph, layout, groups } of CASES) {
    expect(new Set(layout.routes.map(({ from, to }) => `${from} ${to}`)).size, name).toBe(graph.wires.length)
    expect(new Set(layout.routes.map(({ points }) => JSON.stringify(points.at(-1)))).size, name).toBe(
      graph.wires.length,
    )
    for (const { from, to, points } of layout.routes) {
      const own = groups
        .flatMap(({ applications }) => applications.filter((ids) => ids.includes(from) || ids.includes(to)))
        .flat()
      const pieces = points.slice(1).map((point, at) => around([points[at], point]))
      expect(
        layout.cards.filter((box) => !own.includes(box.id) && pieces.some((piece) => overlap(piece, box))),
        name,
      ).toEqual([])
    }
  }
})

const CHAIN = [
  card('route', 'shop'),
  ...['web', 'catalog', 'db'].flatMap((name) => [card('service', name), card('workload', name)]),
]
const SHOP = {
  cards: CHAIN.toSorted((a, b) => a.id.localeCompare(b.id)),
  wires: CHAIN.slice(1).map((to, at) => wire(at % 2 ? 'endpoints' : at ? 'call' : 'backend', CHAIN[at], to)),
}

test.each([
  ['from left to right on a laptop', LAPTOP, 'x'],
  ['downwards on a phone', PHONE, 'y'],
])('a chain of calls fits, and runs %s', (_how, pane, axis) => {
  const { cards, routes, height, scale } = fitLayout(sectionsOf(SHOP), measureOf(SHOP), pane)
  expect(cards.map(({ id }) => id)).toEqual(CHAIN.map(({ id }) => id))
  expect(height * scale).toBeLessThanOrEqual(pane.height)
  for (const { points } of routes.filter(({ type }) => type !== 'endpoints'))
    expect(points.at(-1)[axis]).toBeGreaterThan(points[0][axis])
})

test('cards that grow by a row of Pods, and a passing Pod, keep the scale and the columns', () => {
  const before = fitLayout(sectionsOf(SHOP), measureOf(SHOP), LAPTOP)
  const graph = { ...SHOP, cards: [{ ...card('workload', 'a'), kind: 'Pod' }, ...SHOP.cards] }
  const later = fitLayout(sectionsOf(graph), measureOf(graph, 20), LAPTOP, before.plan)
  expect(later.scale).toBe(before.scale)
  expect(later.cards.slice(0, -1)).toMatchObject(before.cards.map(({ id, x, y }) => ({ id, x, y })))
})

test('a full layer keeps the card with the longest chain of calls, so that wrapping adds no layer', () => {
  const applications = [['gateway'], ['api'], ['pay'], ['web'], ['db']]
  const links = [...['api', 'pay', 'web'].map((to) => ({ from: 'gateway', to })), { from: 'web', to: 'db' }]
  const { layers } = layersOf({ applications, links }, true, 2, true)
  expect(layers.map((layer) => layer.flatMap(({ cards }) => cards).sort())).toEqual([
    ['gateway'],
    ['api', 'web'],
    ['db', 'pay'],
  ])
})
