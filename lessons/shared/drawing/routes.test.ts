/** The paths between boxes whose places are given. `layout.long.test.ts` has whole drawings. */
import { expect, test } from 'vitest'
import { routesOf, wayBetween } from './routes.ts'

/** A box of 100 by 40 pixels. The bands are 100 pixels apart. */
const box = (x, band, more = {}) => ({ item: {}, x, y: 100 * band, width: 100, height: 40, band, ...more })
const actor = (x, band, more) => box(x, band, { item: { actor: {} }, ...more })

function placementOf(all) {
  const bands = [0, 1, 2].map((band) => {
    const places = all.filter((place) => place.band === band).sort((one, other) => one.x - other.x)
    const bottom = Math.max(100 * band, ...places.map(({ y, height }) => y + height))
    return { top: 100 * band, bottom, places }
  })
  return { width: 600, bands, places: new Map(all.map((place, index) => [String(index), place])) }
}

const way = (from, to, ...others) => wayBetween(placementOf([from, to, ...others].filter(Boolean)), from, to)
const textOf = ({ x, y }) => `${Math.round(x)},${Math.round(y)}`
const summaryOf = ({ points, middle }) => [points[0], middle, points.at(-1)].map(textOf).join(' ')

test.each([
  ['straight down to a box that is nearly below', [box(100, 0), box(120, 1)], '150,40 150,70 150,100'],
  ['down to the near side of a distant box', [box(0, 0), box(360, 1)], '50,40 215,70 380,100'],
  ['into the open', [box(100, 0), undefined], '150,40 150,62 150,62'],
  ['across to a neighbour', [box(0, 0), box(200, 0)], '100,20 150,20 200,20'],
  ['across to a neighbour on the left', [box(200, 0), box(0, 0)], '200,20 150,20 100,20'],
  [
    'through a hidden box',
    [box(0, 0), box(300, 0), box(150, 0, { item: { emphasis: 'hidden' } })],
    '100,20 200,20 300,20',
  ],
  ['under a box of the first band', [box(0, 0), box(300, 0), box(150, 0)], '75,40 200,60 325,40'],
  ['over a box of a later band', [box(0, 1), box(300, 1), box(150, 1)], '75,100 200,81 325,100'],
  ['in an arch if the gap is too narrow', [box(0, 1), box(116, 1)], '75,100 108,81 141,100'],
  ['up to the left side of a box', [box(100, 1), box(250, 0)], '184,100 185,54 250,20'],
  ['up to the right side of a box', [box(340, 1), box(250, 0)], '398,100 397,54 350,20'],
  ['up to the bottom of a box that is straight above', [box(250, 1), box(250, 0)], '266,100 271,70 275,40'],
  ['up to the bottom if the side is taken', [box(100, 1), box(250, 0), box(120, 0)], '184,100 230,70 275,40'],
  ['up to the bottom from two bands below', [box(100, 2), box(250, 0)], '184,200 207,150 275,40'],
  ['from an actor down', [actor(0, 0), box(200, 1)], '17,34 134,70 250,100'],
  ['from an actor up to the nearest point', [actor(300, 1), box(100, 0)], '317,100 251,70 184,40'],
  ['from an actor to its left', [actor(300, 0), box(100, 0)], '300,17 250,17 200,17'],
  ['from an actor to its right, from below', [actor(0, 0), box(300, 0)], '17,34 350,40 350,40'],
  ['from a kubelet up to a Pod of its node', [actor(0, 0, { y: 62 }), box(100, 0)], '17,62 17,62 116,40'],
  ['from a kubelet to a Pod on its left', [actor(300, 0, { y: 62 }), box(100, 0)], '317,62 317,62 184,40'],
])('a link runs %s', (_title, places, summary) => {
  expect(summaryOf(way(...places))).toBe(summary)
})

test('only a straight link across has room for a label along it', () => {
  expect([way(box(20, 0), box(200, 0)).span, way(box(0, 0), box(200, 1)).span]).toEqual([80, undefined])
})

test.each([
  ['to the left of a box', [box(260, 1)], 244],
  ['to the right of a box', [box(240, 1)], 356],
  ['between close neighbours on the left', [box(260, 1), box(150, 1)], 255],
  ['between close neighbours on the right', [box(240, 1), box(350, 1)], 345],
  ['clear of a box that it would graze', [box(302, 1)], 286],
  ['clear of a box that it would graze on the right', [box(198, 1)], 314],
  ['straight past a distant box', [box(305, 1)], 300],
])('in a band between its ends, a link passes %s', (_title, obstacles, x) => {
  const { points } = way(box(250, 0), box(250, 2), ...obstacles)
  expect(points.filter(({ y }) => y >= 100 && y <= 140).map((point) => point.x)).toEqual([x, x, x])
})

test('a link leaves a box by its side if another box is below it', () => {
  const { points } = way(box(100, 0), undefined, box(100, 0, { y: 48 }))
  expect(points.map(textOf)).toEqual(['100,20', '96,28', '96,88', '96,110'])
})

test('a link reaches a box by its side if another box is above it', () => {
  const { points } = way(box(100, 0), box(100, 1, { y: 148 }), box(100, 1))
  expect(points.slice(-3).map(textOf)).toEqual(['96,100', '96,160', '100,168'])
})

test('the arrow of a kubelet passes beside a Pod of a lower row', () => {
  const { points } = way(actor(0, 0, { y: 110 }), box(100, 0), box(100, 0, { y: 48 }))
  expect(points.slice(-3).map(textOf)).toEqual(['96,96', '96,28', '100,20'])
})

test('the arch of an actor runs below the band', () => {
  const { points } = way(actor(300, 0), box(0, 0), box(150, 0))
  expect(textOf(points[9])).toBe('184,60')
})

test('a link is left out if it or one of its ends is hidden or missing', () => {
  const placement = placementOf([box(0, 0), box(0, 1), box(200, 1, { item: { emphasis: 'hidden' } })])
  const links = [{ to: '1' }, { to: '1', emphasis: 'hidden' }, { to: '2' }, { to: 'missing' }, {}]
  const routes = routesOf(
    placement,
    links.map((link, id) => ({ id, from: '0', ...link })),
  )
  expect(routes.map(({ link }) => link.id)).toEqual([0, 4])
})
