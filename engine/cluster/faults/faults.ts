/**
 * What breaks, and what heals it. A fault is a fact like any other, so it can be drawn by a search, typed by a teacher, chosen in
 * the page, shrunk and replayed. Here are machines and links; what a search does to programs is in component-faults.ts.
 *
 * Left out: disks that fill, clocks that drift.
 */

import { deleteSorted, setSorted } from '../../std/sorted.ts'
import type { FaultFact } from '../fact.ts'
import { linkName, type World } from '../world.ts'
import { onComponentFault } from './component-faults.ts'
import { boot, crash, withFaults } from './machine-faults.ts'

export function onFault(world: World, fact: FaultFact): World {
  const { cut } = world.faults
  switch (fact.type) {
    case 'machine/crashed':
      return crash(world, fact.machine)
    case 'machine/booted':
      return boot(world, fact.machine)
    case 'link/cut':
      return withFaults(world, { cut: setSorted(cut, linkName(fact.between), true as const) })
    case 'link/healed':
      return withFaults(world, { cut: deleteSorted(cut, linkName(fact.between)) })
    default:
      return onComponentFault(world, fact)
  }
}
