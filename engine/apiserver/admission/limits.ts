/** Re-exports the LimitRanger and ResourceQuota admission stages. */
export { applyLimitRangeDefaults, checkLimits } from './limit-ranger.ts'
export { chargeQuotas } from './resource-quota.ts'
