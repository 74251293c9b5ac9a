/**
 * Decides what follows from a link whose target is not in the input. The cluster may have the target all the same, so its absence is an
 * error only with evidence. Every rule and lint that says that something is missing collects that evidence, and asks here.
 */

import { breaksLink, type LinkChange } from '../../model/objects/link-change.ts'

export interface AbsenceEvidence {
  /** The input has the target, except for a typo in its name or its namespace. A second object with that spelling is unlikely. */
  readonly hasSlip?: boolean | undefined
  /** What the change under test does to a link that resolved in the base. */
  readonly change?: LinkChange | undefined
  /** The input has what was probably meant, such as an object with a related name or with similar labels. */
  readonly hasNearMiss: boolean
  /** A list that has every object of its kind lacks it. */
  readonly isKnownAbsent: boolean
  /** The input would normally define it. That only suggests a mistake. */
  readonly isExpected?: boolean
  /** Something that was not read, such as an operator or a person, may well create it. */
  readonly mayBeCreated: boolean
}

/** With `warning` and `assumption`, the check goes on as if the object existed. */
export type AbsenceVerdict = 'error' | 'warning' | 'assumption'

/**
 * Weighs the evidence about a missing target. Its callers collect that evidence as follows.
 *
 * A slip in the namespace counts only if both namespaces are written. With `--base`, a link that stops resolving is an
 * error. It is only a warning if the old target stays in the cluster, as after `kubectl apply`, or if an operator or
 * another application takes it over. A target that is renamed while a reference keeps its old name is still an error.
 *
 * ConfigMaps and workloads are rarely created by hand, so weaker evidence makes an error for them, unless an operator
 * may create the target:
 * - The input has an unused object whose name differs by a prefix or a suffix, or Pods whose labels almost match the
 *   selector of a Service.
 * - A chart uses an object that is named after its release, and does not render it.
 * - Flux or Argo CD deploys other objects of that kind to the namespace. This does not apply in kube-system, or to a
 *   ConfigMap that another application or a known platform provides.
 *
 * An application can work without some links, so these stay warnings or advice:
 * - the Service of a StatefulSet whose Pods do not name each other, and a webhook with `failurePolicy: Ignore`;
 * - a subject, a policy, a budget or a monitor that is left over;
 * - a pull Secret that a change deletes or that self-contained files lack, because public images need none;
 * - an unknown port name in a liveness probe, which the kubelet never runs;
 * - an Ingress that names the `targetPort` of its Service, which ingress-nginx accepts;
 * - a port number that no container declares, because the program may listen on it all the same.
 */
export function judgeAbsence(evidence: AbsenceEvidence): AbsenceVerdict {
  if (evidence.hasSlip || breaksLink(evidence.change)) return 'error'
  if (evidence.hasNearMiss || evidence.isKnownAbsent) return evidence.mayBeCreated ? 'warning' : 'error'
  return evidence.isExpected || evidence.change ? 'warning' : 'assumption'
}
