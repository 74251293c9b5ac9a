/** The summary in the heading, and the short names of Pods. */
import { expect, test } from 'vitest'
import { READY, runWith, track, words } from './fixtures.ts'
import { podNameOf } from './short-names.ts'
import { headlineOf } from './story.ts'
import { PLAYER_STRINGS } from './strings.ts'

test.each([
  [{ 6: 'broken' }, 'At 30s'],
  [{ 2: 'broken' }, 'From 10s until the recording ends'],
  [{ 2: 'broken', 3: 'broken', 4: 'holds' }, 'At 10s, for 10s'],
  [{ 1: 'broken', 2: 'holds', 4: 'broken' }, 'At 5s, for 5s · broken 2 times in all'],
])('the states %j are summarized as "%s"', (types, summary) => {
  const changes = Object.entries(types).map(([frame, type]) => ({ frame: Number(frame), state: { type, values: [] } }))
  const run = runWith(
    { violationFrame: changes[0].frame },
    { properties: [{ title: words('web'), verdict: 'broken', changes }] },
  )
  expect(headlineOf(run, undefined, undefined, PLAYER_STRINGS.en).summary).toBe(summary)
})

test('Pods get their letters in the order of creation, and then in that of their nodes', () => {
  const pod = (name, frame, node) => track(name, { [frame]: { ...READY, owner: 'web', node } })
  const run = runWith({ pods: [pod('late', 2, 'node-1'), pod('right', 1, 'node-3'), pod('left', 1, 'node-2')] })
  expect(['left', 'right', 'late'].map((name) => podNameOf(name, run))).toEqual(['web A', 'web B', 'web C'])
})
