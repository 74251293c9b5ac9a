import { expect, test } from 'vitest'
import { faultAt, READY, runWith, track, words } from './fixtures.ts'
import { drawingOf } from './run-drawing.ts'

const part = (id, row, more = {}) => ({ kind: 'Client', row, title: words(id), ...more })
const partTrack = (id, row) => track(id, { 0: part(id, row) })
const link = (from, to, type = 'flowing') => track(`${from} ${to}`, { 0: { from, to, type } })
const rowsOf = (run) => drawingOf(run, 0, 'en').rows.map((row) => row.map(({ id }) => id).join(' '))

test('the top and the middle row become one if they are short, and no link joins them', () => {
  const parts = [partTrack('disk', 'bottom'), partTrack('client', 'top'), partTrack('service', 'middle')]
  expect(rowsOf(runWith({ parts }))).toEqual(['client service', 'node-1', 'disk'])
  expect(rowsOf(runWith({ parts, links: [link('client', 'service')] }))).toEqual([
    'client',
    'service',
    'node-1',
    'disk',
  ])
  expect(rowsOf(runWith({ parts }, { markers: [faultAt(0, 'DnsOutage', 'dns')] }))[0]).toBe('client dns')
})

test('a part is hidden until it appears, and keeps room for its later text', () => {
  const run = runWith({
    parts: [track('a', { 1: part('a', 'top'), 2: part('a', 'top', { text: words('fails'), status: 'bad' }) })],
  })
  expect([0, 1, 2].map((frame) => drawingOf(run, frame, 'en').rows[0][0])).toMatchObject([
    { name: 'a', emphasis: 'hidden', tone: 'idle' },
    { emphasis: undefined, status: '', caption: undefined },
    { status: 'fails', tone: 'bad' },
  ])
})

test.each([
  [{ pods: 2, nodes: 2 }, 0, '4 more objects'],
  [{ frames: 1 }, 20, '1 more change · 20 more acts'],
])('a note counts what the recording has left out: %j', (counts, acts, status) => {
  const run = runWith({ omitted: { pods: 0, nodes: 0, frames: 0, ...counts } }, { activity: { omitted: acts } })
  expect(drawingOf(run, 0, 'en').rows.at(-1)).toMatchObject([{ name: 'Not shown', status }])
})

test.each([
  [['idle', 'flowing', 'failing'], 'failing'],
  [['idle', 'flowing'], 'flowing'],
])('the links %j to tiles become one %s link to their node, and links without an end are dropped', (types, type) => {
  const pods = Array.from({ length: 11 }, (_, index) => track(`web-${index}`, { 0: READY }))
  const links = [
    ...types.map((one, index) => link('client', `web-${index}`, one)),
    link('client', 'absent'),
    link('absent', 'client'),
  ]
  const drawing = drawingOf(runWith({ pods, links, parts: [partTrack('client', 'top')] }), 0, 'en')
  expect(drawing.links).toMatchObject([{ from: 'client', to: 'node-1', type }])
})
