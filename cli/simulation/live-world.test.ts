import { expect, onTestFinished, test, vi } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { liveWorld } from './live-world.ts'

test('latest() shows a change before the facts that are due, and listeners hear of those although a read ran them', async () => {
  const { run, world } = cluster({ nodes: 1 })
  run('kubectl create deployment web --image=nginx')
  const live = liveWorld(world(), 0)
  onTestFinished(live.stop)
  const seen: number[] = []
  live.listen(() => seen.push(live.latest().factCount))

  live.change((before) => [{ ...before, now: before.now + 1000 }, undefined])
  const changed = live.latest().factCount
  expect(seen).toEqual([changed])
  const caughtUp = live.now().factCount
  expect(caughtUp).toBeGreaterThan(changed)
  await vi.waitFor(() => expect(seen).toContain(caughtUp))
})
