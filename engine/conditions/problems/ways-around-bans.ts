/** The wording for the rules of NetworkPolicies and RBAC that allow what a condition forbids. */

import { keyOf } from '../../api/object.ts'
import type { PolicyType } from '../../api/types.generated.ts'
import type { Attributes, BindingObject } from '../../apiserver/rbac.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import type { World } from '../../cluster/world.ts'
import { labelsText } from '../../diagnosis/requests/pods.ts'
import { decisionsOf, type PolicyConnection } from '../../diagnosis/requests/policies/denials.ts'
import { joinWords } from '../../std/sentences.ts'
import type { WrongConnection } from '../allowed/compare-connections.ts'
import type { OpenPath } from '../connections/open-paths.ts'
import type { PossibleClient } from '../connections/possible-clients.ts'
import { attributesOf, qualifiedResource } from '../functions/access.ts'
import type { GrantedAccess } from '../functions/banned-access.ts'
import { shortTitle } from '../functions/objects.ts'

export const policyRuleText = (
  direction: PolicyType,
  { policy, index }: NonNullable<WrongConnection['rule']>,
): string => `spec.${direction.toLowerCase()}[${index}] of NetworkPolicy ${keyOf(policy)}`

export function whyAllowed(connection: PolicyConnection): string {
  const rules = decisionsOf(connection).flatMap(({ direction, allowedBy }) =>
    allowedBy.map((rule) => policyRuleText(direction, rule)),
  )
  return rules.length > 0 ? `it is allowed by ${joinWords(rules, 'and')}` : 'no NetworkPolicy restricts it'
}

export function clientText({ pod, object, newNamespaceLabels }: PossibleClient): string {
  if (object) return object === pod ? shortTitle(pod) : `a future Pod of ${shortTitle(object)}`
  const labels = labelsText(pod.metadata.labels)
  const namespace = newNamespaceLabels
    ? `a new namespace with the labels ${labelsText(newNamespaceLabels)}`
    : `the namespace "${pod.metadata.namespace}"`
  return `a new Pod ${labels ? `with the labels ${labels}` : 'without labels'} in ${namespace}`
}

export function openPathText(destination: string, { client, server, connection }: OpenPath): string {
  const target = server ? `port ${connection.packet.destinationPort} of ${shortTitle(server)}` : destination
  const reason = client.pod.spec.hostNetwork ? 'it uses the network of its node' : whyAllowed(connection)
  return `${clientText(client)} can connect to ${target}: ${reason}`
}

export const rbacName = (namespace: string | undefined, name: string): string =>
  namespace ? `${namespace}/${name}` : name

export const bindingText = ({ kind, metadata: { namespace, name }, roleRef }: BindingObject): string =>
  `${kind} ${rbacName(namespace, name)} (${roleRef.kind} ${roleRef.name})`

/** `get pods/log "web" in namespace "shop"` */
export function requestText(attributes: Attributes): string {
  const { verb, subresource, name, namespace, path } = attributes
  if (path) return `${verb} ${path}`
  const resource = subresource ? `${qualifiedResource(attributes)}/${subresource}` : qualifiedResource(attributes)
  const target = name ? `${resource} "${name}"` : resource
  const scope = namespace ? `in namespace "${namespace}"` : 'at the cluster scope'
  return `${verb} ${target} ${scope}`
}

export function grantText(world: World, { access, binding: { roleRef } }: GrantedAccess): string {
  const { kind, namespace, name } = access.subject
  return `${roleRef.kind} ${roleRef.name} lets ${kind} ${rbacName(namespace, name)} ${requestText(attributesOf(policyOf(world), access))}`
}
