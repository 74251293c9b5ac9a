/** Validation of the replica counts in a workload's status. */
import { type Check, FINE } from '../../api/validate/check.ts'
import { invalid } from '../../api/validate/problems.ts'

/** Requires `field` to be at most `limitField`. */
export const notAbove =
  <T>(less: keyof T & string, more: keyof T & string, called: string = `status.${more}`): Check<T> =>
  (status, path) => {
    const count = (status[less] as number | undefined) ?? 0
    const most = (status[more] as number | undefined) ?? 0
    return count > most ? [invalid(`${path}.${less}`, count, `cannot be greater than ${called}`)] : FINE
  }
