/**
 * Explains why `exactly` or `atMost` is false: it names a permission or a connection that differs from the list.
 *
 * For example, if a ServiceAccount may have at most `get` on Pods and can also delete them, it names that permission
 * and the binding that grants it.
 */

import type { AllowList, ConnectionList, PermissionList } from '../../../conditions/allowed/allow-list.ts'
import type { WrongConnection } from '../../../conditions/allowed/compare-connections.ts'
import { permissionText } from '../../../conditions/allowed/compare-permissions.ts'
import { clientAt, wrongListedConnection } from '../../../conditions/allowed/connections.ts'
import { accessQueryOf, wrongPermissionsOf } from '../../../conditions/allowed/permissions.ts'
import type { End } from '../../../conditions/connections/ends.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { clientText, grantText, policyRuleText } from '../../../conditions/problems/ways-around-bans.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { joinNames } from '../../findings/wording.ts'
import type { Violator } from './call-violators.ts'
import { explainAccess } from './explain-access.ts'
import type { ViolationExplanation } from './explanation.ts'

interface ListViolation {
  readonly explanation: ViolationExplanation
  readonly violators: readonly Violator[]
}

function permissionViolation({ world }: Snapshot, list: PermissionList): ListViolation | undefined {
  const wrong = wrongPermissionsOf(world, list)
  if (wrong === 'too-complex' || wrong.length === 0) return undefined
  const explanation = explainAccess(world, accessQueryOf(list.subject, wrong[0]!))
  if (!wrong[0]!.binding) return { explanation, violators: [] }
  const details = [`The list does not include ${joinNames(unique(wrong.map(permissionText)))}.`]
  if (list.entries.some(({ names }) => names))
    details.push('An entry with "names" covers only a rule that has those resourceNames.')
  const violators = distinctBy(wrong, ({ binding }) => binding).map((excess) => ({
    object: excess.binding!,
    path: ['roleRef'],
    message: grantText(world, { access: accessQueryOf(list.subject, excess), binding: excess.binding! }),
  }))
  return { explanation: { ...explanation, details }, violators }
}

function endText(snapshot: Snapshot, end: End): string {
  const client = clientAt(snapshot, end)
  if (!client) return `the outside address ${end.address}`
  return end.kind === 'reused-address' ? `${clientText(client)} with the address ${end.address}` : clientText(client)
}

function decisionText({ source, target, type, isOpen, rule }: WrongConnection): string {
  const direction = type.toLowerCase()
  const side = type === 'Ingress' ? 'server' : 'client'
  if (!isOpen) return `no ${direction} rule of the ${side}'s NetworkPolicies allows it`
  if (rule) return `it is allowed by ${policyRuleText(type, rule)}`
  if (source.pod?.spec.hostNetwork || target.pod?.spec.hostNetwork)
    return 'NetworkPolicies do not restrict a Pod on the network of its node'
  return `no NetworkPolicy restricts the ${direction} of the ${side}`
}

function connectionViolation(snapshot: Snapshot, list: ConnectionList): ListViolation | undefined {
  const wrong = wrongListedConnection(snapshot, list)
  if (typeof wrong !== 'object') return undefined
  const { source, target, port, type, isOpen, rule } = wrong
  const destination = `port ${port.number}/${port.protocol} of ${endText(snapshot, target)}`
  const message = `${endText(snapshot, source)} ${isOpen ? 'can' : 'cannot'} connect to ${destination}: ${decisionText(wrong)}`
  const isOfClient = type === 'Egress' || source.pod?.spec.hostNetwork
  const object = rule?.policy ?? clientAt(snapshot, isOfClient ? source : target)?.object
  const path = rule ? ['spec', type.toLowerCase(), rule.index] : []
  return {
    explanation: { message },
    violators: object ? [{ object, path, message }] : [],
  }
}

export const allowListViolation = (snapshot: Snapshot, list: AllowList): ListViolation | undefined =>
  'subject' in list ? permissionViolation(snapshot, list) : connectionViolation(snapshot, list)
