import { expect, test } from 'vitest'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { frameOf, initialSentState } from './frames.ts'
import { advance, beginSession, enter, type Session, seek } from './session.ts'
import '#engine/parts/index.ts'

test('a frame has the traffic of the viewed time', () => {
  const world = presetWorld('one-node', 1)!
  const idle = advance(beginSession('one-node', 1, world), world.now + 5000, () => false)
  const trafficIn = (session: Session) => frameOf(session, initialSentState(world.server.store.revision))[0].traffic
  const failing = advance(enter(idle, ['traffic http://web 5/s'], 'main'), world.now + 30_000, () => false)
  expect(trafficIn(failing)).toEqual([{ name: 'http://web', rate: 5, errorPercent: 100, p99: '0ms' }])
  expect(trafficIn(seek(failing, world.now + 1000))).toBeUndefined()
})
