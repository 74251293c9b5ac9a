import { expect, test } from 'vitest'
import { draw } from '#engine/std/draw.ts'
import { layoutOf } from '../../../../shared/drawing/layout.ts'
import { arrangedRows } from './rows.ts'

const item = (kind, name) => ({ kind, name, id: `${kind} ${name}`, ...(kind === 'Deployment' && { boxes: [] }) })
const wire = (type, from, to) => ({ type, from: from.id, to: to.id })

/** Up to nine applications with routes, and with calls and references that may form cycles. */
function generated(seed) {
  const below = (count, ...purpose) => Math.floor(count * draw(seed, ...purpose))
  const applications = Array.from({ length: 1 + below(9, 'size') }, (_, at) => {
    const some = (kind, counts) =>
      Array.from({ length: counts[below(counts.length, kind, at)] }, (_, index) => item(kind, `${at}.${index}`))
    return {
      routes: some('Ingress', [0, 0, 0, 1]),
      services: some('Service', [0, 1, 1, 1, 2]),
      workloads: some('Deployment', [1, 1, 1, 3]),
    }
  })
  const wires = applications.flatMap(({ routes, services, workloads }, at) => [
    ...services.flatMap((service) => routes.map((route) => wire('backend', route, service))),
    ...services.flatMap((service) => workloads.map((workload) => wire('endpoints', service, workload))),
    ...applications.flatMap(({ services: [called] }, other) =>
      called && below(7, 'call', at, other) === 0 ? wire(seed % 3 ? 'call' : 'reference', workloads[0], called) : [],
    ),
  ])
  return { items: applications.flatMap((application) => Object.values(application).flat()), wires }
}

const overlap = (a, b) =>
  a.x + 0.1 < b.x + b.width && b.x + 0.1 < a.x + a.width && a.y + 0.1 < b.y + b.height && b.y + 0.1 < a.y + a.height

test.each([370, 670, 1260])('at %i pixels, every item is drawn once, inside the pane and over no other', (width) => {
  for (let seed = 0; seed < 60; seed++) {
    const { items, wires } = generated(seed)
    const rows = arrangedRows(items, wires, { width, columns: Math.floor(width / 150), isFlat: seed % 2 === 0 })
    const { bands, routes } = layoutOf({ rows, links: wires }, width)
    const places = bands.flatMap((band) => band.places)
    const name = `seed ${seed}`
    expect(places.map((place) => place.item.id).sort(), name).toEqual(items.map(({ id }) => id).sort())
    expect(
      places.every((place) => place.x > -0.1 && place.x + place.width < width + 0.1),
      name,
    ).toBe(true)
    expect(
      places.flatMap((a, at) => places.slice(0, at).filter((b) => overlap(a, b))),
      name,
    ).toEqual([])
    expect(routes, name).toHaveLength(wires.length)
  }
})

const CHAIN = [
  item('Ingress', 'shop'),
  ...['web', 'catalog', 'db'].flatMap((name) => [item('Service', name), item('Deployment', name)]),
]
const TYPES = ['backend', 'endpoints', 'call', 'endpoints', 'call', 'endpoints']

test.each([
  [4, false, ['shop', 'web catalog db', 'web catalog db']],
  [4, true, ['shop web catalog db', 'web catalog db']],
  [2, false, ['shop', 'web catalog', 'web catalog', 'db', 'db']],
])('callers come first in %i columns (flat: %s)', (columns, isFlat, expected) => {
  const wires = TYPES.map((type, at) => wire(type, CHAIN[at], CHAIN[at + 1]))
  const rows = arrangedRows(CHAIN.toReversed(), wires, { width: 160 * columns, columns, isFlat })
  expect(rows.map((row) => row.map(({ name }) => name).join(' '))).toEqual(expected)
})
