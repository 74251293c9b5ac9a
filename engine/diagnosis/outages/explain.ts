/**
 * Why was it down? Scenarios, upgrades and Checks observe a symptom, and ask here for its cause. The answer is read from the worlds
 * before and after the disruption, and no time is simulated.
 *
 * Each answer is a typed cause, with the object and the field to change. The checker finds that field in a file (`locate.ts` in its
 * `rules/scenarios/` and `rules/upgrade/`), and writes the text. The browser's part `diagnosis` does not import this folder.
 *
 * - `explainOutage` takes one workload and a symptom, such as a refused eviction. The lint `stuck-rollout` shares `stallCause` with it.
 * - `explainAddressOutage` takes a Service port or a route that an upgrade interrupts.
 * - `explainIncident` takes the stages of a Check's run with traffic. It derives the symptoms from them, and adds the causes that only load
 *   shows.
 */

import {
  dnsReadinessCause,
  dnsRestartCause,
  probeKillCause,
  pullPolicyCause,
  readinessCause,
  shutdownCause,
  sidecarCause,
  undetectedHangCause,
} from './containers.ts'
import { blockedEvictionCause } from './evictions.ts'
import type { WorkloadOutage } from './outage.ts'
import { evictionCause, onlyPodCause, redundancyCause } from './placement.ts'
import { refusalCause, schedulingCause, stallCause } from './replacements.ts'
import { rolloutCause, scaleResetCause } from './rollout.ts'

/** The explainer of each symptom. Its second parameter is what the observer has to know about that symptom. */
const EXPLAINERS = {
  // No replica was left.
  'down-in-rollout': rolloutCause,
  'down-with-domain': redundancyCause,
  'down-with-pod': onlyPodCause,
  'down-after-evictions': evictionCause,
  'down-without-dns': dnsReadinessCause,

  // A Pod received requests that it did not answer.
  stopped: shutdownCause,
  'not-listening': readinessCause,
  'sidecar-down': sidecarCause,
  hung: undetectedHangCause,

  // A container did not stay up, or did not come back.
  restarted: probeKillCause,
  'restarted-without-dns': dnsRestartCause,
  'crashed-without-registry': pullPolicyCause,

  // An operation did not finish, or the workload did not recover.
  'not-replaced': stallCause,
  'creation-refused': refusalCause,
  unschedulable: schedulingCause,
  'eviction-refused': blockedEvictionCause,
  'applied-again': scaleResetCause,
}

type Explainers = typeof EXPLAINERS

export type WorkloadSymptom = {
  [Type in keyof Explainers]: { readonly type: Type } & (Parameters<Explainers[Type]> extends [unknown, infer Details]
    ? Details
    : unknown)
}[keyof Explainers]

/** The causes that a symptom can have. It includes undefined if the workload may be free of blame. */
export type ExplanationOf<Observed extends WorkloadSymptom> = ReturnType<Explainers[Observed['type']]>

export function explainOutage<Observed extends WorkloadSymptom>(
  outage: WorkloadOutage,
  symptom: Observed,
): ExplanationOf<Observed> {
  const explain: (outage: WorkloadOutage, symptom: never) => unknown = EXPLAINERS[symptom.type]
  return explain(outage, symptom as never) as ExplanationOf<Observed>
}
