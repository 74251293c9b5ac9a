/** Checks that the home page's sentences and request counts follow the simulated cluster. */
import { expect, test } from 'vitest'
import '../../../engine/parts/index.ts'
import { applyCommand, startDemo } from './demo.ts'
import { type Demo, frameOf } from './demo-state.ts'
import type { Action, Phase } from './protocol.ts'

const start = startDemo()

function play(from: Demo, action: Action, until: Phase) {
  let demo = applyCommand(from, action)
  const frames = [frameOf(demo)]
  while (frames.at(-1)!.phase !== until && frames.length < 400) {
    demo = applyCommand(demo, { type: 'tick' })
    frames.push(frameOf(demo))
  }
  return { demo, frames, last: frames.at(-1)!, phases: [...new Set(frames.map(({ phase }) => phase))] }
}

test('a deleted Pod is replaced, and no request fails', () => {
  const { pods } = frameOf(start)
  expect(pods.map(({ node }) => node).sort()).toEqual(['node-1', 'node-2', 'node-3'])
  const { phases, last } = play(start, { type: 'delete', pod: pods[1]!.name }, 'replaced')
  expect(phases).toEqual(['replacing', 'replaced'])
  expect(last.pods.map(({ name }) => name)).not.toContain(pods[1]!.name)
  expect(last.failed).toBe(0)
  expect(last.served).toBeGreaterThan(10)
})

test('requests to a node that is cut off fail until it is NotReady, and its Pod is evicted five minutes later', () => {
  const { demo, frames, phases } = play(start, { type: 'disconnect', node: 'node-2' }, 'recovered')
  expect(phases).toEqual(['undetected', 'tolerating', 'evicted', 'recovered'])
  const began = (phase: Phase) => frames.find((frame) => frame.phase === phase)!
  expect(began('tolerating').secondsCut).toBeGreaterThanOrEqual(40)
  expect(began('tolerating').secondsCut).toBeLessThanOrEqual(55)
  expect(began('evicted').secondsCut - began('tolerating').secondsCut).toBeGreaterThanOrEqual(299)
  const failed = frames.filter(({ request }) => request?.isServed === false)
  const onNode = frameOf(start).pods.find(({ node }) => node === 'node-2')!
  expect(new Set(failed.map(({ request }) => request!.pod))).toEqual(new Set([onNode.name]))
  expect(failed.at(-1)!.secondsCut).toBeLessThanOrEqual(began('tolerating').secondsCut)
  const back = play(demo, { type: 'reconnect' }, 'reconnected')
  expect(back.phases).toEqual(['reconnecting', 'reconnected'])
  expect(back.last.pods.map(({ node }) => node)).not.toContain('node-2')
})

test('a rollout replaces every Pod, and no request fails', () => {
  const { phases, last } = play(start, { type: 'rollout' }, 'rolledOut')
  expect(phases).toEqual(['rolling', 'rolledOut'])
  expect(last.pods.filter(({ isEndpoint }) => isEndpoint).map(({ tag }) => tag)).toEqual(['1.28', '1.28', '1.28'])
  expect(last.failed).toBe(0)
})

test('without a ready Pod requests fail at the Service, and the cluster recovers from overlapping actions', () => {
  const empty = frameOf(start).pods.reduce((demo, { name }) => applyCommand(demo, { type: 'delete', pod: name }), start)
  const later = play(empty, { type: 'rollout' }, 'rolledOut')
  expect(later.frames.map(({ request }) => request)).toContainEqual({ pod: undefined, isServed: false })
  const cut = applyCommand(applyCommand(empty, { type: 'disconnect', node: 'node-1' }), { type: 'rollout' })
  expect(play(cut, { type: 'disconnect', node: 'node-3' }, 'recovered').last.phase).toBe('recovered')
})
