/**
 * The Ingress kind, which routes external HTTP requests to Services by host and path.
 *
 * Upstream: pkg/registry/networking/ingress
 */

import { defineKind } from '../../../api/kind.ts'
import type { Ingress, IngressRule, IngressStatus } from '../../../api/types.generated.ts'
import { loadBalancerWarnings } from '../../../api/validate/ip-warnings.ts'
import { INGRESS_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { AGE, age, NAME, NONE, text } from '../../columns.ts'
import { preserveSpecOrStatus, specChanged, withoutStatus } from '../../status-strategy.ts'
import { validateIngress, validateIngressUpdate } from './validate.ts'

const MAX_HOSTS = 3

/** Rules without a host are not listed next to named hosts, but count toward "more". */
function hosts(rules: readonly IngressRule[]): string {
  const named = rules.filter(({ host }) => host).slice(0, MAX_HOSTS)
  const hasMore = named.length === MAX_HOSTS && named.at(-1) !== rules.at(-1)
  const shown = named.map(({ host }) => host).join(',') || '*'
  return hasMore ? `${shown} + ${rules.length - MAX_HOSTS} more...` : shown
}

const addresses = (status: IngressStatus | undefined): string =>
  (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname || '').join(',')

const CLASS_ANNOTATION_WARNING = `annotation "${INGRESS_CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`

export const ingressKind = defineKind<Ingress>({
  resource: 'ingresses.networking.k8s.io',
  prepareCreate: withoutStatus<Ingress>({ loadBalancer: {} }),
  prepareUpdate: preserveSpecOrStatus,
  validate: validateIngress,
  validateUpdate: validateIngressUpdate,
  statusWarnings: loadBalancerWarnings,
  warnings: ({ metadata, spec }, old) =>
    !old && metadata.annotations?.[INGRESS_CLASS_ANNOTATION] !== undefined && spec?.ingressClassName === undefined
      ? [CLASS_ANNOTATION_WARNING]
      : [],
  bumpsGeneration: specChanged,
  columns: [NAME, ...['Class', 'Hosts', 'Address', 'Ports'].map(text), AGE],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    spec?.ingressClassName ?? NONE,
    hosts(spec?.rules ?? []),
    addresses(status),
    spec?.tls?.length ? '80, 443' : '80',
    age(metadata.creationTimestamp, nowUnix),
  ],
})
