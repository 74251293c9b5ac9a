/** Lists the choices that a node's kernel has in a figure, and counts how often the packets have met each so far. */
import type { NetworkMap } from './network-map.ts'
import type { Change } from './steps.ts'
import type { PacketStrings } from './strings.ts'

type RuleCount = readonly [name: keyof PacketStrings['kernelRules'], count: number]

export function kernelRulesOf(map: NetworkMap, stage: number): readonly RuleCount[] {
  const played = map.moments.slice(0, stage + 1).filter(({ isReply }) => !isReply)
  const count = (change: Change): number => played.filter(({ changes }) => changes.includes(change)).length
  if (map.focus !== 'rules' || !map.service) return []
  const { isLocal, hasAffinity } = map.service
  const translated = count('DNAT')
  if (map.outside)
    return [
      ['cluster', count('SNAT')],
      ['local', isLocal ? translated : 0],
      ['drop', Number(isLocal && translated === 0 && played.at(-1)?.event === 'stopped')],
    ]
  const picked = hasAffinity ? Math.min(1, translated) : translated
  return map.connections > 1
    ? [
        ['pick', picked],
        ['remembered', translated - picked],
      ]
    : [['pick', picked]]
}
