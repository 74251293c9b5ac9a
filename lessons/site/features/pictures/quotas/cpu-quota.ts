/** Finds the ResourceQuota that limits the CPU requests of a namespace, and what a Pod uses of it. */
import { effectivePodResources } from '#engine/api/pod-resources.ts'
import { milliOf } from '#engine/api/quantity-units.ts'
import type { Pod, ResourceQuota } from '#engine/api/types.generated.ts'
import { listObjects, type Store } from '#engine/etcd/store.ts'

/** Amounts are in millicores. */
export interface CpuQuota {
  readonly name: string
  readonly hard: number
  readonly used: number
}

export const cpuRequestOf = (pod: Pod): number => Math.max(0, milliOf(effectivePodResources(pod, 'requests').cpu))

const CPU_KEYS = ['requests.cpu', 'cpu']

/** The lowest of the quotas that apply to all Pods. */
export function cpuQuotaOf(store: Store, namespace: string): CpuQuota | undefined {
  return (listObjects(store, 'resourcequotas', namespace) as readonly ResourceQuota[])
    .filter(({ spec }) => !spec?.scopes?.length && !spec?.scopeSelector)
    .flatMap(({ metadata, spec, status }) =>
      CPU_KEYS.filter((key) => spec?.hard?.[key] !== undefined).map((key) => ({
        name: metadata.name,
        hard: milliOf(spec?.hard?.[key]),
        used: Math.max(0, milliOf(status?.used?.[key])),
      })),
    )
    .sort((a, b) => a.hard - b.hard)[0]
}
