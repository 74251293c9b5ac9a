/**
 * Serialization tests: a World is plain data, so it can be saved at any point, loaded and resumed with the same result.
 */
import { describe, expect, test } from 'vitest'
import { hashWorld } from '../../engine/cluster/hash.ts'
import { reduce } from '../../engine/cluster/reduce.ts'
import { loadWorld, saveWorld } from '../../engine/cluster/save.ts'
import { reduceStrictly } from '../../engine/cluster/strict.ts'
import type { World } from '../../engine/cluster/world.ts'
import { draw } from '../../engine/std/draw.ts'
import { BUSY_SCENARIO, busyInitialWorld, nextPosition, type Position, positionsFrom } from './busy-scenario.ts'

const SEED = 7
const initialWorld = busyInitialWorld(SEED)
const referenceRun = positionsFrom({ world: initialWorld, done: 0 }, initialWorld.now, reduce)
const end = referenceRun.at(-1)!

/** `count` distinct random indexes into the reference run, in ascending order. */
function randomInstants(count: number): readonly number[] {
  const drawn = new Set<number>()
  for (let i = 0; drawn.size < count; i++) drawn.add(Math.floor(draw(SEED, 'instant', i) * (referenceRun.length - 1)))
  return [...drawn].sort((a, other) => a - other)
}

function roundTrip(world: World): World {
  const loaded = loadWorld(saveWorld(world))
  if (typeof loaded === 'string') throw new Error(loaded)
  return loaded
}

test('the busy scenario applies all its actions and processes over 1,000 facts', () => {
  expect(end.done).toBe(BUSY_SCENARIO.length)
  expect(referenceRun.length).toBeGreaterThan(1000)
})

test('saving and loading at 200 random points does not change the final state', {
  timeout: 300_000,
}, () => {
  const instants = randomInstants(200)
  let position: Position = referenceRun[0]!
  let at = 0
  for (const instant of instants) {
    for (; at < instant; at++) position = nextPosition(position, initialWorld.now, reduce)!
    const restored = roundTrip(position.world)
    expect(restored === position.world).toBe(false)
    if (at % 10 === 0) expect(hashWorld(restored), `instant ${instant}`).toBe(hashWorld(referenceRun[instant]!.world))
    position = { ...position, world: restored }
  }
  expect(hashWorld(positionsFrom(position, initialWorld.now, reduce).at(-1)!.world)).toBe(hashWorld(end.world))
})

test('resuming from each of five saved states reaches the same final state', () => {
  for (const instant of randomInstants(5)) {
    const { world, done } = referenceRun[instant]!
    const resumed = positionsFrom({ world: roundTrip(world), done }, initialWorld.now, reduce)
    expect(hashWorld(resumed.at(-1)!.world), `instant ${instant}`).toBe(hashWorld(end.world))
  }
})

test('nothing in the busy scenario mutates a world, and every world in it is plain data', () => {
  const strict = positionsFrom({ world: busyInitialWorld(SEED), done: 0 }, initialWorld.now, reduceStrictly)
  expect(strict).toHaveLength(referenceRun.length)
  expect(hashWorld(strict.at(-1)!.world)).toBe(hashWorld(end.world))
})

test('the hash of a world does not depend on structural sharing, and survives a JSON round trip', () => {
  const restored = roundTrip(end.world)
  expect(JSON.stringify(restored)).toBe(JSON.stringify(end.world))
  expect(JSON.parse(JSON.stringify(end.world))).toEqual(restored)
  expect(hashWorld(JSON.parse(JSON.stringify(end.world)) as World)).toBe(hashWorld(end.world))
  expect(hashWorld({ ...end.world, now: end.world.now + 1 })).not.toBe(hashWorld(end.world))
})

describe('loadWorld rejects invalid input with a message', () => {
  const text = saveWorld(initialWorld)

  test('input truncated at any position', () => {
    for (let i = 0; i < 50; i++)
      expect(loadWorld(text.slice(0, Math.floor(draw(1, 'cut', i) * text.length)))).toBe(
        'This is not a saved world, or it was cut short.',
      )
  })

  test('input with a single edited character', () => {
    for (const [from, to] of [
      ['node-1', 'node-9'],
      ['"seed":7', '"seed":8'],
      ['coredns', 'Coredns'],
    ] as const) {
      expect(text).toContain(from)
      expect(loadWorld(text.replace(from, to))).toBe(
        'This saved world was changed after it was saved. Export it again from where it came.',
      )
    }
  })

  test('input from another format version, naming both versions', () => {
    expect(loadWorld(text.replace('kubefold world 21', 'kubefold world 99'))).toBe(
      'This world was saved as "kubefold world 99"; this version reads "kubefold world 21".',
    )
  })

  test('input that is not a saved world', () => {
    for (const other of [
      '',
      'null',
      '[]',
      '7',
      '{"nodes":[]}',
      'apiVersion: v1',
      '{"format":"kubefold world 1","nodes":[]}',
    ])
      expect(loadWorld(other), other).toMatch(/^This (is not a saved world|saved world was changed)/)
  })
})
