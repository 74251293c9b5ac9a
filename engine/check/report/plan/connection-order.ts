/** Orders the connections of a plan, so that a report which cuts the list keeps those that matter. */
import type { ConnectionChange } from '../../model/results/change-result.ts'
import { DNS } from './endpoints.ts'

const closesDns = ({ change, to }: ConnectionChange): boolean => change === 'closed' && to === DNS

/** Without DNS a workload reaches nothing by name, whether or not its configuration shows an address. */
export const closesNeededConnection = (connection: ConnectionChange): boolean =>
  closesDns(connection) || connection.usedBy !== undefined

/** DNS, then other connections that are in use, then what is exposed to the outside, then what closes, then what opens. */
export function inOrderOfImportance(
  connections: readonly ConnectionChange[],
  exposures: readonly ConnectionChange[],
): readonly ConnectionChange[] {
  const exposed = new Set(exposures)
  const rank = (connection: ConnectionChange): number => {
    const isUsed = connection.usedBy !== undefined
    if (closesDns(connection)) return isUsed ? 0 : 1
    if (isUsed) return 2
    if (exposed.has(connection)) return 3
    return connection.change === 'closed' ? 4 : 5
  }
  return connections.toSorted((one, other) => rank(one) - rank(other))
}
