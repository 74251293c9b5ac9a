/** Tests simulation history: time travel, branching and share links. */
import { expect, test } from 'vitest'
import { hashWorld } from '../../engine/cluster/hash.ts'
import {
  advanceHistory,
  beginHistory,
  branchAt,
  openShared,
  readShared,
  sharedFrom,
  startTimeOf,
  worldAt,
} from '../../engine/cluster/history.ts'
import { draw } from '../../engine/std/draw.ts'
import { BUSY_DURATION, busyInitialWorld, runBusyScenario } from './busy-scenario.ts'

const initialWorld = busyInitialWorld(3)
const history = runBusyScenario(beginHistory('busy', 3, initialWorld))

/** The state hash after running the scenario for `after` milliseconds. */
const hashAfter = (after: number): string =>
  hashWorld(runBusyScenario(beginHistory('busy', 3, initialWorld), Number.POSITIVE_INFINITY, after).world)

test('a link replays to the same world', () => {
  const shared = readShared(JSON.stringify(sharedFrom(history)))
  if (typeof shared === 'string') throw new Error(shared)
  const opened = openShared(shared, busyInitialWorld(shared.seed))
  expect(hashWorld(opened.world)).toBe(hashWorld(history.world))
  expect(opened.actions).toEqual(history.actions)
})

test('a past state and a branch from it equal a run that stopped at that time', () => {
  for (let i = 0; i < 5; i++) {
    const after = Math.floor(draw(3, 'past', i) * BUSY_DURATION)
    const expected = hashAfter(after)
    expect(hashWorld(worldAt(history, initialWorld.now + after)), `after ${after}ms`).toBe(expected)
    const branch = branchAt(history, initialWorld.now + after)
    expect(hashWorld(branch.world), `branch after ${after}ms`).toBe(expected)
    expect(branch.actions.every(({ at }) => at <= initialWorld.now + after)).toBe(true)
  }
})

test('a branch can be shared after it has run further', () => {
  const branch = advanceHistory(branchAt(history, initialWorld.now + 28_500), initialWorld.now + 90_000)
  expect(hashWorld(openShared(sharedFrom(branch), initialWorld).world)).toBe(hashWorld(branch.world))
})

test('history reaches back exactly to the initial state', () => {
  expect(startTimeOf(history)).toBe(initialWorld.now)
  expect(hashWorld(worldAt(history, initialWorld.now))).toBe(hashAfter(0))
})

test('a truncated, edited or incompatible link is rejected with a reason', () => {
  const text = JSON.stringify(sharedFrom(history))
  for (let i = 0; i < 50; i++)
    expect(readShared(text.slice(0, Math.floor(draw(1, 'cut', i) * text.length)))).toBe('cut')
  expect(readShared(text.replace('"version":20', '"version":21'))).toBe('other-version')
  const withKubernetes = (version: string) => text.replace(/(?<="kubernetesVersion":")[^"]*/, version)
  expect(['v1.99.0', 'latest'].map((version) => readShared(withKubernetes(version)))).toEqual([
    'other-version',
    'edited',
  ])
  for (const [from, to] of [
    ['"preset":"busy"', '"preset":7'],
    ['"actions":[', '"actions":[5,'],
    ['"seed":3', '"seed":"3"'],
    ['"type":"line/entered"', '"type":null'],
    ['"until":', '"until":9e15,"then":'],
  ] as const) {
    expect(text).toContain(from)
    expect(readShared(text.replace(from, to))).toBe('edited')
  }
})
