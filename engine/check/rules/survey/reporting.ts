/**
 * Says how the checker reports each root cause of a survey. A cause that is not listed gives no finding, because it may follow from what the
 * simulation lacks, such as a controller, a load balancer or the data on a volume.
 */

import type { Cause } from '../../../diagnosis/model/cause.ts'

export interface Reporting {
  readonly causes: readonly Cause['type'][]
  /** Whether an instance of those causes is meant. By default, each is. */
  readonly appliesTo?: (cause: Cause) => boolean
  /** The rules and lints that find the same fault in the manifests. */
  readonly rules: readonly string[]
  /** The diagnosis says more than those do, so its sentence is added to their finding. */
  readonly addsDetail?: true
  /** Those of `rules` that see only a symptom, and would advise changing a field that is right. */
  readonly replacesFixOf?: readonly string[]
  /** What must be known for it to become a finding of `not-working`, if none of those reports it. Without this, it never does. */
  readonly needs?: 'manifests' | 'values' | 'nodes' | 'all-objects'
}

const POLICY_LINTS = ['blocked-connection', 'blocked-dns', 'blocked-port', 'mistaken-peer', 'unknown-policy-port']

const PORT_LINTS = ['closed-target-port', 'undeclared-target-port', 'unknown-port-name']

const REPORTINGS: readonly Reporting[] = [
  { causes: ['service-selector-mismatch', 'service-selects-nothing'], rules: ['no-endpoints'] },
  { causes: ['service-target-port-closed', 'service-target-port-undeclared'], rules: PORT_LINTS },
  {
    causes: ['service-selects-foreign-pod'],
    rules: ['service-selects-other-pods', ...PORT_LINTS],
    addsDetail: true,
    replacesFixOf: PORT_LINTS,
  },
  { causes: ['pod-port-on-loopback'], rules: ['loopback-listener'] },
  {
    causes: ['app-unknown-host', 'service-port-unknown', 'service-headless-port', 'dns-policy-skips-cluster-dns'],
    rules: ['unknown-service-address'],
  },
  {
    causes: ['dns-search-domains-missing', 'name-under-other-service', 'service-wrong-protocol'],
    rules: ['unknown-service-address'],
    needs: 'manifests',
  },
  {
    causes: ['route-backend-missing', 'route-backend-port-unknown'],
    rules: ['missing-ingress-backend', 'missing-route-backend'],
  },
  { causes: ['webhook-service-missing', 'webhook-port-missing'], rules: ['missing-webhook-service'] },
  { causes: ['probe-wrong-port', 'probe-port-name-unknown'], rules: ['unserved-probe-port', 'unknown-probe-port'] },
  // A stand-in replaces a model whose exec probe fails, but it would hide the server's own answer.
  {
    causes: ['probe-command-fails'],
    appliesTo: (cause) => 'isLoginRefused' in cause,
    rules: ['not-ready'],
    needs: 'values',
  },
  { causes: ['budget-allows-no-disruption'], rules: ['blocked-drain'] },
  { causes: ['budget-selects-no-pod'], rules: ['budget-selects-no-pods'] },
  { causes: ['policy-selector-mismatch', 'policy-selects-nothing'], rules: ['policy-selects-no-pods'] },
  { causes: ['policy-blocks-connection'], rules: POLICY_LINTS, needs: 'all-objects' },
  {
    causes: [
      'policy-allows-other-port',
      'policy-label-not-on-pods',
      'policy-namespace-labels-differ',
      'policy-peer-in-other-namespace',
      'policy-peer-labels-differ',
    ],
    rules: POLICY_LINTS,
    addsDetail: true,
    needs: 'all-objects',
  },
  {
    causes: [
      'rbac-binding-in-other-namespace',
      'rbac-missing-role',
      'rbac-needs-cluster-binding',
      'rbac-no-binding',
      'rbac-no-rule',
      'rbac-other-service-account',
      'rbac-rule-lacks',
      'rbac-wrong-subject',
    ],
    rules: ['missing-role', 'missing-subject', 'unknown-resource', 'cluster-resource-in-role-binding'],
    needs: 'all-objects',
  },
  { causes: ['app-data-outside-volume'], rules: ['data-not-on-volume'] },
  { causes: ['app-credential-newline', 'app-root-password-newline'], rules: ['stray-whitespace'], needs: 'values' },
  {
    causes: ['app-credential-differs', 'app-credential-encoded', 'app-variable-overridden', 'app-service-link'],
    rules: [],
    needs: 'values',
  },
  {
    causes: ['app-independent-servers', 'app-writes-reach-replica', 'job-held-by-sidecar', 'service-without-selector'],
    rules: [],
    needs: 'manifests',
  },
  { causes: ['service-local-traffic-policy'], rules: [], needs: 'nodes' },
]

export const reportingOf = (cause: Cause): Reporting | undefined =>
  REPORTINGS.find(({ causes, appliesTo }) => causes.includes(cause.type) && (appliesTo?.(cause) ?? true))
