/** Which actors the picture of a run has, and what they say. */
import { expect, test } from 'vitest'
import { itemsOf } from '../drawing/model.ts'
import { roomIn, speakersAt, withActors } from './drawn-cast.ts'
import { faultAt, READY, runWith, track, UP, words } from './fixtures.ts'
import { frameAtTime } from './run.ts'
import { castOf } from './run-cast.ts'
import { drawingOf } from './run-drawing.ts'

const act = (at, role, actor, does) => ({ at, role, actor, does, kind: 'Pod', label: 'web' })
const BIND = act(1000, 'scheduler', 'kube-scheduler', { type: 'bind', node: 'node-1' })
const CREATE = act(5000, 'controller', 'replicaset-controller', { type: 'create' })
const ROUTE = act(6000, 'proxy', 'kube-proxy', { type: 'route' })
const kubelet = (type) => act(7000, 'kubelet', 'node-1', { type })
const parts = [track('Service', { 0: { kind: 'Service', row: 'middle', title: words('Service') } })]
const runOf = (acts, frames = {}, more = {}, waits = []) =>
  runWith({ pods: [track('web', { 0: READY })], ...frames }, { activity: { acts, waits, omitted: 0 }, ...more })

test.each([
  [1, runOf([BIND, CREATE]), ['replicaset-controller']],
  [2, runOf([BIND, CREATE]), ['scheduler', 'replicaset-controller']],
  [1, runOf([BIND, CREATE], { violationFrame: 1 }), ['replicaset-controller']],
  [1, runOf([BIND, { ...CREATE, at: 5001 }], { violationFrame: 1 }), ['scheduler']],
  [1, runOf([BIND, CREATE], {}, { markers: [faultAt(0, 'WatchDelay', 'replicaset-controller')] }), ['scheduler']],
  [2, runOf([ROUTE, kubelet('evict')]), []],
  [2, runOf([ROUTE], { parts }), ['kube-proxy']],
])('the most important actors get the %i places (%#)', (central, run, names) => {
  expect(castOf(run, { central, hasKubelets: true }).central).toEqual(names)
})

test('the routine of a kubelet is no step, and kubelets need both room and an act', () => {
  const run = runOf([BIND, ...['receive', 'start', 'mark-ready'].map(kubelet)])
  const typesOf = (hasKubelets) => castOf(run, { central: 0, hasKubelets }).steps.map(({ acts }) => acts[0].action.type)
  expect([typesOf(true), typesOf(false)]).toEqual([['start'], []])
  expect(castOf(runOf([BIND]), { central: 0, hasKubelets: true }).hasKubelets).toBe(false)
})

test.each([
  [480, 3, { central: 2, hasKubelets: true }],
  [479, 3, { central: 1, hasKubelets: false }],
  [640, 0, { central: 0, hasKubelets: false }],
])('%i pixels with %i nodes have room for %j', (width, length, room) => {
  const nodes = Array.from({ length }, (_, index) => track(`node-${index}`, { 0: UP }))
  expect(roomIn(drawingOf(runWith({ nodes }), 0, 'en'), width)).toEqual(room)
})

function pictureAt(run, now) {
  const frame = frameAtTime(run, now)
  const cluster = drawingOf(run, frame, 'en')
  return withActors(
    cluster,
    speakersAt({ run, frame, now, language: 'en' }, castOf(run, roomIn(cluster, 640)), cluster),
  )
}

test.each([
  [0, 'idle', 0],
  [7000, 'acting', 1],
  [8000, 'acted', 0],
  [9000, 'waiting', 1],
  [12_000, 'acted', 0],
  [15_000, 'stopped', 0],
])('at %i ms, the kubelet is %s, and has %i arrows', (now, state, arrows) => {
  const wait = {
    ...kubelet(''),
    reason: { type: 'restart-back-off' },
    at: 9000,
    since: 9000,
    until: 19_000,
    endedAt: 12_000,
  }
  const picture = pictureAt(
    runOf([kubelet('start')], {}, { markers: [faultAt(15_000, 'KubeletCrash', 'node-1')] }, [wait]),
    now,
  )
  expect([itemsOf(picture).find(({ actor }) => actor).actor.state, picture.links.length]).toEqual([state, arrows])
})

test('actors stand beside a single Service, or else in a row of their own, and are hidden until they act', () => {
  const rowsOf = (run) => pictureAt(run, 2000).rows.map((row) => row.map(({ name, emphasis }) => emphasis ?? name))
  expect(rowsOf(runOf([BIND, CREATE], { parts }))).toEqual([['Scheduler', 'Service', 'hidden'], ['node-1']])
  expect(rowsOf(runOf([BIND], { parts }))).toEqual([['Service', 'Scheduler'], ['node-1']])
  expect(rowsOf(runOf([BIND]))).toEqual([['Scheduler'], ['node-1']])
})

test('an act at time 0 has not happened yet when the run starts', () => {
  const run = runOf([{ ...BIND, at: 0 }])
  expect([0, 1].map((now) => pictureAt(run, now).rows[0][0].actor.state)).toEqual(['idle', 'acting'])
})
