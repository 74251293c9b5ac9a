/** The rule `no-endpoints`: the selector of a Service matches no Pod template of the input. */

import { labelPairsText } from '../../../api/selector.ts'
import { addToAssumed } from '../assume-fix.ts'
import { mayExist, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { type AbsenceProof, citing } from './absence-proof.ts'

type LabelValues = Readonly<Record<string, string>>

/** A workload whose Pods the selector was probably meant for, by its title. */
export type IntendedBackend =
  | { readonly type: 'similar-labels'; readonly workload: string; readonly labels: LabelValues }
  | { readonly type: 'other-namespace'; readonly workload: string }

export interface NoEndpointsCause extends AbsenceProof {
  readonly type: 'selector-matches-no-pod'
  /** `Endpoints shop/web`: the name under which the user can say that the Pods exist. */
  readonly endpoints: string
  readonly selector: LabelValues
  /** Something outside the input may create the Pods. */
  readonly isAssumedToExist: boolean
  readonly intended: IntendedBackend | undefined
}

function serviceSelectorFix({ intended, endpoints }: NoEndpointsCause): string {
  switch (intended?.type) {
    case 'similar-labels':
      return `Did you mean the Pods of ${intended.workload}, which are labelled ${labelPairsText(intended.labels)}?`
    case 'other-namespace':
      return `A Service selects only Pods of its own namespace. Did you mean ${intended.workload}?`
    case undefined:
      return `Set the selector to labels of the Pod template. If the Pods are deployed separately, ${addToAssumed(endpoints)}.`
  }
}

const describeNoEndpoints = (cause: NoEndpointsCause): FindingText => ({
  doubt: cause.isAssumedToExist && withEvidence(mayExist(cause.endpoints), Boolean(cause.intended ?? cause.change)),
  message: `spec.selector (${labelPairsText(cause.selector)}) matches no Pod, so the Service has no endpoints`,
  ...citing(cause),
  fix: serviceSelectorFix(cause),
})

export const noEndpointsRule: Rule<NoEndpointsCause> = {
  name: 'no-endpoints',
  severity: 'error',
  description: 'The selector of a Service matches no Pod.',
  why: 'The Service has no endpoints, so every request to it fails. Its Pods may be deployed separately, so kubefold reports an error only if it has a reason to think that the selector is wrong, such as a workload in your files whose labels almost match.',
  fix: "Set the selector to labels of the workload's Pod template. If the Pods are deployed separately, name the Endpoints of the Service under cluster.assume in kubefold.yaml.",
  requires: ['simulation'],
  describe: describeNoEndpoints,
}
