/**
 * Says what the finding of a scenario, such as a simulated drain, has had to assume. For example, a drain may cause an
 * outage only with the nodes that kubefold inferred.
 *
 * `doubtOf` makes such a finding a warning instead of an error, and `assumptionNoteOf` tells the user which setting of
 * kubefold.yaml would replace the assumption.
 */

import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { ScenarioReport } from '../../../diagnosis/causes/outages/definition.ts'
import { counted } from '../../../std/plural.ts'
import type { OptionalDoubt } from '../../model/findings/doubt.ts'
import { unseen, WHICH_NODES, withEvidence } from '../doubts.ts'

/**
 * Returns the doubt of the finding, which is something that could make it false, and which lowers an error to a
 * warning. It is either that the real nodes may differ from the inferred ones, or the clause that the cause itself
 * gives. The result is false if there is neither.
 *
 * `unseen` creates a doubt about something that the files do not show. `withEvidence` adds that the files speak for the
 * finding all the same, so that reports still show it in full.
 */
export function doubtOf({ doubt, dependsOnInferredNodes }: ScenarioReport): OptionalDoubt {
  if (dependsOnInferredNodes) return withEvidence(unseen('kubefold inferred the nodes', WHICH_NODES))
  return doubt !== undefined && withEvidence(unseen(doubt))
}

/** Returns a sentence that names the setting of kubefold.yaml on which the result depends, if there is one. */
export function assumptionNoteOf(cause: DisruptionCause): string | undefined {
  if ('inferredNodes' in cause && cause.inferredNodes !== undefined)
    return `This depends on the ${counted(cause.inferredNodes, 'node')} that kubefold inferred. Describe yours with cluster.nodes in kubefold.yaml.`
  if ('startup' in cause && cause.startup) return 'The start-up time comes from images[].startup in kubefold.yaml.'
  // These causes assume that the program stops on SIGTERM. The exception is `no-time`, which means that the grace
  // period is 0 or ends before the preStop hook does. The container is then killed whatever it does on SIGTERM.
  const stopsOnSigterm =
    cause.type === 'sidecar-exits-first' || (cause.type === 'early-shutdown' && cause.preStop !== 'no-time')
  if (!stopsOnSigterm || cause.isSigtermKnown) return undefined
  return `This assumes that ${cause.image} stops listening as soon as it receives SIGTERM. If it keeps serving, set images[].onSigterm in kubefold.yaml.`
}
