/**
 * Describes a violation of `exactly` or `atMost`, which compare the permissions or the connections in the cluster with a list. For
 * example, if the list allows only `web` to connect to `db`, and `worker` can connect too, the breach names that connection, and its
 * cause is the rule of the NetworkPolicy that allows it.
 */

import {
  type AllowList,
  type ConnectionList,
  listedTarget,
  type PermissionList,
} from '../../../../conditions/allowed/allow-list.ts'
import { connectionBetween, type WrongConnection } from '../../../../conditions/allowed/compare-connections.ts'
import { clientAt, wrongListedConnection } from '../../../../conditions/allowed/connections.ts'
import { includesPeer, portRangeOf } from '../../../../conditions/allowed/peers.ts'
import { accessQueryOf, wrongPermissionsOf } from '../../../../conditions/allowed/permissions.ts'
import type { End } from '../../../../conditions/connections/ends.ts'
import { type AccessQuery, isAccessMistake } from '../../../../conditions/functions/access.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { whyDenied } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { capitalize } from '../../../../std/sentences.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { say, subjectFor, zh } from '../words/sentences.ts'
import { accessBreach } from './access.ts'
import { clientWords, denialCause } from './connections.ts'
import { allowingRuleCause, hostNetworkCause, unselectedCause } from './open-connections.ts'

function endWords(snapshot: Snapshot, end: End): Sentence {
  const client = clientAt(snapshot, end)
  return client ? clientWords(client) : say(`the outside address ${code(end.address)}`, `外部地址${code(end.address)}`)
}

/**
 * Finds why a connection differs from the list. If it should be open, a NetworkPolicy denies it. If it should be blocked, there are four
 * possibilities:
 *
 * - A Pod uses the network of its node, so NetworkPolicies do not apply to it.
 * - No policy selects the Pod that the list is about.
 * - A rule admits a peer that is not in the list.
 * - A rule admits a peer that is in the list, but on another port.
 */
function connectionCause(
  { world }: Snapshot,
  { entries }: ConnectionList,
  { source, target, type, isOpen, rule, port }: WrongConnection,
): DetectedCause | undefined {
  const isIngress = type === 'Ingress'
  const own = (isIngress ? target : source).pod!
  const connection = connectionBetween(source, target, port)
  if (!isOpen)
    return denialCause(
      world,
      whyDenied(world, { packet: connection.packet, source: source.pod, target: target.pod, dialedPort: port.number }),
    )
  const onHost = [own, source.pod].find((pod) => pod?.spec.hostNetwork)
  if (onHost) return hostNetworkCause(world, onHost)
  if (!rule) return own.metadata.uid ? unselectedCause(world, own, isIngress, []) : undefined
  const listed = entries.find((entry) => includesPeer(entry, isIngress ? source : target, own.metadata.namespace!))
  if (!listed) return allowingRuleCause({ ...rule, isIngress, connection }, [])
  const intendedPorts = listed.ports
    ?.map(portRangeOf)
    .map(({ protocol, first, last }) => ({ protocol, port: first, ...(last > first && { endPort: last }) }))
  return detected(
    {
      type: 'policy-allows-port',
      policy: nameOf(rule.policy),
      rule: `${type.toLowerCase()}[${rule.index}]`,
      intendedPorts,
    },
    fieldOf(rule.policy, 'spec', type.toLowerCase(), rule.index, 'ports'),
  )
}

/** The names to which the list restricts this verb on this resource. */
function listedNamesFor({ entries }: PermissionList, { verb, resource, subresource }: AccessQuery): readonly string[] {
  const isSameResource = (text: string): boolean => {
    const target = listedTarget(text)
    return !isAccessMistake(target) && target.resource === resource && target.subresource === subresource
  }
  return entries
    .filter(({ verbs, resources }) => verbs?.includes(verb) && resources?.some(isSameResource))
    .flatMap(({ names = [] }) => names)
}

/** Describes the first difference from the list. Undefined if there is none, or if the comparison was too complex to be made. */
export function allowListBreach(snapshot: Snapshot, list: AllowList): Breach | undefined {
  if ('subject' in list) {
    const [wrong] = [wrongPermissionsOf(snapshot.world, list)].flat()
    if (typeof wrong !== 'object') return undefined
    const query = accessQueryOf(list.subject, wrong)
    return accessBreach(snapshot.world, query, wrong.binding !== undefined, listedNamesFor(list, query))
  }
  const wrong = wrongListedConnection(snapshot, list)
  if (typeof wrong !== 'object') return undefined
  const from = endWords(snapshot, wrong.source)
  const to = endWords(snapshot, wrong.target)
  const port = code(`${wrong.port.number}/${wrong.port.protocol}`)
  const objects = [wrong.source, wrong.target].flatMap((end) => clientAt(snapshot, end)?.object ?? [])
  return {
    type: 'rule',
    sentence: wrong.isOpen
      ? say(
          `${capitalize(from.en)} can connect to port ${port} of ${to.en}, and should not be able to.`,
          `${zh(from)}可以连接到${zh(to)}的端口${port}，而这本应被禁止。`,
        )
      : say(
          `${capitalize(from.en)} cannot connect to port ${port} of ${to.en}, and needs to.`,
          `${zh(from)}需要连接到${zh(to)}的端口${port}，但被阻止了。`,
        ),
    objects,
    subjects: objects.map((object) => subjectFor(object)),
    cause: connectionCause(snapshot, list, wrong),
  }
}
