/**
 * Parses markers: the comments `# allow-mutant ID because REASON` in an exercise's solution.sh. A marker declares that
 * a mutant is in fact correct.
 */
import type { Mutant, Step } from './reference.ts'

export interface Marker {
  readonly line: number
  /** Absent if the comment is malformed. */
  readonly id: string | undefined
  /** The index of the command that contains or follows the comment. */
  readonly at: number
}

export const markersIn = (script: string, steps: readonly Step[]): readonly Marker[] =>
  script.split('\n').flatMap((text, index) => {
    if (!/^#\s*allow-mutant/.test(text)) return []
    const id = /^# allow-mutant (\S+) because \S/.exec(text)?.[1]
    return [{ line: index + 1, id, at: steps.findIndex(({ lines }) => lines.at(-1)!.number > index) }]
  })

/** A marker for added commands may be anywhere, and may leave out the last parts of the ID. */
export const allows = ({ id, at }: Marker, mutant: Mutant, steps: readonly Step[]): boolean =>
  id !== undefined &&
  (mutant.at === steps.length ? `${mutant.id}:`.startsWith(`${id}:`) : mutant.at === at && mutant.id === id)
