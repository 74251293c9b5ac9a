/** Re-exports the LimitRanger and ResourceQuota admission stages. */
export { checkLimits, fillInLimits } from './limit-ranger.ts'
export { chargeQuotas } from './resource-quota.ts'
