/** Turns an answer of the diagnosis, which has both languages, into the reason of a story. */

import type { KubeObject } from '../../../../api/object.ts'
import { kindOfObject, resourceNameOf } from '../../../../api/schema-table.ts'
import type { World } from '../../../../cluster/world.ts'
import { type Chain, isFault, type Link, rootOf } from '../../../../diagnosis/model/chain.ts'
import { type ObjectReference, referenceTo, type Subject } from '../../../../diagnosis/model/subject.ts'
import { diagnosisPart } from '../../../../diagnosis/part.ts'
import type { Reason } from './model.ts'
import { fieldSubject, say } from './sentences.ts'

export function reasonOfChain(world: World, chain: Chain): Reason {
  const english = diagnosisPart().answerOf(chain, 'en')
  const chinese = diagnosisPart().answerOf(chain, 'zh-cn')
  const { object, field } = rootOf(chain)
  return {
    cause: say(english.cause, chinese.cause),
    cure: english.fix && chinese.fix ? say(english.fix, chinese.fix) : undefined,
    subjects: object ? [fieldSubject(world, object, field)] : [],
  }
}

/** A node that is down is the fault that was injected, and a gap is a limit of the simulation. No manifest changes either. */
const isActionable = ({ cause: { type }, object }: Link): boolean =>
  type !== 'unknown' && !type.startsWith('gap-') && object?.kind !== 'Node'

export const lastingChains = (world: World, subject: Subject): readonly Chain[] =>
  diagnosisPart()
    .diagnose(world, subject)
    .filter((chain) => isFault(chain) && isActionable(rootOf(chain)))

const MAX_DIAGNOSED = 10

const referencesTo = (objects: readonly KubeObject[]): readonly ObjectReference[] =>
  objects.slice(0, MAX_DIAGNOSED).flatMap((object) => {
    const served = kindOfObject(object.apiVersion, object.kind)
    return served ? referenceTo(resourceNameOf(served), object) : []
  })

export function diagnosedReason(world: World, objects: readonly KubeObject[]): Reason | undefined {
  for (const object of referencesTo(objects)) {
    const [chain] = lastingChains(world, { type: 'object', object })
    if (chain) return reasonOfChain(world, chain)
  }
  return undefined
}

/** They are no faults, but each keeps something from happening. */
const BLOCKING_STATES: readonly Link['cause']['type'][] = [
  'observed-update-held',
  'observed-paused',
  'observed-suspended',
  'observed-node-skipped',
  'observed-autoscaler-limited',
  'observed-file-outdated',
  'observed-file-changed',
  'observed-variable-added',
  'app-variable-outdated',
]

export function observedReason(world: World, objects: readonly KubeObject[]): Reason | undefined {
  const chain = diagnosisPart()
    .observationsOf(world, referencesTo(objects))
    .find((one) => BLOCKING_STATES.includes(rootOf(one).cause.type))
  return chain && reasonOfChain(world, chain)
}
