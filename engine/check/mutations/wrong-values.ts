/** Makes up names and ports that are valid, but that nothing in the application has. */
import { draw, pick } from '../../std/draw.ts'
import { type Entry, fieldAt, scalarFields } from './entries.ts'

export interface WrongValues {
  /** One slip of the fingers: two letters are swapped, or one is dropped, doubled, or replaced by its neighbour on the keyboard. */
  readonly typo: (name: unknown) => string
  /** A name that no slip explains. */
  readonly otherName: (name: unknown) => string
  readonly otherPort: (port: number) => number
}

const KEYBOARD_ROWS = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'].flatMap((row) => [row, row.toUpperCase()])
const WORDS = ['primary', 'shared', 'internal', 'platform', 'common', 'legacy']
const USUAL_PORTS = [3000, 5000, 8000, 8081, 8888, 9000]

function slipsAt(name: string, index: number): readonly string[] {
  const letter = name.charAt(index)
  const row = KEYBOARD_ROWS.find((keys) => keys.includes(letter))
  if (!row) return []
  const before = name.slice(0, index)
  const after = name.slice(index + 1)
  const neighbour = row[row.indexOf(letter) + 1] ?? row.at(-2)!
  const endings = [after.charAt(0) + letter + after.slice(1), after, letter + letter + after, neighbour + after]
  return endings.map((ending) => before + ending)
}

/** The API server would reject a name with a stray separator, which is a different mistake. */
const isWellFormed = (name: string): boolean => /^[a-z]/i.test(name) && !/[-.]([-.]|$)/.test(name)

export function wrongValuesFor(entries: readonly Entry[], seed: number): WrongValues {
  const scalars = entries.flatMap((entry) => scalarFields(fieldAt(entry)))
  const taken = new Set(scalars.flatMap(({ path, value }) => [String(path.at(-1)), String(value)]))
  const choose = (old: string, candidates: readonly string[], fallback: (attempt: number) => string): string => {
    const isFree = (candidate: string): boolean => candidate !== old && !taken.has(candidate)
    const free = candidates.filter(isFree)
    if (free.length > 0) return pick(free, draw(seed, 'wrong value', old))
    let attempt = 1
    while (!isFree(fallback(attempt))) attempt++
    return fallback(attempt)
  }
  return {
    typo: (value) => {
      const name = String(value)
      const slips = [...name].flatMap((_, index) => slipsAt(name, index)).filter(isWellFormed)
      return choose(name, slips, (attempt) => name + attempt)
    },
    otherName: (value) => {
      const name = String(value)
      const words = WORDS.map((word) => (/^[A-Z_\d]+$/.test(name) ? word.toUpperCase() : word))
      const names = words.flatMap((word) => [word, name.replace(/[a-z\d]+/i, word)])
      return choose(
        name,
        names.filter(({ length }) => length <= 63),
        (attempt) => `other${attempt}`,
      )
    },
    otherPort: (port) =>
      Number(choose(String(port), [port - 1, ...USUAL_PORTS].map(String), (attempt) => String(20_000 + attempt))),
  }
}
