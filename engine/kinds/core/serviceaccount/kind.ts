/**
 * The ServiceAccount kind: the identity of a workload. A Pod that names none runs as its namespace's `default`.
 *
 * Upstream: pkg/registry/core/serviceaccount
 */

import { defaultEach, defaulter } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { ServiceAccount } from '../../../api/types.generated.ts'
import { AGE, age, NAME } from '../../columns.ts'

/** Keeps only the names in `secrets`. */
const namesOnly = defaulter<ServiceAccount>(
  {},
  {
    secrets: defaultEach((secret) => {
      if (!secret.name) return {}
      return Object.keys(secret).length === 1 ? secret : { name: secret.name }
    }),
  },
)

const MOUNTABLE = 'kubernetes.io/enforce-mountable-secrets'
const MOUNTABLE_WARNING = `metadata.annotations[${MOUNTABLE}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`

export const serviceAccountKind = defineKind<ServiceAccount>({
  resource: 'serviceaccounts',
  prepareCreate: namesOnly,
  prepareUpdate: namesOnly,
  warnings: ({ metadata }, old) =>
    metadata.annotations?.[MOUNTABLE] === undefined || old?.metadata.annotations?.[MOUNTABLE] !== undefined
      ? []
      : [MOUNTABLE_WARNING],
  columns: [NAME, AGE],
  row: ({ metadata }, nowUnix) => [metadata.name, age(metadata.creationTimestamp, nowUnix)],
})
