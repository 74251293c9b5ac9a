/**
 * The Namespace kind: a scope for names, quotas, policies and permissions. Its `kubernetes` finalizer keeps it
 * Terminating until all its objects are deleted.
 *
 * Upstream: pkg/registry/core/namespace, pkg/apis/core/{v1/defaults.go,validation}
 */

import { defaulter, withField } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { Namespace } from '../../../api/types.generated.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { AGE, age, NAME, text } from '../../columns.ts'
import { validateNamespace, validateNamespaceUpdate } from './validate.ts'

/** Adds the name as a label, so that namespace selectors can match it. */
function withNameLabel(namespace: Namespace): Namespace {
  const { name, labels } = namespace.metadata
  if (!name || labels?.[NAMESPACE_NAME_LABEL] === name) return namespace
  const metadata = withField(namespace.metadata, 'labels', { ...labels, [NAMESPACE_NAME_LABEL]: name })
  return withField(namespace, 'metadata', metadata)
}

const withPhase = defaulter<Namespace>({}, { status: defaulter({ phase: 'Active' }) })

function prepareCreate(namespace: Namespace): Namespace {
  const finalizers = namespace.spec?.finalizers ?? []
  const spec = finalizers.includes('kubernetes') ? namespace.spec : { finalizers: [...finalizers, 'kubernetes'] }
  return withField(withField(namespace, 'spec', spec), 'status', { phase: 'Active' })
}

/** `spec.finalizers` can change only through the `finalize` subresource. */
function prepareUpdate(namespace: Namespace, old: Namespace, subresource: string): Namespace {
  if (subresource === 'finalize') return withField(namespace, 'status', old.status)
  const prepared = withField(namespace, 'spec', old.spec)
  return subresource === 'status' ? prepared : withField(prepared, 'status', old.status)
}

export const namespaceKind = defineKind<Namespace>({
  resource: 'namespaces',
  defaults: (namespace) => withPhase(withNameLabel(namespace)),
  prepareCreate,
  beginCreate: withNameLabel,
  prepareUpdate,
  nameFormat: dnsLabel,
  validate: validateNamespace,
  validateUpdate: validateNamespaceUpdate,
  fields: { 'status.phase': ({ status }) => status?.phase ?? '' },
  columns: [NAME, text('Status'), AGE],
  row: ({ metadata, status }, nowUnix) => [
    metadata.name,
    status?.phase ?? '',
    age(metadata.creationTimestamp, nowUnix),
  ],
})
