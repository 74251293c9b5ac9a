/**
 * Whether a check that a learner wrote finds what is wrong with these manifests, or leaves those alone with which all is well. It is not
 * compared with anybody's solution: only what it says of each counts.
 */
import { HOME } from '../../cluster/terminal.ts'
import { terminalOf, type World } from '../../cluster/world.ts'
import { sortedEntries } from '../../std/sorted.ts'
import type { Check } from '../exercise.ts'
import type { Unmet } from '../grade.ts'
import { type Fate, runChecksWith } from './each.ts'
import type { TextFile } from './inputs.ts'

type Finds = Extract<Check, { finds: unknown }>

function problemWith(fates: readonly Fate[], not: boolean): readonly [says: string, text: string] | undefined {
  const broken = fates.find(({ is }) => is === 'broken')
  const unknown = fates.find(({ is }) => is === 'unknown')
  if (fates.length === 0) return ['no-check', '']
  if (broken) return not ? ['too-strict', broken.text] : undefined
  if (unknown) return ['not-tried', unknown.text]
  return not ? undefined : ['too-lax', '']
}

/** The file itself, or all below the folder. */
function filesAt(world: World, name: string): readonly TextFile[] {
  const place = `${HOME}/${name}`
  return sortedEntries(terminalOf(world, 'main').files, place)
    .filter(([path, { kind }]) => kind === 'file' && (path === place || path.startsWith(`${place}/`)))
    .map(([path, { text }]) => ({ path: path.slice(HOME.length + 1), text }))
}

/** The first file of which the check does not say what it should. */
export function unmetFinding(world: World, { finds, in: name, not = false, runs }: Finds): Unmet | undefined {
  const [[check], files] = [filesAt(world, finds), filesAt(world, name)]
  if (!check || files.length === 0) return { says: 'no-file', facts: { file: check ? name : finds } }
  for (const file of files) {
    const [says, text = ''] =
      problemWith(runChecksWith(check, file, { seed: 1, ...(runs !== undefined && { runs }) }), not) ?? []
    if (says) return { says, facts: { check: finds, file: file.path, text } }
  }
  return undefined
}
