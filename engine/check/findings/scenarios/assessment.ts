/** What the finding of a scenario rests on: the doubt that could make it false, and the setting of kubefold.yaml that decides. */

import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { ScenarioReport } from '../../../diagnosis/causes/outages/definition.ts'
import { counted } from '../../../std/plural.ts'
import type { OptionalDoubt } from '../../model/findings/doubt.ts'
import { unseen, WHICH_NODES, withEvidence } from '../doubts.ts'

export function doubtOf({ doubt, dependsOnInferredNodes }: ScenarioReport): OptionalDoubt {
  if (dependsOnInferredNodes) return withEvidence(unseen('kubefold inferred the nodes', WHICH_NODES))
  return doubt !== undefined && withEvidence(unseen(doubt))
}

/** The setting of kubefold.yaml on which the result depends, if there is one. */
export function assumptionNoteOf(cause: DisruptionCause): string | undefined {
  if ('inferredNodes' in cause && cause.inferredNodes !== undefined)
    return `This depends on the ${counted(cause.inferredNodes, 'node')} that kubefold inferred. Describe yours with cluster.nodes in kubefold.yaml.`
  if ('startup' in cause && cause.startup) return 'The start-up time comes from images[].startup in kubefold.yaml.'
  const stopsOnSigterm =
    cause.type === 'sidecar-exits-first' || (cause.type === 'early-shutdown' && cause.preStop !== 'no-time')
  if (!stopsOnSigterm || cause.isSigtermKnown) return undefined
  return `This assumes that ${cause.image} stops listening as soon as it receives SIGTERM. If it keeps serving, set images[].onSigterm in kubefold.yaml.`
}
