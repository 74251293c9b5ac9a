/**
 * Fault injection for machines and network links; component-faults.ts covers components. Faults are ordinary facts, so
 * they can be generated, typed, shrunk and replayed.
 *
 * Left out: faults that fill a disk or skew a clock.
 */

import { deleteSorted, setSorted } from '../../std/sorted.ts'
import type { FaultFact } from '../fact.ts'
import { linkName, type World } from '../world.ts'
import { onComponentFault } from './component-faults.ts'
import { boot, crash, withFaults } from './machine-faults.ts'

export function onFault(world: World, fact: FaultFact): World {
  const { cutLinks } = world.faults
  switch (fact.type) {
    case 'machine/crashed':
      return crash(world, fact.machine)
    case 'machine/booted':
      return boot(world, fact.machine)
    case 'link/cut':
      return withFaults(world, { cutLinks: setSorted(cutLinks, linkName(fact.between), true as const) })
    case 'link/healed':
      return withFaults(world, { cutLinks: deleteSorted(cutLinks, linkName(fact.between)) })
    default:
      return onComponentFault(world, fact)
  }
}
