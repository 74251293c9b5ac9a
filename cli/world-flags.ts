/**
 * Defines the flags that select a command's initial cluster: a preset, which is a named cluster layout, and the seed
 * for random choices.
 */
import { DEFAULT_PRESET, PRESETS, presetWorld } from '../engine/cluster/presets/presets.ts'
import type { World } from '../engine/cluster/world.ts'
import '../engine/parts/index.ts'
import type { Millis } from '../engine/std/time.ts'
import { type Flag, type ParsedArgs, UsageError } from './command.ts'
import { unknownName } from './suggest.ts'

export const WORLD_FLAGS: Readonly<Record<'preset' | 'seed', Flag>> = {
  preset: {
    value: 'NAME',
    default: DEFAULT_PRESET,
    completion: Object.keys(PRESETS),
    help: `The initial cluster: ${Object.keys(PRESETS).join(', ')}.`,
  },
  seed: { value: 'N', default: '1', help: 'The random seed. The same seed and input give the same result.' },
}

export const PAGE_FLAG: Flag = {
  value: 'URL',
  default: 'http://127.0.0.1:4321/playground/',
  help: 'The playground URL to use in links to counterexamples.',
}

export const seedOf = (args: ParsedArgs): number => args.number('seed', { min: 0, max: 2 ** 32 - 1 })

export function presetOf(args: ParsedArgs): string {
  const name = args.text('preset') ?? DEFAULT_PRESET
  if (Object.hasOwn(PRESETS, name)) return name
  throw new UsageError(unknownName('preset', name, Object.keys(PRESETS)))
}

export const createWorld = (args: ParsedArgs, now?: Millis): World => presetWorld(presetOf(args), seedOf(args), now)!
