/** The layout of drawings: nothing overlaps, links pass beside boxes, and things keep their places. */
import { describe, expect, test } from 'vitest'
import { layoutOf } from './layout.ts'
import { type Area, type Box, type Drawing, isArea, itemsOf, type Link } from './model.ts'
import { middleOf, type Point, type Rectangle } from './routes.ts'

const box = (id: string, more: Partial<Box> = {}): Box => ({ id, kind: 'Pod', name: id, status: 'ready', ...more })
const boxes = (prefix: string, length: number): Box[] => Array.from({ length }, (_, index) => box(`${prefix}-${index}`))
const area = (id: string, held: Area['boxes'], more: Partial<Area> = {}): Area => ({
  id,
  kind: 'Node',
  name: id,
  boxes: held,
  ...more,
})
const link = (from: string, to: string | undefined): Link => ({ id: `${from} ${to}`, from, to, type: 'open' })

const ROWS: Readonly<Record<string, Drawing['rows']>> = {
  nodes: [
    [box('customer', { kind: 'Client' })],
    [box('web', { kind: 'Service' })],
    [area('a', boxes('a', 5)), area('b', [undefined, box('b-1')]), area('c', [])],
    [box('disk', { kind: 'Volume', under: ['a-0'] }), box('copy', { kind: 'Volume', under: ['a-0'] })],
  ],
  workloads: [
    boxes('service', 7),
    [
      area('a', boxes('a', 14), { kind: 'Deployment', isDense: true, under: ['service-6'] }),
      area('b', boxes('b', 3), { kind: 'Job', lines: [{ text: '就绪探针失败'.repeat(9), wraps: true }] }),
    ],
    [box('x'.repeat(253))],
  ],
  grids: [
    [box('client')],
    [],
    [0, 3, 9].map((count) => area(`n${count}`, boxes(`n${count}`, count), { grid: { rows: 2, columns: 1, lines: 2 } })),
  ],
}

/** A negative margin counts only what is clearly inside. */
const contains = ({ x, y, width, height }: Rectangle, point: Point, margin: number): boolean =>
  point.x > x - margin && point.x < x + width + margin && point.y > y - margin && point.y < y + height + margin

const encloses = (outer: Rectangle, inner: Rectangle): boolean =>
  [inner, { x: inner.x + inner.width, y: inner.y + inner.height }].every((corner) => contains(outer, corner, 0.01))

const overlap = (a: Rectangle, b: Rectangle): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

const samplesOf = (points: readonly Point[]): readonly Point[] =>
  points.slice(1).flatMap((to, index) => {
    const from = points[index]!
    return [0.25, 0.5, 0.75, 1].map((t) => ({ x: from.x + t * (to.x - from.x), y: from.y + t * (to.y - from.y) }))
  })

describe.each(Object.keys(ROWS).flatMap((name) => [300, 340, 515, 640, 900].map((width) => ({ name, width }))))(
  '$name at $width pixels',
  ({ name, width }) => {
    const rows = ROWS[name]!
    const ids = itemsOf({ rows, links: [] }).map(({ id }) => id)
    const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => link(from, to)))
    const layout = layoutOf({ rows, links }, width)
    const places = [...layout.places.values()]

    test('everything is inside the drawing, and overlaps only the area that holds it', () => {
      expect([...layout.places.keys()]).toEqual(ids)
      for (const [index, place] of places.entries()) {
        expect(encloses({ x: 0, y: 0, width, height: layout.height }, place)).toBe(true)
        const touched = places.slice(index + 1).filter((other) => overlap(place, other))
        expect(touched.map(({ item }) => item)).toEqual(isArea(place.item) ? place.item.boxes.filter(Boolean) : [])
        expect(touched.filter((other) => !encloses(place, other))).toEqual([])
      }
    })

    test('a link between any two things touches both, and crosses no box', () => {
      expect(layout.routes).toHaveLength(links.length)
      const solid = places.filter(({ item }) => !isArea(item))
      const wrong = layout.routes.filter(
        ({ link: { from, to }, points }) =>
          !contains(layout.places.get(from)!, points[0]!, 0.01) ||
          !contains(layout.places.get(to!)!, points.at(-1)!, 0.01) ||
          samplesOf(points).some((point) => solid.some((place) => contains(place, point, -0.5))),
      )
      expect(wrong.map((route) => route.link.id)).toEqual([])
    })
  },
)

test.each([340, 640])('at %i pixels, a Pod stays where it is while its neighbours and links change', (width) => {
  const neighbours = [
    box('old'),
    undefined,
    box('old', { status: 'starting, 12 s left' }),
    box('old', { emphasis: 'hidden' }),
  ]
  const seen = neighbours.map((other) => {
    const rows = [[box('web')], [area('a', [other, box('new')]), area('b', [])]]
    const { places, height } = layoutOf({ rows, links: [link('web', 'old')] }, width)
    return [middleOf(places.get('new')!).toFixed(2), places.get('new')!.y, height].join()
  })
  expect(new Set(seen).size).toBe(1)
})

test('a grid has the same height at every width and with any number of boxes', () => {
  const grid = { rows: 2, columns: 2, lines: 3 }
  const heights = [0, 1, 40].flatMap((count) =>
    [300, 900].map((width) => layoutOf({ rows: [[area('a', boxes('a', count), { grid })]], links: [] }, width).height),
  )
  expect(new Set(heights).size).toBe(1)
})

test('a box stands below the one that it names', () => {
  const { places } = layoutOf({ rows: [boxes('a', 3), [box('disk', { under: ['a-2'] })]], links: [] }, 640)
  expect(middleOf(places.get('disk')!)).toBeCloseTo(middleOf(places.get('a-2')!))
})

test('a link to something that is not drawn is left out, and one without an end stays in view', () => {
  const rows = [[box('a'), box('b', { emphasis: 'hidden' })]]
  const { routes, height } = layoutOf({ rows, links: [link('a', 'b'), link('c', 'a'), link('a', undefined)] }, 640)
  expect(routes.map((route) => route.link.to)).toEqual([undefined])
  expect(routes[0]!.points.at(-1)!.y).toBeLessThan(height)
})

test('a box grows for a status that is bold or long', () => {
  const widthOf = (status, tone) =>
    layoutOf({ rows: [[{ id: 'a', kind: 'Job', name: 'a', status, tone }]], links: [] }, 800).places.get('a').width
  expect(widthOf('2 of 4 Pods updated', 'bad')).toBeGreaterThan(widthOf('2 of 4 Pods updated', 'normal') + 15)
  expect(widthOf('persistentVolumeClaimRetentionPolicy: Delete')).toBeGreaterThan(300)
})
