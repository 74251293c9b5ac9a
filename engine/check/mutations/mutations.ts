/** Lists and samples the mutations of applications. They show whether a verdict can fail, and whether it fails without a reason. */
import { draw } from '../../std/draw.ts'
import { groupBy } from '../../std/group-by.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { distinctBy, interleave } from '../../std/lists.ts'
import { nameMutations } from './break-names.ts'
import { serviceMutations } from './break-services.ts'
import { workloadMutations } from './break-workloads.ts'
import { harmlessMutations } from './harmless.ts'
import type { Mutation } from './mutation.ts'
import { readOriginal } from './original.ts'

const GENERATORS = [nameMutations, serviceMutations, workloadMutations, harmlessMutations]

/** Every mutation that applies to a complete, working application. The seed chooses the wrong names and ports. */
export function listMutations(objects: readonly JsonObject[], seed: number): readonly Mutation[] {
  const original = readOriginal(objects, seed)
  const byTitle = groupBy(original.entries, ({ title }) => title)
  // If an object is listed twice, the other copy may undo the change.
  const isRepeated = ({ object }: Mutation): boolean => object !== undefined && byTitle.get(object)!.length > 1
  const mutations = GENERATORS.flatMap((generate) => generate(original)).filter((mutation) => !isRepeated(mutation))
  return distinctBy(mutations, ({ description }) => description)
}

export interface ApplicationMutation {
  readonly application: string
  readonly mutation: Mutation
}

/** The types take turns, and so do the applications within a type. A larger sample starts with the smaller one. */
export function sampleMutations(
  candidates: readonly ApplicationMutation[],
  seed: number,
  count: number,
): readonly ApplicationMutation[] {
  type Group = readonly ApplicationMutation[]
  const shuffledGroups = (group: Group, keyOf: (one: ApplicationMutation) => string): readonly Group[] =>
    [...groupBy(group, keyOf)]
      .sort(([a], [b]) => draw(seed, 'sample', a) - draw(seed, 'sample', b))
      .map(([, members]) => members)
  const shuffled = shuffledGroups(
    candidates,
    ({ application, mutation }) => `${application} ${mutation.description}`,
  ).flat()
  const byType = shuffledGroups(shuffled, ({ mutation }) => mutation.type).map((ofType) =>
    interleave(shuffledGroups(ofType, ({ application, mutation }) => `${application} ${mutation.type}`)),
  )
  return interleave(byType).slice(0, count)
}
