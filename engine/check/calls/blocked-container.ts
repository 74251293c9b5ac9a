/** Finds the NetworkPolicy that keeps a running container from the address that its command waits for. */
import type { PlacedContainer, Workload } from '../manifests/inventory.ts'
import { type Call, callsOfContainer } from './calls.ts'
import { blockedLookup, type CallProblem, describeFailure } from './describe.ts'
import type { Inventories } from './inventories.ts'
import { dnsDenialOf, outcomeOf } from './outcome.ts'

/** Containers often share their variables, so one counts only if the command uses it. */
function isInCommand({ setting }: Call, { container: { command = [], args = [] } }: PlacedContainer): boolean {
  const words: readonly string[] = [...command, ...args].join(' ').match(/\w+/g) ?? []
  return ['command', 'args'].includes(String(setting.path.at(-2))) || words.includes(setting.key)
}

/** @param possible Also what may share the cluster. Its policies excuse a failure, and prove none. */
export function blockedCallOf(
  workload: Workload,
  placed: PlacedContainer,
  certain: Inventories,
  possible: Inventories,
): CallProblem | undefined {
  const attempts = callsOfContainer(workload, placed, certain)
    .filter((call) => isInCommand(call, placed))
    .map((call) => ({ call, outcome: outcomeOf(call, certain) }))
  for (const { call, outcome } of attempts)
    if (outcome.type === 'blocked' && outcomeOf(call, possible).type === 'blocked')
      return describeFailure(call, outcome, certain)
  const open = attempts.find(({ outcome }) => outcome.type === 'open')
  const denial = dnsDenialOf(workload, possible) && dnsDenialOf(workload, certain)
  return open && denial && blockedLookup(open.call, denial)
}
