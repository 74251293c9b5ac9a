/**
 * The ServiceAccount kind: the identity of a workload. A Pod that names none runs as its namespace's `default`.
 *
 * Upstream: pkg/registry/core/serviceaccount
 */

import { defaultEach, defaulter } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { ServiceAccount } from '../../../api/types.generated.ts'
import { MOUNTABLE_SECRETS_ANNOTATION } from '../../../api/well-known-names.ts'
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

const MOUNTABLE_WARNING = `metadata.annotations[${MOUNTABLE_SECRETS_ANNOTATION}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`

export const serviceAccountKind = defineKind<ServiceAccount>({
  resource: 'serviceaccounts',
  prepareCreate: namesOnly,
  prepareUpdate: namesOnly,
  warnings: ({ metadata }, old) =>
    metadata.annotations?.[MOUNTABLE_SECRETS_ANNOTATION] === undefined ||
    old?.metadata.annotations?.[MOUNTABLE_SECRETS_ANNOTATION] !== undefined
      ? []
      : [MOUNTABLE_WARNING],
  columns: [NAME, AGE],
  row: ({ metadata }, nowUnix) => [metadata.name, age(metadata.creationTimestamp, nowUnix)],
})
