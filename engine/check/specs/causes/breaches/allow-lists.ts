/** Tells of a permission or a connection by which the cluster differs from the list of `exactly` or `atMost`. */

import type { AllowList, ConnectionList } from '../../../../conditions/allowed/allow-list.ts'
import type { WrongConnection } from '../../../../conditions/allowed/compare-connections.ts'
import { clientAt, wrongListedConnection } from '../../../../conditions/allowed/connections.ts'
import { includesPeer } from '../../../../conditions/allowed/peers.ts'
import { accessQueryOf, wrongPermissionsOf } from '../../../../conditions/allowed/permissions.ts'
import type { End } from '../../../../conditions/connections/ends.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { capitalize } from '../../../../std/sentences.ts'
import type { Sentence } from '../../../model/recorded-run.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import type { Breach } from '../words/model.ts'
import { kindAndName, say, subjectFor, zh } from '../words/sentences.ts'
import { accessBreach } from './access.ts'
import { allowingRuleCause, clientWords, HOST_NETWORK_CLIENT, unselectedCause } from './connections.ts'

function endWords(snapshot: Snapshot, end: End): Sentence {
  const client = clientAt(snapshot, end)
  return client ? clientWords(client) : say(`the outside address ${code(end.address)}`, `外部地址${code(end.address)}`)
}

function connectionCause(
  { world }: Snapshot,
  { entries }: ConnectionList,
  { source, target, type, isOpen, rule }: WrongConnection,
): RunCause | undefined {
  const isIngress = type === 'Ingress'
  const own = (isIngress ? target : source).pod!
  const field = code(type.toLowerCase())
  if (!isOpen) {
    const side = isIngress ? say('server', '服务端') : say('client', '客户端')
    return {
      type: 'policy-blocks-connection',
      sentence: say(
        `NetworkPolicies select the ${side.en}, and none of their ${field} rules allows this connection.`,
        `有NetworkPolicy选中了${zh(side)}，但它们的${field}规则都不允许这个连接。`,
      ),
      cure: say(`Add an ${field} rule for it.`, `为它添加一条${field}规则。`),
    }
  }
  if (own.spec.hostNetwork)
    return {
      type: 'host-network',
      sentence: say(
        `${code(own.metadata.name)} has \`hostNetwork: true\`, so no NetworkPolicy applies to it.`,
        `${code(own.metadata.name)}设置了\`hostNetwork: true\`，因此NetworkPolicy对它不起作用。`,
      ),
      cure: say('Remove `hostNetwork` from it.', '去掉它的`hostNetwork`。'),
    }
  if (source.pod?.spec.hostNetwork) return HOST_NETWORK_CLIENT
  if (!rule) return own.metadata.uid ? unselectedCause(world, own, isIngress) : undefined
  const isListedPeer = entries.some((entry) =>
    includesPeer(entry, isIngress ? source : target, own.metadata.namespace!),
  )
  if (!isListedPeer) return allowingRuleCause(rule.policy, rule.index, isIngress)
  const path = `${type.toLowerCase()}[${rule.index}]`
  return {
    type: 'policy-allows-connection',
    sentence: say(
      `The rule ${code(path)} of ${kindAndName(rule.policy)} allows more ports than the list does.`,
      `${kindAndName(rule.policy)}的规则${code(path)}放行的端口比列表中的多。`,
    ),
    cure: say('Give that rule only the intended `ports`.', '在该规则的`ports`中只列出预期的端口。'),
    subjects: [subjectFor(rule.policy, path)],
  }
}

export function allowListBreach(snapshot: Snapshot, list: AllowList): Breach | undefined {
  if ('subject' in list) {
    const [wrong] = [wrongPermissionsOf(snapshot.world, list)].flat()
    if (typeof wrong !== 'object') return undefined
    return accessBreach(snapshot.world, accessQueryOf(list.subject, wrong), wrong.binding !== undefined)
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
