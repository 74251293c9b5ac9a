/** Makes one mistake at a time in the solution of a promise, in the files that a learner can edit. */
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { applyMutation } from '../../engine/check/mutations/mutation.ts'
import { listMutations } from '../../engine/check/mutations/mutations.ts'
import { listWeakenings } from '../../engine/check/mutations/weaken/weakenings.ts'
import { distinctBy } from '../../engine/std/lists.ts'
import { formatYaml } from '../../engine/std/yaml.ts'
import type { Files, PromiseTask } from '../../exercises/promises/task.ts'

interface MutatedFile {
  readonly description: string
  readonly text: string
}

export interface SolutionMutant {
  readonly description: string
  readonly repair: Files
}

const SEED = 1

/** The fields that get another value, besides those that are always mutated. */
const NAMED_FIELDS: ReadonlySet<string> = new Set(['path', 'port', 'mountPath', 'image', 'storageClassName'])

function objectMutants(name: string, text: string): readonly MutatedFile[] {
  const objects = readManifests(text, name).manifests.map(({ object }) => object)
  const breaking = listMutations(objects, SEED).filter(({ isBreaking, isRejected }) => isBreaking && !isRejected)
  return [...breaking, ...listWeakenings(objects, NAMED_FIELDS)].map((mutation) => ({
    description: mutation.description,
    text: applyMutation(objects, mutation)
      .map((object) => formatYaml(object))
      .join('---\n'),
  }))
}

/** A pause is lengthened, because a loop without one does the same, only far more often. Any other line is left out. */
const lineMutant = (text: string, line: string): MutatedFile =>
  /^\s*sleep \d+$/.test(line)
    ? { description: `with ${line.trim()}h`, text: text.replace(`${line}\n`, `${line}h\n`) }
    : { description: `without ${line.trim()}`, text: text.replace(`${line}\n`, '') }

const lineMutants = (text: string, part: string): readonly MutatedFile[] =>
  part
    .split('\n')
    .filter((line) => /^\s*[^\s#]/.test(line))
    .map((line) => lineMutant(text, line))

/** The mutations of objects do not look into a kustomization or a script, which in a manifest is a final block of text. */
function fileMutants(name: string, text: string): readonly MutatedFile[] {
  if (!/^kind:/m.test(text)) return lineMutants(text, text)
  const [, script = ''] = text.split(' |\n')
  return [...objectMutants(name, text), ...lineMutants(text, script)]
}

export function solutionMutantsOf({ solution }: PromiseTask): readonly SolutionMutant[] {
  const mutants = Object.entries(solution).flatMap(([name, original]) =>
    fileMutants(name, original).map(({ description, text }) => ({
      description,
      repair: { ...solution, [name]: text },
    })),
  )
  return distinctBy(mutants, ({ description }) => description)
}
