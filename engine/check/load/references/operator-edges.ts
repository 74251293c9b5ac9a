/**
 * Reads the edges of the custom resources and annotations of well-known operators.
 *
 * Upstream: the CRDs of cert-manager, the Prometheus Operator, the Vertical Pod Autoscaler, KEDA and the External Secrets Operator
 */

import { CA_INJECTORS } from '../../knowledge/ca-injectors.ts'
import { MONITORS } from '../../knowledge/monitors.ts'
import { OPERATOR_REFERENCES, type OperatorReference } from '../../knowledge/operator-references.ts'
import { groupOf, kindOf, namespaceOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import { scaleTargetEdges, specFieldOf } from './built-in-edges.ts'
import type { Edge, ReferenceByName, ReferencePurpose, ScrapedPort } from './edge.ts'
import {
  fieldAt,
  itemsAt,
  portAt,
  referenceByName,
  rootFieldOf,
  selectorIn,
  stringAt,
  stringFieldAt,
  stringsAt,
  type UntypedField,
} from './fields.ts'

export const CERT_MANAGER = 'cert-manager.io'

const certManagerAnnotation = ({ object }: Manifest, name: string): UntypedField =>
  fieldAt(rootFieldOf(object), 'metadata', 'annotations', `${CERT_MANAGER}/${name}`)

/** These operators have a namespaced kind and a cluster-scoped one, whose name begins with `Cluster`. */
const scopedEdges = (
  from: Manifest,
  purpose: ReferencePurpose,
  name: UntypedField,
  kind: string,
  group: string,
): readonly ReferenceByName[] =>
  referenceByName(name, { kind, group, namespace: kind.startsWith('Cluster') ? '' : namespaceOf(from) }).map((one) => ({
    ...one,
    from,
    purpose,
  }))

/**
 * `mapping` is one reference in a manifest, such as an `issuerRef`, and `row` describes it. With `hasKindField` or `hasGroupField` it
 * may override the default `target`. With `selectsKey` it also names a key of the target.
 */
function edgesOfMapping(from: Manifest, row: OperatorReference, mapping: UntypedField): readonly ReferenceByName[] {
  const { purpose, nameField = 'name', target } = row
  // A kind of another API group, such as an external issuer of cert-manager, is not followed.
  if (row.hasGroupField && (stringAt(mapping, 'group') ?? target.group) !== target.group) return []
  const kind = (row.hasKindField && stringAt(mapping, 'kind')) || target.kind
  const edges = scopedEdges(from, purpose, fieldAt(mapping, nameField), kind, target.group)
  if (!row.selectsKey) return edges
  const key = stringFieldAt(mapping, 'key')
  const isOptional = fieldAt(mapping, 'optional').value === true
  return edges.map((edge) => ({ ...edge, keys: key ? [key] : [], isOptional }))
}

/** The edges that the table of operators' references describes. */
export const operatorReferenceEdges = (from: Manifest): readonly ReferenceByName[] =>
  OPERATOR_REFERENCES.filter(({ group, kind }) => kind === kindOf(from) && group === groupOf(from)).flatMap((row) => {
    const starts = row.list ? itemsAt(specFieldOf(from), row.list) : [specFieldOf(from)]
    const mappings = starts.flatMap((start) => row.paths.map((path) => fieldAt(start, ...path)))
    return mappings.flatMap((mapping) => edgesOfMapping(from, row, mapping))
  })

/** The annotation holds `NAMESPACE/NAME`. Without a slash, the target's namespace is empty. */
export const caSourceEdges = (from: Manifest): readonly ReferenceByName[] =>
  CA_INJECTORS.flatMap(({ annotation, target: { kind, group } }) => {
    const { value, path } = stringFieldAt(rootFieldOf(from.object), 'metadata', 'annotations', annotation) ?? {}
    if (!value || !path) return []
    const slash = value.indexOf('/')
    const target = { kind, group, namespace: value.slice(0, Math.max(slash, 0)), name: value.slice(slash + 1) }
    return [{ from, purpose: 'ca-source', path, target }]
  })

/** cert-manager creates the Certificates of an Ingress or a Gateway that has one of these annotations. */
export function annotatedIssuerEdges(from: Manifest): readonly ReferenceByName[] {
  if ((stringAt(certManagerAnnotation(from, 'issuer-group')) ?? CERT_MANAGER) !== CERT_MANAGER) return []
  const kind = stringAt(certManagerAnnotation(from, 'issuer-kind')) ?? 'Issuer'
  return [
    ...scopedEdges(from, 'issuer', certManagerAnnotation(from, 'issuer'), kind, CERT_MANAGER),
    ...scopedEdges(from, 'issuer', certManagerAnnotation(from, 'cluster-issuer'), 'ClusterIssuer', CERT_MANAGER),
  ]
}

export function verticalAutoscalerEdges(from: Manifest): readonly ReferenceByName[] {
  const policies = itemsAt(specFieldOf(from), 'resourcePolicy', 'containerPolicies')
  const containers = policies
    .map((policy) => stringFieldAt(policy, 'containerName'))
    .filter((one) => one?.value !== '*')
  return scaleTargetEdges(from, fieldAt(specFieldOf(from), 'targetRef'), containers)
}

export function scaledObjectEdges(from: Manifest): readonly ReferenceByName[] {
  const target = fieldAt(specFieldOf(from), 'scaleTargetRef')
  const measured = itemsAt(specFieldOf(from), 'triggers')
    .filter((trigger) => ['cpu', 'memory'].includes(stringAt(trigger, 'type') ?? ''))
    .map((trigger) => stringFieldAt(trigger, 'metadata', 'containerName'))
  return scaleTargetEdges(from, target, [stringFieldAt(target, 'envSourceContainerName'), ...measured], 'Deployment')
}

/** `port` takes precedence. In a ServiceMonitor it names a port of the Service; every other field means a port of a container. */
function scrapedPort(endpoint: UntypedField, kind: 'Pod' | 'Service'): readonly ScrapedPort[] {
  const named = stringFieldAt(endpoint, 'port')
  const port = named ?? portAt(endpoint, 'portNumber') ?? portAt(endpoint, 'targetPort')
  return port ? [{ ...port, of: named && kind === 'Service' ? 'Service' : 'container' }] : []
}

export function monitorEdges(from: Manifest): readonly Edge[] {
  const monitor = MONITORS.find(({ group, kind }) => kind === kindOf(from) && group === groupOf(from))
  if (!monitor) return []
  const { selects: kind, endpointsField } = monitor
  const spec = specFieldOf(from)
  const selector = selectorIn(fieldAt(spec, 'selector'))
  if (!selector) return []
  const listed = stringsAt(spec, 'namespaceSelector', 'matchNames')
  const isEverywhere = fieldAt(spec, 'namespaceSelector', 'any').value === true
  const selected = listed.length > 0 ? listed : [namespaceOf(from)]
  const namespaces = isEverywhere ? undefined : selected
  const ports = itemsAt(spec, endpointsField).flatMap((endpoint) => scrapedPort(endpoint, kind))
  return [{ from, purpose: 'monitor', path: ['spec', 'selector'], kind, namespaces, selector, ports }]
}
