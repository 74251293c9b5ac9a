/**
 * Generated names as they were recorded. Lists are ordered by name, and so are the Events of Pods: with other letters the same rows come
 * in another order. What was made first is known from the Events that tell of it, or else from what was seen first.
 */
import { type Draw, draw } from '../../../engine/std/draw.ts'

const LETTERS = 'bcdfghjklmnpqrstvwxz2456789'
const GENERATED = new RegExp(`\\b([a-z0-9][a-z0-9.-]*-)([${LETTERS}]{5})(?![a-z0-9-])`, 'g')
const CREATED = /Created pod: (\S+)/g

/** The endings that were made for each beginning, the first one first. */
export type RecordedNames = ReadonlyMap<string, readonly string[]>

interface Printed {
  readonly stdout?: string
  readonly stderr?: string
}

/** Those whose making is told of change places among themselves, until they stand in the order in which they were made. */
function inOrderMade(names: readonly string[], made: readonly string[]): readonly string[] {
  const told = made.filter((name) => names.includes(name))
  return names.map((name) =>
    told.includes(name) ? told[names.filter((one) => told.includes(one)).indexOf(name)]! : name,
  )
}

export function recordedNames(steps: readonly Printed[]): RecordedNames {
  const text = steps.map(({ stdout = '', stderr = '' }) => `${stderr}\n${stdout}`).join('\n')
  const made = [...new Set([...text.matchAll(CREATED)].map(([, name]) => name!))]
  const all = [...new Set([...text.matchAll(GENERATED)].map(([name]) => name))]
  const beginnings = new Set(all.map((name) => name.slice(0, -5)))
  const beginningWith = (beginning: string): readonly string[] => all.filter((name) => name.slice(0, -5) === beginning)
  return new Map(
    [...beginnings].map((beginning) => [
      beginning,
      inOrderMade(beginningWith(beginning), made).map((name) => name.slice(-5)),
    ]),
  )
}

/** Answers the draws for letters of names; `object-name.ts` of the API server says for what it draws. */
export const dieOf =
  (names: RecordedNames, seed: number): Draw =>
  (...purpose) => {
    const [what, place, , , , beginning, ordinal] = purpose
    const ending = what === 'suffix' ? names.get(String(beginning))?.[Number(ordinal)] : undefined
    return ending ? (LETTERS.indexOf(ending.charAt(Number(place))) + 0.5) / LETTERS.length : draw(seed, ...purpose)
  }
