/**
 * The Ingress kind, which routes external HTTP requests to Services by host and path.
 *
 * Upstream: pkg/registry/networking/ingress
 */
import { defineKind } from '../../../api/kind.ts'
import type { Ingress, IngressRule, IngressStatus } from '../../../api/types.generated.ts'
import { AGE, age, NAME, NONE, text } from '../../columns.ts'
import { specChanged, twoDoors, withoutStatus } from '../../doors.ts'
import { validateIngress, validateIngressUpdate } from './validate.ts'

const MOST_HOSTS = 3

/** Rules without a host are not listed next to named hosts, but count toward "more". */
function hosts(rules: readonly IngressRule[]): string {
  const named = rules.filter(({ host }) => host).slice(0, MOST_HOSTS)
  const isMore = named.length === MOST_HOSTS && named.at(-1) !== rules.at(-1)
  const shown = named.map(({ host }) => host).join(',') || '*'
  return isMore ? `${shown} + ${rules.length - MOST_HOSTS} more...` : shown
}

const addresses = (status: IngressStatus | undefined): string =>
  (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname || '').join(',')

const CLASS = 'kubernetes.io/ingress.class'
const OLD_CLASS = `annotation "${CLASS}" is deprecated, please use 'spec.ingressClassName' instead`

export const ingressKind = defineKind<Ingress>({
  resource: 'ingresses.networking.k8s.io',
  prepareCreate: withoutStatus<Ingress>({ loadBalancer: {} }),
  prepareUpdate: twoDoors,
  validate: validateIngress,
  validateUpdate: validateIngressUpdate,
  warnings: ({ metadata, spec }, old) =>
    !old && metadata.annotations?.[CLASS] !== undefined && spec?.ingressClassName === undefined ? [OLD_CLASS] : [],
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
