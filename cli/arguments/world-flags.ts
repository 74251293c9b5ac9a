/**
 * Defines the flags that select a command's initial cluster: a preset, which is a named cluster layout, and the seed
 * for random choices.
 */
import { DEFAULT_PRESET, PRESETS, presetWorld } from '../../engine/cluster/presets/presets.ts'
import type { World } from '../../engine/cluster/world.ts'
import '../../engine/parts/index.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type Flag, type ParsedArgs, UsageError } from './command.ts'
import { unknownName } from './suggest.ts'

export const WORLD_FLAGS: Readonly<Record<'preset' | 'seed', Flag>> = {
  preset: {
    value: 'NAME',
    default: DEFAULT_PRESET,
    completion: Object.keys(PRESETS),
    example: 'six-nodes',
    help: `Start with this ready-made cluster. The presets are ${Object.keys(PRESETS).join(', ')}.`,
  },
  seed: {
    value: 'N',
    default: '1',
    example: '7',
    help: 'Use this seed for the random choices of the simulation. The same seed and the same input always give the same result.',
  },
}

export const PAGE_FLAG: Flag = {
  value: 'URL',
  default: 'http://127.0.0.1:4321/playground/',
  example: 'http://127.0.0.1:8080/playground/',
  help: 'Use this address of the playground in the links that replay a failure. `kubefold course` serves the playground at the default address.',
}

export const seedOf = (args: ParsedArgs): number => args.number('seed', { min: 0, max: 2 ** 32 - 1 })

export function presetOf(args: ParsedArgs): string {
  const name = args.text('preset') ?? DEFAULT_PRESET
  if (Object.hasOwn(PRESETS, name)) return name
  throw new UsageError(unknownName('preset', name, Object.keys(PRESETS)))
}

export const createWorld = (args: ParsedArgs, now?: Millis): World => presetWorld(presetOf(args), seedOf(args), now)!
