/** What the suspects of all causes are made from. */

import { publicTypeOf, riskTypeOf } from '../../../../diagnosis/causes/outages/catalogue.ts'
import type { Demand } from '../../../../diagnosis/causes/outages/treatment.ts'
import { plainOutageText } from '../../../../diagnosis/causes/outages/wording.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import type { Target } from '../../../fixes/remedies/remedy.ts'
import { namedCause } from '../../../model/findings/named-cause.ts'
import { type FieldPath, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { Subject, Suspect } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'

export interface Blame {
  readonly subject: Subject
  /** The workload that suffers. */
  readonly workload: SubjectWorkload
  readonly target: Target
  /** The subject of the clause: the name of the workload, or `it` if the effect has named it. */
  readonly who: string
  /** Where the diagnosis has found the cause. */
  readonly at: { readonly manifest: Manifest; readonly field: FieldPath }
  readonly demand?: Demand
}

/** Which nodes an inferred cluster has, and how much room is on them, says nothing about the user's. */
export const guessOfNodes = ({ config }: Subject): Pick<Suspect, 'guess'> =>
  config.nodes ? {} : { guess: 'the result depends on the nodes, which kubefold.yaml does not describe' }

export type CauseOfType<Type extends IncidentCause['cause']['type']> = IncidentCause['cause'] & { readonly type: Type }

/**
 * What the risk of a cause has beyond the words of the diagnosis and the remedies of its treatment. Some risks are shown at another
 * `field`, which has to stay, because a baseline records its file.
 */
export type Refinement = Partial<Suspect>

/** @param name That of the workload or Service at which the failure begins. */
export function wordedSuspect(cause: IncidentCause['cause'], at: Blame['at'], name: string, who = name): Suspect {
  const { reason, fix } = plainOutageText(cause, name, who)
  const rootCause = namedCause(publicTypeOf(cause.type), titleOf(at.manifest), at.field)
  return { type: riskTypeOf(cause), rootCause, ...at, cause: reason, fixes: [], suggestion: fix }
}
