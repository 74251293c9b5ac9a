/**
 * Reproduces the generated names of a recording. Lists and Pod Events are sorted by name, so other suffixes would
 * reorder the output. Creation order is taken from "Created pod" Events, or else from first appearance.
 */
import { type Draw, draw } from '../../../engine/std/draw.ts'

const SUFFIX_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const GENERATED = new RegExp(`\\b([a-z0-9][a-z0-9.-]*-)([${SUFFIX_ALPHABET}]{5})(?![a-z0-9-])`, 'g')
const CREATED = /Created pod: (\S+)/g

/** The generated suffixes for each name prefix, in creation order. */
export type RecordedNames = ReadonlyMap<string, readonly string[]>

interface StepOutput {
  readonly stdout?: string
  readonly stderr?: string
}

/** Reorders the names that have a creation Event into creation order. Other names keep their positions. */
function inCreationOrder(names: readonly string[], created: readonly string[]): readonly string[] {
  const withEvent = created.filter((name) => names.includes(name))
  return names.map((name) =>
    withEvent.includes(name) ? withEvent[names.filter((other) => withEvent.includes(other)).indexOf(name)]! : name,
  )
}

export function recordedNames(steps: readonly StepOutput[]): RecordedNames {
  const text = steps.map(({ stdout = '', stderr = '' }) => `${stderr}\n${stdout}`).join('\n')
  const created = [...new Set([...text.matchAll(CREATED)].map(([, name]) => name!))]
  const all = [...new Set([...text.matchAll(GENERATED)].map(([name]) => name))]
  const prefixes = new Set(all.map((name) => name.slice(0, -5)))
  const namesWithPrefix = (prefix: string): readonly string[] => all.filter((name) => name.slice(0, -5) === prefix)
  return new Map(
    [...prefixes].map((prefix) => [
      prefix,
      inCreationOrder(namesWithPrefix(prefix), created).map((name) => name.slice(-5)),
    ]),
  )
}

/**
 * Returns a random source that yields the recorded suffixes. It depends on the draw keys that the API server uses for
 * `generateName`.
 */
export const drawsForNames =
  (names: RecordedNames, seed: number): Draw =>
  (...purpose) => {
    const [kind, position, , , , prefix, ordinal] = purpose
    const suffix = kind === 'suffix' ? names.get(String(prefix))?.[Number(ordinal)] : undefined
    return suffix
      ? (SUFFIX_ALPHABET.indexOf(suffix.charAt(Number(position))) + 0.5) / SUFFIX_ALPHABET.length
      : draw(seed, ...purpose)
  }
