/** The doubts about objects in which Flux substitutes a variable whose value is encrypted or not in the input. */
import { groupBy } from '../../../std/group-by.ts'
import { uniqueSorted } from '../../../std/lists.ts'
import type { Doubt } from '../../model/doubt.ts'
import type { FluxAppliedManifest } from './objects.ts'

/** One doubt for all the manifests, or none. */
export function variableDoubts(manifests: readonly FluxAppliedManifest[]): readonly Doubt[] {
  const first = manifests.find(({ unknownVariables = [] }) => unknownVariables.length > 0)
  if (!first) return []
  const names = uniqueSorted(manifests.flatMap(({ unknownVariables = [] }) => unknownVariables))
  const list = names.map((name) => `\${${name}}`).join(', ')
  const question = {
    text: `What does Flux substitute for ${list}?`,
    config: `variables: {${names.map((name) => `${name}: VALUE`).join(', ')}}`,
  }
  const reason = `what Flux substitutes for ${list} is encrypted or not in the input`
  return [{ about: 'content', reason, place: first.place, question }]
}

/** A substitution changes only the fields that use the variable, so the rest of the Kustomization stays known. */
export function variableDoubtsByFile(manifests: readonly FluxAppliedManifest[]): ReadonlyMap<string, Doubt> {
  const affected = manifests.filter(({ unknownVariables = [] }) => unknownVariables.length > 0)
  const byFile = groupBy(affected, ({ place }) => place.file)
  return new Map(
    [...byFile].map(([file, inFile]) => [
      file,
      { ...variableDoubts(inFile)[0]!, reach: { paths: [file], fields: [['${']] } },
    ]),
  )
}
