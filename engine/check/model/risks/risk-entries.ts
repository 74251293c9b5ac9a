/** An entry is one numbered item of a report. Each risk has its own, except that the missing safeguards which any linter reports share one. */
import { groupBy } from '../../../std/group-by.ts'
import type { Risk } from './risk-report.ts'

/** By the type of a risk, what completes "web has …". */
export const MISSING_SAFEGUARDS: ReadonlyMap<string, string> = new Map([
  ['single-replica', 'a single replica'],
  ['no-readiness-probe', 'no readinessProbe'],
  ['no-budget', 'no effective PodDisruptionBudget'],
  ['no-pre-stop', 'no sufficient preStop hook'],
  ['replicas-on-one-node', 'no effective spreading over nodes'],
  ['replicas-on-one-zone', 'no effective spreading over zones'],
])

interface Kind {
  readonly type: string
  readonly condition?: Risk['condition'] | undefined
}

/** The shared entry takes the place of its first member. Evidence for a condition is more than a linter has, so such a risk stays apart. */
export function entriesOf<Item>(ranked: readonly Item[], kindOf: (item: Item) => Kind): readonly (readonly Item[])[] {
  const entries = groupBy([...ranked.entries()], ([index, item]) => {
    const { type, condition } = kindOf(item)
    return MISSING_SAFEGUARDS.has(type) && !condition?.evidence ? 'shared' : String(index)
  })
  return [...entries.values()].map((members) => members.map(([, item]) => item))
}
