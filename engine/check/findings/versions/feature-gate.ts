/** The rule `feature-gate`: a field or a value works only with a feature gate that is off by default. */

import type { FindingText, Rule } from '../rule.ts'
import { type UnavailableField, unavailableFieldText } from './version-wording.ts'

export type FeatureGateCause =
  | (UnavailableField & { readonly type: 'dropped-by-gate' })
  /** A HorizontalPodAutoscaler has `minReplicas: 0`. */
  | { readonly type: 'scale-to-zero' }

function describeFeatureGate(cause: FeatureGateCause): FindingText {
  if (cause.type === 'scale-to-zero')
    return {
      message: 'spec.minReplicas: 0 is rejected unless the cluster enables the feature gate HPAScaleToZero',
      fix: 'Set it to at least 1. If your cluster enables the gate, ignore this rule in kubefold.yaml. It is on by default from v1.37 on: add --kubernetes-version.',
    }
  const dropped = cause.valueDescription ? 'value' : 'field'
  return unavailableFieldText(cause, `silently drops this ${dropped}, because the feature gate ${cause.gate} is off`)
}

export const featureGateRule: Rule<FeatureGateCause> = {
  name: 'feature-gate',
  severity: 'warning',
  description: 'A manifest uses a field or a value that works only on a cluster that enables a feature gate.',
  why: 'With the default gates, the API server silently drops the field or rejects the object.',
  fix: 'Remove the setting, or use a version in which the gate is on. If your cluster enables the gate, ignore this rule.',
  describe: describeFeatureGate,
}
