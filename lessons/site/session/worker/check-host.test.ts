import { expect, test } from 'vitest'
import { sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { importCopies } from '../../../../tests/helpers/module-copies.ts'
import { beginSession, enter } from './session.ts'
import '#engine/parts/index.ts'

const start = sharedFrom(enter(beginSession('one-node', 1, presetWorld('one-node', 1)), ['true']).history)

const newHosts = async () => (await importCopies(import.meta.url, ['./check-host.ts'])).hostFor

test('a Check without a start gets only the environment', async () => {
  const hostFor = await newHosts()
  expect(Object.keys(await hostFor({}))).toEqual(['environment'])
})

test('Checks with the same start share its replay, and an unknown or edited start has none', async () => {
  const hostFor = await newHosts()
  const open = async (change) => (await hostFor({ start: { ...start, ...change } })).openStart()
  const history = await open()
  expect([history.actions, history === (await open())]).toEqual([start.actions, true])
  expect(await open({ preset: 'unknown' })).toBeUndefined()
  expect(await open({ actions: [{ ...start.actions[0], fact: { type: 'unknown' } }] })).toBeUndefined()
})
