/**
 * The Secret kind: sensitive data such as passwords, keys and tokens. Its type determines the required keys.
 * `stringData` is write-only and is merged into `data`.
 *
 * Upstream: pkg/registry/core/secret, pkg/apis/core/{v1/conversion.go,v1/defaults.go,validation}
 * Left out: the API warning for a TLS key that does not match its certificate (`kubectl create secret tls` does check
 * this).
 */

import { composeDefaulters, defaulter, withField } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { Secret } from '../../../api/types.generated.ts'
import { TLS_SECRET_TYPE } from '../../../api/well-known-names.ts'
import { base64OfText, textOfBase64 } from '../../../std/base64.ts'
import { AGE, age, NAME, text } from '../../columns.ts'
import { validateSecret, validateSecretUpdate } from './validate.ts'

/** `stringData` overrides `data` for the same key. */
function mergeStringData(secret: Secret): Secret {
  const { stringData, ...rest } = secret
  if (!stringData) return secret
  const entries = Object.entries(stringData).map(([key, value]) => [key, base64OfText(value)])
  return withField(rest as Secret, 'data', { ...secret.data, ...Object.fromEntries(entries) })
}

const PEM = '-----BEGIN '

/** Warns about a TLS Secret without PEM data. */
function secretWarnings({ type, data }: Secret): readonly string[] {
  if (type !== TLS_SECRET_TYPE) return []
  const parts = [
    ['certificate', data?.['tls.crt']],
    ['key', data?.['tls.key']],
  ] as const
  const missing = parts.find(([, value]) => !textOfBase64(value ?? '').includes(PEM))
  return missing ? [`tls: failed to find any PEM data in ${missing[0]} input`] : []
}

export const secretKind = defineKind<Secret>({
  resource: 'secrets',
  defaults: composeDefaulters(mergeStringData, defaulter<Secret>({ type: 'Opaque' })),
  validate: validateSecret,
  validateUpdate: validateSecretUpdate,
  warnings: secretWarnings,
  fields: { type: ({ type }) => type ?? '' },
  columns: [NAME, text('Type'), text('Data'), AGE],
  row: ({ metadata, type, data }, nowUnix) => [
    metadata.name,
    type ?? '',
    Object.keys(data ?? {}).length,
    age(metadata.creationTimestamp, nowUnix),
  ],
})
