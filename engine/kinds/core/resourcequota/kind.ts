/**
 * The ResourceQuota kind: limits on the total resource usage of a namespace.
 *
 * Upstream: pkg/registry/core/resourcequota
 */
import { compareAmounts, roundedAmounts } from '../../../api/amounts.ts'
import { filling } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { ResourceQuota } from '../../../api/types.generated.ts'
import { AGE, age, NAME, text } from '../../columns.ts'
import { twoDoors, withoutStatus } from '../../doors.ts'
import { validateQuota, validateQuotaUpdate } from './validate.ts'

const isLimit = (name: string): boolean => name.startsWith('limits.')

/** `cpu: 1/2, pods: 3/10` */
const usage = ({ status }: ResourceQuota, wanted: (name: string) => boolean): string =>
  Object.keys(status?.hard ?? {})
    .filter(wanted)
    .sort()
    .map((name) => `${name}: ${status?.used?.[name] ?? '0'}/${status?.hard?.[name]}`)
    .join(', ')

/** Warns if the quota on requests exceeds the quota on limits, so that it can never be used up. */
const beyondLimits = ({ spec: { hard = {} } = {} }: ResourceQuota): readonly string[] =>
  ['cpu', 'memory', 'ephemeral-storage'].flatMap((name) => {
    const limit = hard[`limits.${name}`]
    const asked = [`requests.${name}`, ...(name === 'ephemeral-storage' ? [] : [name])].find((one) => hard[one])
    if (!limit || !asked || compareAmounts(hard[asked]!, limit) <= 0) return []
    return [`ResourceQuota ${asked} (${hard[asked]}) should be less than limits.${name} (${limit})`]
  })

export const resourceQuotaKind = defineKind<ResourceQuota>({
  resource: 'resourcequotas',
  defaults: filling<ResourceQuota>({}, { spec: filling({}, { hard: roundedAmounts }) }),
  prepareCreate: withoutStatus<ResourceQuota>({}),
  prepareUpdate: twoDoors,
  validate: validateQuota,
  validateUpdate: validateQuotaUpdate,
  warnings: (quota, old) => (old ? [] : beyondLimits(quota)),
  columns: [NAME, text('Request'), text('Limit'), AGE],
  row: (quota, nowUnix) => [
    quota.metadata.name,
    usage(quota, (name) => !isLimit(name)),
    usage(quota, isLimit),
    age(quota.metadata.creationTimestamp, nowUnix),
  ],
})
