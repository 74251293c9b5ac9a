/** The stored form of a search. It opens only with the code that wrote it, because another simulation may give another verdict. */
import type { StoreLocation } from '../../platform/define-store.ts'
import {
  isFlag,
  isNumber,
  isText,
  listOf,
  oneOf,
  optional,
  shape,
  sourceShape,
  tableOf,
} from '../../platform/shapes.ts'
import { type CheckProgress, isSearching, MAX_SHOWN_RUNS, type SearchState } from './state.ts'

export const searchStore: StoreLocation = { key: 'kubefold-searches', area: 'indexedDB', version: 2 }

const MAX_STORED_LENGTH = 2_000_000

const TEXTS = listOf(isText)
const OUTCOME = oneOf('held', 'broken', 'inconclusive')
const SOURCE = sourceShape()

const PLAN = shape({
  seed: isNumber,
  faults: listOf(shape({ at: isNumber, fault: isText, target: isText, duration: isNumber })),
  startups: optional(tableOf(isNumber)),
  values: optional(TEXTS),
})

const RUN = shape({
  plan: PLAN,
  result: oneOf('passed', 'failed', 'incomplete'),
  maskedTargets: optional(TEXTS),
})

const ROUND = shape({
  values: TEXTS,
  isFurther: isFlag,
  count: isNumber,
  planned: optional(isNumber),
  runs: listOf(RUN, MAX_SHOWN_RUNS),
})

const FINDING = shape({
  severity: oneOf('error', 'warning', 'note'),
  role: oneOf('violation', 'obstacle', 'advice'),
  file: isText,
  line: isNumber,
  headline: isText,
  details: TEXTS,
  fix: optional(isText),
})

const BOUND = shape({
  type: oneOf('all-cases', 'tried-cases', 'random', 'steps'),
  count: isNumber,
  maxFaults: isNumber,
  kinds: TEXTS,
})
const VERDICT = oneOf('held', 'broken', 'not reached', 'undecided')
const ORIGIN = shape({ run: isNumber, faultsBeforeShrinking: isNumber, faults: isNumber })

const RESULT = shape({
  outcome: OUTCOME,
  summary: optional(isText),
  bound: optional(BOUND),
  expectations: listOf(shape({ name: optional(isText), says: isText, verdict: VERDICT, reason: optional(isText) })),
  findings: listOf(FINDING),
  details: TEXTS,
  assumptions: listOf(shape({ subject: isText, message: isText })),
  playbacks: listOf(shape({ plan: PLAN, origin: optional(ORIGIN), run: oneOf(undefined) })),
})

const STATE = shape({
  status: oneOf('stopped', 'done'),
  source: optional(SOURCE),
  argv: optional(TEXTS),
  inputs: optional(tableOf(isText)),
  checks: listOf(shape({ source: SOURCE, rounds: listOf(ROUND), result: optional(RESULT), isDone: isFlag })),
  outcome: optional(OUTCOME),
  output: optional(shape({ out: isText, err: isText, code: isNumber })),
  crash: optional(isText),
})

function withoutRecordings(check: CheckProgress): CheckProgress {
  if (!check.result) return check
  const playbacks = check.result.playbacks.map(({ plan, origin }) => ({ plan, origin }))
  return { ...check, result: { ...check.result, playbacks } }
}

/** A running search is stored as stopped, which a reload makes true. Undefined if there is nothing, or too much, to store. */
export function storedSearchText(state: SearchState, code: string): string | undefined {
  if (state.status === 'idle') return undefined
  const status = isSearching(state) ? 'stopped' : state.status
  const text = JSON.stringify({
    version: searchStore.version,
    code,
    state: { ...state, status, checks: state.checks.map(withoutRecordings) },
  })
  return text.length <= MAX_STORED_LENGTH ? text : undefined
}

export function readStoredSearch(text: unknown, code: string): SearchState | undefined {
  if (typeof text !== 'string' || text.length > MAX_STORED_LENGTH) return undefined
  // Version 1 also has the attempts at shrinking, which nothing reads.
  const isUsable = shape({ version: oneOf(1, searchStore.version), code: oneOf(code), state: STATE })
  try {
    const stored = JSON.parse(text) as { readonly state: SearchState }
    return isUsable(stored) ? stored.state : undefined
  } catch {
    return undefined
  }
}
