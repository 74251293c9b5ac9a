/** The doubts about objects in which Flux substitutes a variable whose value is encrypted or not in the input. */
import { groupBy } from '../../../std/group-by.ts'
import { uniqueSorted } from '../../../std/lists.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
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

/**
 * The doubt about what a Flux object deploys. Variables in the `values` of a HelmRelease change only those values.
 *
 * So does an entry of `valuesFrom` that has a `targetPath`. The chart is rendered with other values in their place, and
 * an error that depends on none of the differences stays an error.
 */
export function deployerVariableDoubts(deployer: FluxAppliedManifest): readonly Doubt[] {
  const { unknownFields = [] } = deployer
  const areValues =
    unknownFields.length > 0 && unknownFields.every((path) => path[0] === 'spec' && path[1] === 'values')
  const reach = { chartValues: unknownFields.map((path) => path.slice(2)) }
  return variableDoubts([deployer]).map((doubt) => (areValues ? { ...doubt, reach } : doubt))
}

/** Such a key has no line once it is substituted, and any container may refer to it. */
const hasUnknownKey = ({ unknownFields = [] }: FluxAppliedManifest): boolean =>
  unknownFields.some(([field, key]) => /^(?:data|stringData)$/.test(field!) && key?.includes('${'))

/** A substitution changes only the fields that use the variable, so the rest of the Kustomization stays known. */
export function variableDoubtsByFile(manifests: readonly FluxAppliedManifest[]): ReadonlyMap<string, Doubt> {
  const affected = manifests.filter(({ unknownVariables = [] }) => unknownVariables.length > 0)
  const byFile = groupBy(affected, ({ place }) => place.file)
  return new Map(
    [...byFile].map(([file, inFile]) => [
      file,
      {
        ...variableDoubts(inFile)[0]!,
        reach: { paths: [file], ...(!inFile.some(hasUnknownKey) && { fields: [['${']] }) },
      },
    ]),
  )
}
