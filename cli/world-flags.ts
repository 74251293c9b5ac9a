/** The world that a command begins with: a preset of a name, and a seed. */
import { DEFAULT_PRESET, PRESETS, presetWorld } from '../engine/cluster/presets/named.ts'
import type { World } from '../engine/cluster/world.ts'
import '../engine/parts/index.ts'
import type { Millis } from '../engine/std/time.ts'
import { type Flag, type ParsedArgs, UsageError } from './command.ts'

export const WORLD_FLAGS: Readonly<Record<'preset' | 'seed', Flag>> = {
  preset: {
    value: 'NAME',
    default: DEFAULT_PRESET,
    help: `The cluster to begin with: ${Object.keys(PRESETS).join(', ')}.`,
  },
  seed: { value: 'N', default: '1', help: 'The same seed and the same input give the same result.' },
}

export const PAGE_FLAG: Flag = {
  value: 'URL',
  default: 'http://127.0.0.1:4321/playground/',
  help: 'The playground page that links to counterexamples open.',
}

export const seedOf = (args: ParsedArgs): number => args.number('seed', { min: 0, max: 2 ** 32 - 1 })

export function presetOf(args: ParsedArgs): string {
  const name = args.text('preset') ?? DEFAULT_PRESET
  if (Object.hasOwn(PRESETS, name)) return name
  throw new UsageError(`there is no preset "${name}". There are: ${Object.keys(PRESETS).join(', ')}`)
}

export const createWorld = (args: ParsedArgs, now?: Millis): World => presetWorld(presetOf(args), seedOf(args), now)!
