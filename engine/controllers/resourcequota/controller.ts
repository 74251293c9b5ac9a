/**
 * The ResourceQuota controller computes the usage of new quotas, and replenishes quota when objects are deleted.
 * Admission charges new objects.
 *
 * Upstream: pkg/controller/resourcequota
 * Left out: the five-minute full resync, except for a quota whose `status.hard` was changed externally.
 */

import { addAmounts, compareAmounts } from '../../api/amounts.ts'
import { type Key, type KubeObject, keyOf, namespaceOf, type ResourceName } from '../../api/object.ts'
import type { Amounts } from '../../api/pod-amounts.ts'
import type { Pod, ResourceQuota } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { countedBy, isMeant, usageOf } from '../../kinds/core/resourcequota/usage.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { updateStatus } from '../ask.ts'
import { COUNTED, GIVING_BACK } from './counted.ts'

type Used = Record<string, string>

function addUsage(used: Used, quota: ResourceQuota, resource: ResourceName, view: View): void {
  for (const object of view.list<KubeObject>(resource, quota.metadata.namespace)) {
    if (!isMeant(quota, resource, object)) continue
    for (const [name, amount] of Object.entries(usageOf(resource, object, view.now)))
      if (used[name] !== undefined) used[name] = addAmounts(used[name], amount)
  }
}

/** Recomputes the usage of every resource that the quota limits. */
function usedOf(quota: ResourceQuota, view: View): Amounts {
  const names = Object.keys(quota.spec?.hard ?? {})
  const used: Used = Object.fromEntries(names.map((name) => [name, '0']))
  for (const resource of new Set(names.map(countedBy))) addUsage(used, quota, resource, view)
  return used
}

const sameAmounts = (one: Amounts, other: Amounts): boolean =>
  Object.keys(one).length === Object.keys(other).length &&
  Object.entries(one).every(([name, amount]) => other[name] !== undefined && compareAmounts(amount, other[name]) === 0)

function count(view: View, key: Key): readonly Command[] {
  const quota = view.get<ResourceQuota & KubeObject>('resourcequotas', key)
  if (!quota || quota.metadata.deletionTimestamp) return []
  const hard = (quota.spec?.hard ?? {}) as Amounts
  const used = usedOf(quota, view)
  const { status = {} } = quota as { readonly status?: { readonly hard?: Amounts; readonly used?: Amounts } }
  if (sameAmounts(hard, status.hard ?? {}) && sameAmounts(used, status.used ?? {})) return []
  return [updateStatus('resourcequotas', { ...quota, status: { hard, used } } as KubeObject)]
}

const ROUND: Millis = minutes(5)

/** The prefix of a queue key that waits for the next resync. */
const LATER = 'later/'

function reconcile(view: View, key: Key, due: unknown): readonly Command[] {
  if (!key.startsWith(LATER)) return count(view, key)
  const left = typeof due === 'number' ? due - view.now : ROUND - (view.now % ROUND)
  if (left <= 0) return [{ do: 'remember', value: undefined }, ...count(view, key.slice(LATER.length))]
  return [
    { do: 'remember', value: view.now + left },
    { do: 'lookAgain', after: left },
  ]
}

const isOver = (object: KubeObject | undefined): boolean => object !== undefined && isPodTerminal(object as Pod)

/** Quota is replenished when an object is deleted or a Pod becomes terminal. */
const givesBack = ({ before, after }: Change): boolean => !after || (!isOver(before) && isOver(after))

const quotasAround = (change: Change, view: View): readonly Key[] =>
  givesBack(change) ? view.list<KubeObject>('resourcequotas', namespaceOf(change.key)).map(keyOf) : []

const isNew = ({ before, after }: Change): boolean =>
  after !== undefined && (!before || (before as ResourceQuota).spec !== (after as ResourceQuota).spec)

/** Whether `status.hard` differs from the spec. The next resync corrects it. */
function isFalse({ after }: Change): boolean {
  const { spec, status } = after as ResourceQuota
  return status?.hard !== undefined && !sameAmounts((spec?.hard ?? {}) as Amounts, status.hard as Amounts)
}

const ownKeys = (change: Change): readonly Key[] => {
  if (isNew(change)) return [change.key]
  return change.after && isFalse(change) ? [LATER + change.key] : []
}

export const resourceQuotaController: Controller = {
  name: 'resourcequota-controller',
  workers: 5,
  goesBy: GIVING_BACK,
  watches: {
    ...Object.fromEntries(COUNTED.map((resource) => [resource, quotasAround])),
    resourcequotas: ownKeys,
  },
  reconcile,
}
