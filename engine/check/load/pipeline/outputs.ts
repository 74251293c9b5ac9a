/** Follows manifests through pipes, temporary files and copies, so that a command that applies them knows where they came from. */

import { spend } from '../../../std/budget.ts'
import { distinctBy } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import type { Reach } from '../../model/findings/doubt.ts'
import { noteWrite } from './jobs.ts'
import { type Call, doubtAt, type NamedSource, type Output, originOf, placeOf, withDoubt } from './reading.ts'
import { isFolderAt } from './repository.ts'
import { asGlob, unknownsIn, withDefaults } from './unknowns.ts'

export const isUrl = (path: string): boolean =>
  /^(?:[a-z+]+:\/\/|git@|(?:github|gitlab)\.com\/)/.test(withDefaults(path))

const isStandardInput = (path: string): boolean => path === '-' || path === '/dev/stdin'

/** A path that starts with an unknown, such as `$TMPDIR/web.yaml`, is taken to be absolute. */
export const absolutePath = ({ shell }: Call, path: string): string => {
  const filled = withDefaults(path)
  return join(filled.startsWith('\uE000') ? '/' : shell.folder, filled)
}

export const sourceAt = (call: Call, path: string): NamedSource => ({
  place: placeOf(call),
  name: '',
  type: 'manifests',
  origin: originOf(call),
  path,
})

export const mapSources = (
  outputs: readonly Output[],
  change: (source: NamedSource) => NamedSource,
): readonly Output[] =>
  outputs.map((output) => ('source' in output ? { ...output, source: change(output.source) } : output))

/** The outputs after a program has changed them in a way that is not followed. */
export const asEdited = (call: Call, outputs: readonly Output[], reach?: Reach): readonly Output[] =>
  mapSources(outputs, (source) =>
    withDoubt(
      { ...source, isEdited: true },
      doubtAt(call, 'a program edits the manifests before they are applied', reach),
    ),
  )

/** What commands have written to a path: to the file, into the folder, or as a copy of a folder above it. */
function writtenTo(call: Call, path: string): readonly Output[] {
  const { written, repository } = call.reading
  const target = absolutePath(call, path)
  const exact = written.get(path) ?? written.get(target)
  if (exact) return exact
  spend(repository.budget, written.size / 8)
  const glob = target.includes('*') ? asGlob(target) : undefined
  return [...written].flatMap(([file, outputs]) => {
    if (parentOf(file) === target || (glob && matchesWildcard(file, glob))) return outputs
    if (!isWithin(target, file)) return []
    return mapSources(outputs, (source) => ({ ...source, path: source.path + target.slice(file.length) }))
  })
}

/** What reading a path gives. */
export function contentsOf(call: Call, path: string): readonly Output[] {
  if (isStandardInput(path)) return call.input
  if (isUrl(path)) return [{ type: 'download' }]
  const target = absolutePath(call, path)
  const edits = [...call.reading.edited].filter(([edited]) => isWithin(edited, target))
  const written = writtenTo(call, path)
  const copies = edits.reduce((outputs, [, reach]) => asEdited(call, outputs, reach), written)
  const hasOwnFiles = written.length === 0 || path.includes('*') || isFolderAt(call.reading.repository, target)
  return hasOwnFiles ? [{ type: 'file', source: sourceAt(call, path) }, ...copies] : copies
}

export function writeFile(call: Call, path: string, outputs: readonly Output[], { appends = false } = {}): void {
  const { written, repository } = call.reading
  const target = absolutePath(call, path)
  if (target.startsWith('/dev/')) return
  noteWrite(call, path)
  const all = appends ? [...(written.get(target) ?? []), ...outputs] : outputs
  spend(repository.budget, all.length / 4)
  if (all.length > 0) written.set(target, all)
}

export function editInPlace(call: Call, path: string, reach?: Reach): void {
  const { edited, repository } = call.reading
  const target = absolutePath(call, path)
  const earlier = edited.has(target) ? edited.get(target)?.fields : []
  spend(repository.budget, (earlier?.length ?? 0) / 8)
  edited.set(target, earlier && reach?.fields && { fields: distinctBy([...earlier, ...reach.fields], String) })
  noteWrite(call, path, reach)
}

/** Replaces a text that only passes on the output of `$(…)` with that output. */
export const withSubstitutedOutputs = ({ reading }: Call, outputs: readonly Output[]): readonly Output[] =>
  outputs.flatMap((output) => {
    const isPassedOn = output.type === 'text' && !/^\s{0,40}"?kind"?:/m.test(output.text)
    const stored = isPassedOn ? unknownsIn(output.text).flatMap((name) => reading.written.get(name) ?? []) : []
    return stored.length > 0 ? stored : output
  })
