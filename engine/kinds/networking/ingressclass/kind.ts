/**
 * The IngressClass kind, which names the controller that implements an Ingress.
 *
 * Upstream: pkg/registry/networking/ingressclass, pkg/apis/networking/v1/defaults.go
 */

import { defaulter } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { IngressClass, IngressClassSpec } from '../../../api/types.generated.ts'
import { DEFAULT_INGRESS_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { AGE, age, NAME, NONE, text } from '../../columns.ts'
import { specChanged } from '../../status-strategy.ts'
import { validateIngressClass, validateIngressClassUpdate } from './validate.ts'

const kindOf = ({ apiGroup, kind, name }: NonNullable<IngressClassSpec['parameters']>): string =>
  `${kind}${apiGroup ? `.${apiGroup}` : ''}/${name}`

export const ingressClassKind = defineKind<IngressClass>({
  resource: 'ingressclasses.networking.k8s.io',
  defaults: defaulter<IngressClass>(
    {},
    { spec: defaulter<IngressClassSpec>({}, { parameters: defaulter({ scope: 'Cluster' }) }) },
  ),
  validate: validateIngressClass,
  validateUpdate: validateIngressClassUpdate,
  bumpsGeneration: specChanged,
  columns: [NAME, text('Controller'), text('Parameters'), AGE],
  row: ({ metadata, spec }, nowUnix) => [
    metadata.annotations?.[DEFAULT_INGRESS_CLASS_ANNOTATION] === 'true' ? `${metadata.name} (default)` : metadata.name,
    spec?.controller ?? '',
    spec?.parameters ? kindOf(spec.parameters) : NONE,
    age(metadata.creationTimestamp, nowUnix),
  ],
})
