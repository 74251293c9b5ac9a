import { expect, test } from 'vitest'
import { nodeAreas } from './drawn-nodes.ts'
import { faultAt, READY, runWith, track, UP } from './fixtures.ts'

const areasOf = (run, frame = 0, language = 'en') => nodeAreas({ run, frame, language })
const namesIn = (run) => areasOf(run).map(({ name }) => name)
const nodes = (count) => Array.from({ length: count }, (_, index) => track(`node-${index + 1}`, { 0: UP }))
const PENDING = { ...READY, type: 'not-ready', node: undefined }

test('the nodes of a zone are neighbours, and have it as their caption in each language', () => {
  const run = runWith({ nodes: ['a', 'b', 'a'].map((zone, index) => track(`n${index}`, { 0: { ...UP, zone } })) })
  expect(namesIn(run)).toEqual(['n0', 'n2', 'n1'])
  expect(areasOf(run).map(({ caption }) => caption)).toEqual(['zone a', 'zone a', 'zone b'])
  expect(areasOf(run, 0, 'zh-cn')[0].caption).toBe('可用区 a')
  expect(areasOf(runWith())[0].caption).toBeUndefined()
})

test('a large cluster shows only the nodes that have a Pod, change, or get a fault', () => {
  const pods = [track('web', { 0: READY })]
  const six = nodes(6).with(1, track('node-2', { 0: UP, 3: { ...UP, isCordoned: true } }))
  const markers = [faultAt(0, 'NetworkPartition', 'node-4 node-5')]
  expect(namesIn(runWith({ nodes: six, pods }, { markers }))).toEqual(['node-1', 'node-2', 'node-4', 'node-5'])
  expect(namesIn(runWith({ nodes: nodes(4), pods }))).toHaveLength(4)
  expect(namesIn(runWith({ nodes: six }))).toHaveLength(6)
})

test.each([
  [{ 0: UP }, undefined, '', undefined],
  [{ 3: UP }, undefined, 'does not exist', 'gone'],
  [{ 0: { ...UP, isDown: true } }, 'NodeIsolation', 'down', 'bad'],
  [{ 0: { ...UP, isReady: false } }, undefined, 'NotReady', 'bad'],
  [{ 0: { ...UP, isReady: false } }, 'NodeIsolation', 'cut off', 'bad'],
  [{ 0: UP }, 'NodeIsolation', 'cut off', 'changed'],
  [{ 0: { ...UP, isCordoned: true } }, undefined, 'cordoned', 'changed'],
  [{ 0: { ...UP, isCordoned: true } }, 'NodeDrain', 'drained', 'changed'],
  [{ 0: { ...UP, isDown: true }, 1: UP }, undefined, 'rebooted', undefined],
  [{ 0: UP, 3: { ...UP, isDown: true } }, undefined, '', undefined],
])('a node with the history %j and the fault %s says "%s"', (states, fault, status, tone) => {
  const markers = fault ? [faultAt(0, fault, 'node-1')] : []
  const [area] = areasOf(runWith({ nodes: [track('node-1', states)] }, { markers }), 2)
  expect([area.status, area.tone]).toEqual([status, tone])
})

test.each([
  ['a deleted Pod, for 15 s', READY, [], 4],
  ['an evicted Pod, until the violation', { ...READY, status: 'evicted' }, [], 5],
  ['a Pod that a fault has hit, until the violation', READY, [faultAt(0, 'PodDelete', 'default/web')], 5],
  ['no Pod that never had a node', PENDING, [], 0],
])('an outline stays of %s', (_title, state, markers, lastFrame) => {
  const run = runWith({ pods: [track('web', { 0: state, 1: undefined })], violationFrame: 5 }, { markers })
  expect(run.frames.times.findLastIndex((_, frame) => areasOf(run, frame).at(-1).boxes[0])).toBe(lastFrame)
})

test.each([
  [1000, ['node-1']],
  [1001, ['node-1', 'Without a node']],
])('after a wait of %i ms for a node, the areas are %j', (wait, names) => {
  expect(namesIn(runWith({ times: [5000, 5000 + wait], pods: [track('web', { 0: PENDING, 1: READY })] }))).toEqual(
    names,
  )
})

test('the area without a node is visible only while a Pod waits, and has that Pod as a record', () => {
  const run = runWith({ pods: [track('web', { 1: PENDING, 2: READY })] })
  expect([0, 1, 2].map((frame) => areasOf(run, frame)[1].emphasis)).toEqual(['hidden', undefined, 'hidden'])
  expect(areasOf(run, 1)[1].boxes).toMatchObject([{ status: 'Pending', isRecord: true }])
  expect(areasOf(run, 2)[0].boxes).toMatchObject([{ status: 'Ready', isRecord: false }])
})

test('a Pod takes the slot of one that goes in the same frame', () => {
  const run = runWith({ pods: [track('new', { 2: READY }), track('old', { 0: READY, 2: undefined })] })
  expect([1, 2].map((frame) => areasOf(run, frame)[0].boxes.map(({ name }) => name))).toEqual([['old'], ['new']])
})

test.each([
  [10, false],
  [11, true],
])('with %i Pods on one node, the Pods of all nodes are tiles: %s', (length, isDense) => {
  const pods = Array.from({ length }, (_, index) => track(`web-${index}`, { 0: READY }))
  expect(areasOf(runWith({ nodes: nodes(2), pods })).map((area) => area.isDense)).toEqual([isDense, isDense])
})
