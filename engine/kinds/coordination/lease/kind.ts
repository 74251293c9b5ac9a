/**
 * The Lease kind: a lock that expires unless its holder renews it. Leases carry node heartbeats and leader election.
 *
 * Upstream: pkg/registry/coordination/lease, pkg/apis/coordination/validation
 */

import { withField } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { Lease } from '../../../api/types.generated.ts'
import { AGE, age, NAME, text } from '../../columns.ts'
import { validateLease } from './validate.ts'

/** Coordinated leader election is off by default: its two fields are dropped. */
function dropCoordinatedElectionFields(lease: Lease): Lease {
  const { spec } = lease
  if (spec?.strategy === undefined && spec?.preferredHolder === undefined) return lease
  const { strategy: _strategy, preferredHolder: _holder, ...kept } = spec
  return withField(lease, 'spec', kept)
}

export const leaseKind = defineKind<Lease>({
  resource: 'leases.coordination.k8s.io',
  createsOnUpdate: true,
  needsResourceVersion: true,
  plainFinalizers: true,
  withoutDisabled: dropCoordinatedElectionFields,
  validate: validateLease,
  validateUpdate: validateLease,
  columns: [NAME, text('Holder'), AGE],
  row: ({ metadata, spec }, nowUnix) => [
    metadata.name,
    spec?.holderIdentity ?? '',
    age(metadata.creationTimestamp, nowUnix),
  ],
})
