import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'
import { sortedFrom, sortedKeys, sortedValues } from '../../../std/sorted.ts'
import { readShared } from '../../history.ts'
import { toFormat6 } from './migrate.ts'

test('the library accepts the former names of facts and their fields', () => {
  const { act, world } = cluster({ nodes: 1 })
  act({ type: 'requests/lost', client: 'node-1', count: 2, answer: true })
  expect(sortedValues(world().faults.pendingLosses)).toEqual([{ count: 2, responseOnly: true }])
  act({ type: 'calm/restored' })
  expect(world().faults.pendingLosses.size).toBe(0)
})

test('a session of version 4 gets the current keys and fact types', () => {
  const page = { code: 200, body: 'a' }
  const facts = [
    { type: 'page/fetched', address: 'https://example.com/', page },
    { type: 'cloud/touched', deed: { do: 'fail', saying: 'down' } },
    { type: 'control-plane/happened', event: { type: 'etcd/said', member: 'a', text: 'b' } },
  ]
  const deeds = facts.map((fact, index) => ({ at: 1, happened: index, fact }))
  const session = { preset: 'cloud', seed: 1, until: 2 }
  expect(readShared(JSON.stringify({ ...session, version: 4, deeds }))).toEqual({
    ...session,
    version: 5,
    actions: [
      { type: 'url/fetched', url: 'https://example.com/', response: page },
      { type: 'cloud/changed', operation: { do: 'fail', message: 'down' } },
      { type: 'control-plane/event', event: { type: 'etcd/logged', member: 'a', text: 'b' } },
    ].map((fact, index) => ({ at: 1, factCount: index, fact })),
  })
})

test.each([[5], [[null]], [[5]], [[{ at: 1, happened: 1 }]]])(
  'a session of version 4 with the actions %j is edited',
  (deeds) => {
    expect(readShared(JSON.stringify({ version: 4, preset: 'cloud', seed: 1, until: 2, deeds }))).toBe('edited')
  },
)

test('the values of sorted maps are migrated', () => {
  const down = sortedFrom([['node-1', 'for good']])
  const losing = sortedFrom([['node-2', { count: 1, answer: true }]])
  const { faults } = toFormat6({ faults: { down, losing, doomed: sortedFrom([]) } })
  expect(sortedValues(faults.down)).toEqual(['permanent'])
  expect(sortedValues(faults.pendingLosses)).toEqual([{ count: 1, responseOnly: true }])
})

test('the terminal of an incident is renamed, also in the facts that are due', () => {
  const terminals = sortedFrom(['main', 'somebody-0', 'visitors'].map((name) => [name, {}]))
  const world = toFormat6({ terminals, agenda: [{ type: 'program/woke', terminal: 'somebody-0' }] })
  expect(sortedKeys(world.terminals)).toEqual(['main', 'simulated-user-0', 'visitors'])
  expect(world.agenda).toEqual([{ type: 'terminal/timerFired', terminal: 'simulated-user-0' }])
})
