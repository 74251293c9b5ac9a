/** A saved world loads unchanged, and a damaged one gives a message. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { PRESETS, presetWorld } from '../../engine/cluster/presets/presets.ts'
import { hashWorld, loadWorld, saveWorld, type World } from '../../engine/index.ts'
import { fuzz, mutations } from './fuzz.ts'

test.each(Object.keys(PRESETS))('the hash of the preset %s survives saving and loading', (name) => {
  const world = presetWorld(name, 1)!
  expect(hashWorld(loadWorld(saveWorld(world)) as World)).toBe(hashWorld(world))
})

const WORLD = presetWorld('no-nodes', 1)!

test('an undefined field has the hash of an absent one', () => {
  expect(hashWorld({ ...WORLD, cloud: undefined } as never)).toBe(hashWorld(WORLD))
})

fuzz(
  'edited text is refused, or is still the same world',
  mutations([saveWorld(WORLD)], [...'[]{},":0', 'null']),
  (text) => {
    const loaded = loadWorld(text)
    if (typeof loaded === 'string') expect(loaded).toMatch(/^This /)
    else expect(hashWorld(loaded)).toBe(hashWorld(WORLD))
  },
)

function withChecksum(nodes: readonly unknown[]): string {
  const text = JSON.stringify(nodes)
  let hash = 0x811c9dc5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return JSON.stringify({ format: 'kubefold world 2', checksum: hash >>> 0, nodes })
}

const references = fc.array(fc.tuple(fc.integer({ min: -1, max: 3 })), { maxLength: 3 })

fuzz(
  'other data with a correct checksum is refused',
  fc.array(fc.oneof(fc.jsonValue(), references), { maxLength: 4 }),
  (nodes) => expect(loadWorld(withChecksum(nodes))).toMatch(/^This /),
)

test('deeply nested data is refused', () => {
  const nodes = '['.repeat(100_000) + ']'.repeat(100_000)
  expect(loadWorld(`{"format":"kubefold world 2","checksum":1,"nodes":${nodes}}`)).toMatch(/^This /)
})
