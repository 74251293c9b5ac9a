import { inflateRawSync } from 'node:zlib'
import { afterEach, expect, test, vi } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { storeOf } from '../../engine/cluster/world.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { schedule } from '../../engine/std/agenda.ts'
import { newGuard } from './guard.ts'
import '../../engine/parts/index.ts'

const line = (text) => ({ type: 'line/entered', terminal: 'main', line: text })
/** No real input produces this fact, so it stands for a bug. */
const BROKEN = { type: 'file/saved', terminal: 'main' }

function captureStderr() {
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  return () => written.mock.calls.join('')
}

afterEach(() => vi.restoreAllMocks())

test('an action that throws is reported with a link, and the world survives', () => {
  const stderr = captureStderr()
  const guard = newGuard('one-node')
  const before = guard.act(presetWorld('one-node', 1), line('kubectl create namespace kept'))
  expect(guard.act(before, BROKEN)).toBe(before)
  expect(guard.hasFailed()).toBe(true)
  expect(stderr()).toContain('internal error in file/saved')
  const shared = JSON.parse(inflateRawSync(Buffer.from(/#s=(\S+)/.exec(stderr())[1], 'base64url')).toString())
  expect(shared).toMatchObject({
    preset: 'one-node',
    seed: 1,
    actions: [{ fact: line('kubectl create namespace kept') }, {}],
  })
})

test('a run drops only the fact that throws', () => {
  const stderr = captureStderr()
  const start = presetWorld('one-node', 1)
  const facts = [line('kubectl create namespace before'), BROKEN, line('kubectl create namespace after')]
  const agenda = facts.reduce((all, fact, index) => schedule(all, start.now + 1000 * (index + 1), fact), start.agenda)
  const guard = newGuard()
  const end = start.now + 10_000
  const world = guard.run(guard.run({ ...start, agenda }, end), end)
  expect(['before', 'after'].map((name) => getObject(storeOf(world), 'namespaces', name)?.metadata.name)).toEqual([
    'before',
    'after',
  ])
  expect(stderr().match(/internal error/g)).toHaveLength(1)
})
