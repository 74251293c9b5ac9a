/** A memory limit below what the container runtime needs, and its wording. */
import { amountOf } from '../../../api/quantity-units.ts'

/** A plain number below this is a plausible count of mebibytes, such as `512` for 512Mi. */
const SMALLEST_MEANT_AS_BYTES = 2 ** 16

function unitFix(limit: string): string {
  if (limit.endsWith('m')) return `Write ${limit.slice(0, -1)}Mi: the suffix "m" means thousandths of a byte.`
  return amountOf(limit) < SMALLEST_MEANT_AS_BYTES && /^\d+$/.test(limit)
    ? 'Give the limit in Mi or Gi: a number without a suffix means bytes.'
    : 'Raise the memory limit, and check its unit.'
}

/** The reason follows `container "NAME"`. */
export const describeLowMemoryLimit = (limit: string): { readonly reason: string; readonly fix: string } => ({
  reason: `has a memory limit of ${limit}, which is too low for the container runtime to start it`,
  fix: unitFix(limit),
})
