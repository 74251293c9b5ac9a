/** Asks the engine's diagnosis, which knows nothing of the shop, and puts its answers into the result of a trial. */

import type { KubeObject } from '../../../engine/api/object.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import { isTransient } from '../../../engine/diagnosis/causes/lookup.ts'
import { diagnose } from '../../../engine/diagnosis/diagnose.ts'
import type { Cause } from '../../../engine/diagnosis/model/cause.ts'
import { type Link, rootOf } from '../../../engine/diagnosis/model/chain.ts'
import { referenceTo, type Subject } from '../../../engine/diagnosis/model/subject.ts'
import { wordingOf } from '../../../engine/diagnosis/text/texts.ts'
import { listObjects } from '../../../engine/etcd/store.ts'
import type { TrialCause } from '../result.ts'
import type { ShopFiles } from '../stages.ts'

export const about = (resource: string, object: KubeObject): Subject => ({
  type: 'object',
  object: referenceTo(resource, object),
})

export const rootsOf = (world: World, subject: Subject): readonly Link[] =>
  diagnose(world, subject)
    .map(rootOf)
    .filter(({ cause }) => cause.type !== 'unknown' && !isTransient(cause))

/** A trial is over when its result is read, so the fix is given at once. */
export function trialCause(root: Link): TrialCause {
  const en = wordingOf(root, 'en')
  const zhCn = wordingOf(root, 'zh-cn')
  return { text: { en: `${en.statement} ${en.fix ?? ''}`.trim(), 'zh-cn': zhCn.statement + (zhCn.fix ?? '') } }
}

/** The first root cause of the subjects, or the first of one of the given types. */
export function firstCause(
  world: World,
  subjects: readonly Subject[],
  types?: readonly Cause['type'][],
): TrialCause | undefined {
  const root = subjects
    .flatMap((subject) => rootsOf(world, subject))
    .find(({ cause }) => types?.includes(cause.type) ?? true)
  return root && trialCause(root)
}

/** The first root cause of the shop's objects of these resources. */
export const faultIn = (world: World, resources: readonly string[]): TrialCause | undefined =>
  firstCause(
    world,
    resources.flatMap((resource) =>
      listObjects(storeOf(world), resource, 'default').map((object) => about(resource, object)),
    ),
  )

export const asList = (cause: TrialCause | undefined): readonly TrialCause[] => (cause ? [cause] : [])

/** A kustomization and its JSON patches are not objects. */
const isNoObject = ({ cause }: Link): boolean =>
  cause.type === 'manifest-mistake' && ['not-an-object', 'missing-header'].includes(cause.mistake.type)

export const mistakesInFiles = (world: World, files: ShopFiles, isKustomization: boolean): readonly TrialCause[] =>
  Object.entries(files)
    .filter(([name]) => /\.(ya?ml|json)$/.test(name))
    .flatMap(([name, text]) => rootsOf(world, { type: 'manifest', text, path: `shop/${name}` }))
    .filter((root) => !(isKustomization && isNoObject(root)))
    .map(trialCause)
