/** The Pod being scheduled, with values derived from its spec. */
import { type Key, keyOf } from '../api/object.ts'
import { rememberedForAlike } from './alike.ts'
import type { Amounts } from './amounts.ts'
import { demandOf, type Load } from './cache/load.ts'
import type { Pod } from './objects.ts'

export interface Incoming {
  readonly pod: Pod
  readonly key: Key
  readonly priority: number
  readonly load: Load
  /** The requests used for scoring. */
  readonly scored: Amounts
  /**
   * A cache key for per-node results: Pods with the same signature fit the same nodes. It excludes constraints that
   * depend on the Pod's labels or on other nodes.
   */
  readonly signature: string
}

export const priorityOf = (pod: Pod): number => pod.spec.priority ?? 0

const text = (value: unknown): string => (value === undefined ? '' : JSON.stringify(value))

function signatureOf(pod: Pod): string {
  const { spec } = pod
  const {
    load: { requests, ports },
    scored,
  } = demandOf(pod)
  const { cpu, memory, ephemeralStorage, others } = requests
  const wishes = `${text(spec.nodeSelector)};${text(spec.affinity?.nodeAffinity)};${text(spec.tolerations)}`
  const amounts = `${cpu};${memory};${ephemeralStorage};${text(others)};${scored.cpu};${scored.memory}`
  const programs = [...(spec.initContainers ?? []), ...spec.containers].map(programOf).join()
  return `${wishes};${amounts};${ports.length > 0 ? text(ports) : ''};${programs};${claimsOf(spec)}`
}

const programOf = ({ image, restartPolicyRules }: Pod['spec']['containers'][number]): string =>
  `${image}${text(restartPolicyRules)}`

const claimsOf = ({ resourceClaims }: Pod['spec']): number => resourceClaims?.length ?? 0

const likenessOf = rememberedForAlike((pod): Omit<Incoming, 'pod' | 'key'> => {
  const { load, scored } = demandOf(pod)
  return { priority: priorityOf(pod), load, scored, signature: signatureOf(pod) }
})

/** Pass the shared key string if it will be stored, to avoid keeping a copy. */
export function incomingOf(pod: Pod, key: Key = keyOf(pod)): Incoming {
  const { priority, load, scored, signature } = likenessOf(pod)
  const { nodeName } = pod.spec
  return { pod, key, priority, load, scored, signature: nodeName ? `${signature};${nodeName}` : signature }
}
