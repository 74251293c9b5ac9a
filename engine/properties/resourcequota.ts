/** Invariants and liveness properties of ResourceQuotas that limit the number of Pods. */
import type { ResourceQuota } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { type LoggedChange, listObjects } from '../etcd/store.ts'
import { isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { eachStep, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { forEach } from './violations.ts'

const limitsAllPods = ({ spec }: ResourceQuota): boolean =>
  spec?.hard?.['pods'] !== undefined && !spec.scopes && !spec.scopeSelector

const podQuotasIn = (world: World, namespace: string | undefined): readonly ResourceQuota[] =>
  listObjects(storeOf(world), 'resourcequotas', namespace).filter(limitsAllPods)

const podCountIn = (world: World, namespace: string | undefined): number =>
  listObjects(storeOf(world), 'pods', namespace).filter((pod) => !isPodTerminal(pod)).length

/** Whether the Pods that exist leave no room for another. It does not trust the status of the quota. */
export const isPodQuotaExhausted = (world: World, namespace: string | undefined): boolean =>
  podQuotasIn(world, namespace).some(({ spec }) => podCountIn(world, namespace) >= Number(spec!.hard!['pods']))

const quotasCharged = ({ before, after }: LoggedChange, world: World): readonly ResourceQuota[] =>
  before ? [] : podQuotasIn(world, after!.metadata.namespace)

/**
 * The status can lack Pods that were created before the quota's first sync. So the Pods that exist are the measure only
 * if admission did not charge the quota, which it does in the writes just before the Pod's.
 */
function isExceeded({ metadata, status }: ResourceQuota, { revision }: LoggedChange, world: World): boolean {
  const quotas = listObjects(storeOf(world), 'resourcequotas', metadata.namespace).length
  const wasCharged = Number(metadata.resourceVersion) >= revision - quotas
  const used = wasCharged ? Number(status?.used?.['pods']) : podCountIn(world, metadata.namespace)
  return used > Number(status?.hard?.['pods'])
}

function wrongStatus(quota: ResourceQuota, world: World): string | undefined {
  if (!limitsAllPods(quota)) return undefined
  const reported = `${quota.status?.used?.['pods']}/${quota.status?.hard?.['pods']}`
  const actual = `${podCountIn(world, quota.metadata.namespace)}/${quota.spec!.hard!['pods']}`
  return reported === actual ? undefined : `it reports ${reported} Pods instead of ${actual}`
}

export const resourceQuotaProperties: readonly Property[] = [
  eachStep('a Pod is admitted only if its ResourceQuota has room for it', {
    because: 'admission charges the quota before the Pod is stored',
    of: 'pods',
    exercised: (change, world) => quotasCharged(change, world).length > 0,
    check: (change, world) => {
      const exceeded = quotasCharged(change, world).find((quota) => isExceeded(quota, change, world))
      return exceeded && `quota ${exceeded.metadata.name} allows only ${exceeded.status!.hard!['pods']} Pods`
    },
  }),
  eventually('every ResourceQuota reports the number of Pods that exist', {
    because: 'usage that is never released blocks new Pods',
    within: minutes(8),
    of: 'resourcequotas',
    exercised: ({ after }) => after !== undefined && limitsAllPods(after as ResourceQuota),
    check: forEach('resourcequotas', wrongStatus),
  }),
]
