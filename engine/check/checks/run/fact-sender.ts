/** Names the client of the API server that caused a `Fact`, which is one event of the simulated cluster. */
import type { Fact } from '../../../cluster/fact.ts'

/** Undefined if the fact is not a request. */
export function senderOfFact(fact: Fact): string | undefined {
  if ('client' in fact) return fact.client
  return 'from' in fact ? fact.from : undefined
}
