import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { axisOf, framePosition, nearestFrame, roundTimeAt } from './axis.ts'
import { changesOf } from './change-list.ts'
import { brokenRun } from './fixtures.ts'
import { timeText } from './parts.ts'
import { Player } from './player.ts'
import { occupantOf, podSlotsOf } from './pod-slots.ts'
import { PLAYER_STRINGS } from './strings.ts'

const BROKEN = brokenRun()
const [PROPERTY] = BROKEN.properties
const HELD = {
  frames: { ...BROKEN.frames, violationFrame: -1 },
  properties: [{ ...PROPERTY, verdict: 'held', changes: PROPERTY.changes.slice(0, 1) }],
  markers: BROKEN.markers,
  moments: BROKEN.moments.slice(0, 1),
}

const markupOf = (props) => renderToString(h(Player, { run: BROKEN, language: 'en', ...props }))
const textOf = (props) => markupOf(props).replace(/(<[^>]*>|\s)+/g, ' ')

test('it opens at the violation, and not at a later moment of the same frame', () => {
  expect(textOf({ origin: { run: 14, faultsBeforeShrinking: 6, faults: 2 } })).toMatch(
    /Broken web At 5m, for 200ms · found in run 14 · shrunk from 6 faults to 2.* 2 of 3 .*Role web.*Why it broke.*What cures it/,
  )
})

test.each([
  [true, 'Deadline missed at 5m, during a wait of 2m0.2s'],
  [false, 'At 5m, for 200ms'],
])('the heading gives the whole wait only for a deadline: %s', (hasDeadline, summary) => {
  const changes = ['holds', 'waiting', 'broken', 'holds'].map((type, frame) => ({ frame, state: { type, values: [] } }))
  const frames = { ...BROKEN.frames, times: [0, 180_000, 300_000, 300_200], violationFrame: 2 }
  expect(textOf({ run: { ...BROKEN, frames, properties: [{ ...PROPERTY, hasDeadline, changes }] } })).toContain(summary)
})

test('a violation of 200 ms in ten minutes takes a tenth of the axis', () => {
  const { positionOf, timeAt } = axisOf([BROKEN])
  expect(positionOf(300_200) - positionOf(300_000)).toBeGreaterThan(10)
  expect(timeAt(positionOf(1234))).toBeCloseTo(1234)
})

test('the pointer reaches frames that share their time', () => {
  const run = { ...BROKEN, frames: { ...BROKEN.frames, times: [0, 0, 0, 5] } }
  const axis = axisOf([run])
  for (const frame of [0, 1, 2, 3]) expect(nearestFrame(axis, run, framePosition(axis, run, frame))).toBe(frame)
})

test('a repaired run opens where it broke before, with the values of both', () => {
  expect(textOf({ run: HELD, before: BROKEN })).toMatch(
    /Held in this run.*Before broken web 1 .*After holds web 2 .*cluster at 5m/,
  )
})

test('the verdict claims only what the expectations show', () => {
  const withAnother = (other) => textOf({ run: { ...HELD, properties: [...HELD.properties, other] } })
  expect(withAnother({ ...PROPERTY, isWatch: true })).toContain('Held in this run')
  expect(withAnother({ ...PROPERTY, verdict: 'not reached', changes: [] })).not.toContain('Held')
  expect(textOf({ run: HELD, isJudging: true })).not.toContain('Held')
  expect(textOf({ run: { ...BROKEN, cure: { ...BROKEN.cure, isTried: false } } })).toContain('may cure it not tried')
  const { sentence } = BROKEN.cure
  const afterFailure = textOf({ run: { ...BROKEN, cure: { sentence, isTried: false, failed: sentence } } })
  expect(afterFailure).toContain('Tried, but the run still fails:')
  expect(afterFailure).not.toContain('not tried')
})

test('a run of one frame without moments renders, at any frame', () => {
  const run = { ...HELD, frames: { ...HELD.frames, times: [0] }, moments: [], markers: [] }
  expect(markupOf({ run, frame: 99 })).not.toMatch(/NaN|undefined|Infinity/)
})

test('a fault has controls only if it can be edited', () => {
  expect(markupOf({})).not.toMatch(/checkbox|player-handle/)
  expect(markupOf({ onEditFault() {} })).toMatch(/checkbox.*player-handle/)
})

test('in Chinese, only the names of the API are English', () => {
  expect(new Set(textOf({ language: 'zh-cn' }).match(/[a-z]{4,}/gi))).toEqual(new Set(['Role', 'Service']))
})

test('a Pod keeps its slot, which a later Pod reuses', () => {
  const pod = (label, from, until) => ({ label, changes: [{ frame: from, state: { node: 'n' } }, { frame: until }] })
  const slots = podSlotsOf({ nodes: [], pods: [pod('a', 0, 1), pod('b', 0, 3), pod('c', 2, 3)] }, new Set()).get('n')
  expect([0, 1, 2].map((frame) => slots.map((slot) => occupantOf(slot, frame)?.label).join())).toEqual([
    'a,b',
    ',b',
    'c,b',
  ])
})

test('times are short', () => {
  expect([0, 200, 3250, 59_999, 125_400, 3_600_000].map(timeText).join(' ')).toBe('0s 200ms 3.25s 1m 2m5.4s 1h')
})

test('a story about a NetworkPolicy leaves out the state of Services, which ignores policies', () => {
  const moments = [{ ...BROKEN.moments[1], subjects: [{ kind: 'NetworkPolicy', key: 'db' }] }]
  expect(textOf({})).toContain('all requests fail')
  expect(textOf({ run: { ...BROKEN, moments } })).not.toContain('all requests fail')
})

test('a dragged fault gets a round time, and stays under the pointer where the axis is stretched', () => {
  const axis = axisOf([BROKEN])
  expect([121_234, 300_041].map((time) => roundTimeAt(axis, axis.positionOf(time)))).toEqual([120_000, 300_040])
  expect([-50, 150].map((position) => roundTimeAt(axis, position))).toEqual([0, 600_000])
})

test('the cluster of a repaired run is never dated after its end', () => {
  const run = { ...HELD, frames: { ...HELD.frames, times: [0, 7000] } }
  expect(textOf({ run, before: BROKEN })).toContain('cluster at 7s')
})

test('the value at the violation has room, even if it changes a millisecond later', () => {
  const changes = PROPERTY.changes.with(2, { ...PROPERTY.changes[1], frame: 2 })
  const frames = { ...BROKEN.frames, times: [0, 1000, 1001, 600_000] }
  const { positionOf } = axisOf([{ ...BROKEN, frames, properties: [{ ...PROPERTY, changes }] }])
  expect(positionOf(1001) - positionOf(1000)).toBeGreaterThan(10)
})

test('the list of changes has a fault before its effects, and not the initial states', () => {
  expect(changesOf(BROKEN, PLAYER_STRINGS.en).map(({ frame, subject, text }) => `${frame} ${subject} ${text}`)).toEqual(
    ['1 Fault web', '1 Property: web broken', '2 Property: web holds'],
  )
})
