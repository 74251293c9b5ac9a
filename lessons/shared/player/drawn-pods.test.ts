/** The box of a Pod, with its status and its revision. */
import { expect, test } from 'vitest'
import { nodeAreas } from './drawn-nodes.ts'
import { faultAt, READY, runWith, track, UP, words } from './fixtures.ts'
import { versionOf } from './pod-revisions.ts'

const boxesOf = (run, frame = 1) => nodeAreas({ run, frame, language: 'en' }).flatMap(({ boxes }) => boxes)
const lookOf = ({ status, tone, isOutdated }) => `${status} (${tone}${isOutdated ? ', outdated' : ''})`
const UNREADY = { ...READY, type: 'not-ready' }
const pods = [track('web', { 0: READY })]

test.each([
  [{}, 'Ready (normal)'],
  [{ restarts: 1 }, 'Ready · restarted (normal)'],
  [{ status: 'crashed' }, 'Ready, but crashed (bad, outdated)'],
  [{ status: 'hung' }, 'Ready, but hangs (bad, outdated)'],
  [{ status: 'overloaded' }, 'Ready, but overloaded (bad)'],
  [{ status: 'unlisted' }, 'Deleted, but still runs (bad, outdated)'],
  [{ type: 'not-ready' }, 'Not ready (warning)'],
  [{ type: 'not-ready', status: 'hung' }, 'Not ready · hangs (bad)'],
  [{ type: 'not-ready', status: 'starting' }, 'Starting (warning)'],
  [{ type: 'not-ready', status: 'restarting' }, 'Starting (warning)'],
  [{ type: 'failing', status: 'crashed', statusText: 'Error' }, 'Error (bad)'],
  [{ type: 'terminating' }, 'Terminating (gone)'],
  [{ type: 'completed' }, 'Completed (idle)'],
])('a Pod with %j says: %s', (state, look) => {
  expect(lookOf(boxesOf(runWith({ pods: [track('web', { 0: { ...READY, ...state } })] }))[0])).toBe(look)
})

test.each([
  [{ 0: UNREADY, 2: READY }, 'Starting'],
  [{ 0: READY, 1: UNREADY, 2: READY }, 'Not ready'],
  [{ 0: READY, 1: undefined }, 'Deleted'],
  [{ 0: { ...READY, status: 'evicted' }, 1: undefined }, 'Evicted'],
  [{ 0: { ...READY, status: 'preempted' }, 1: undefined }, 'Preempted'],
])('the status also follows from earlier and later frames (%#)', (states, status) => {
  expect(boxesOf(runWith({ pods: [track('web', states)] }))[0].status).toBe(status)
})

test('on a node without power, only a Pod that is still called ready is out of date', () => {
  const nodes = [track('node-1', { 0: { ...UP, isDown: true } })]
  const run = runWith({ nodes, pods: [...pods, track('db', { 0: UNREADY })] })
  expect(boxesOf(run).map(lookOf)).toEqual(['No power (bad, outdated)', 'No power (gone)'])
})

test.each([
  [{ type: 'flowing' }, 'Ready'],
  [{ type: 'failing' }, 'Ready, but fails'],
  [{ type: 'failing', isUnreachable: true }, 'Ready, but unreachable'],
  [{ type: 'flowing', isSlow: true }, 'Ready, but slow'],
  [{ type: 'failing', to: 'db' }, 'Not ready'],
])('the requests %j show only on the ready Pod that gets them', (link, status) => {
  const links = [track('link', { 0: { from: 'client', to: 'web', ...link } })]
  const boxes = boxesOf(runWith({ pods: [...pods, track('db', { 0: UNREADY })], links }))
  expect(boxes.map((box) => box.status)).toEqual(link.to ? ['Ready', status] : [status, 'Not ready'])
})

test('a slow network is shown as a deliberate change', () => {
  const run = runWith({ pods }, { markers: [faultAt(0, 'NetworkDelay', 'default/web')] })
  expect(lookOf(boxesOf(run)[0])).toBe('Ready · slow network (changed)')
})

test('a revision is old from the first Pod of the next one, and keeps its colour', () => {
  const pod = (revision, frame) => track(revision, { [frame]: { ...READY, revision } })
  const run = runWith({ pods: [pod('web 2', 2), pod('web 1', 0), pod('db 1', 1)] })
  const shown = (frame) => boxesOf(run, frame).flatMap((box) => (box ? `${box.status} ${box.colour}` : []))
  expect(shown(1)).toEqual(['Ready 0', 'Ready 1'])
  expect(shown(2)).toEqual(['old · Ready 0', 'Ready 1', 'new · Ready 2'])
  expect(versionOf({ run, frame: 1 }, 'web 2')).toBe('new')
})

test('the Pod that a violation names stands out in that frame, and is red unless a part is', () => {
  const moment = (type, frame) => ({ type, frame, subjects: [{ kind: 'Pod', key: 'web' }] })
  const moments = [moment('effect', 0), moment('violation', 1)]
  const looks = (frame, parts = []) =>
    boxesOf(runWith({ pods: [...pods, track('db', { 0: READY })], parts }, { moments }), frame).map(
      ({ tone, emphasis = 'plain' }) => `${tone} ${emphasis}`,
    )
  expect(looks(0)).toEqual(['normal plain', 'normal plain'])
  expect(looks(1)).toEqual(['bad strong', 'normal plain'])
  expect(looks(1, [track('Service', { 0: { status: 'bad' } })])[0]).toBe('normal strong')
})

test('a replica that is back on another node has its ID there, and its outline gets another', () => {
  const run = runWith({ pods: [track('db-0', { 0: READY, 1: undefined, 2: { ...READY, node: 'node-2' } })] })
  const ids = (frame) => boxesOf(run, frame).map((box) => box?.id)
  expect(ids(1)).toEqual(['db-0', undefined])
  expect(ids(2)).toEqual(['db-0 until 1', 'db-0'])
})

test('a Pod keeps a line free for a note only if the run has one', () => {
  const run = runWith({ pods: [track('web', { 0: READY, 2: { ...READY, note: words('CPU 10m') } })] })
  expect([1, 2].map((frame) => boxesOf(run, frame)[0].lines)).toEqual([[{ text: '' }], [{ text: 'CPU 10m' }]])
  expect(boxesOf(runWith({ pods }))[0].lines).toBeUndefined()
})
