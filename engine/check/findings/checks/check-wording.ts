/** Types and phrases that the rules about a Check share. */

import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { TrafficCause } from '../../../traffic/graph.ts'
import { causeClause } from './failure-spread.ts'

export const expectationTitle = (name: string | undefined): string =>
  name === undefined ? 'expectation' : `expectation "${name}"`

/** What repeats a failed run without a search. */
export interface RunReproduction {
  readonly seed: number
  /** The Check's steps and the generated ones, each as a YAML flow mapping. */
  readonly steps: readonly string[]
  /** Set if the failure occurs only with this `duration`. */
  readonly duration?: Millis | undefined
}

export function reproductionLines({ seed, steps, duration }: RunReproduction): readonly string[] {
  const durationField = duration === undefined ? '' : `, \`duration: ${formatDuration(duration)}\``
  const instruction = `Reproduce it with --seed ${seed}${durationField}`
  if (steps.length === 0) return [`${instruction}.`]
  return [`${instruction} and these steps:`, ...steps.map((step) => `  - ${step}`)]
}

/** The details of a problem of a step. `reproduction` is undefined if the run had nothing generated. */
export const onlyInSomeRunsLines = (reproduction: RunReproduction | undefined): readonly string[] =>
  reproduction ? ['This happens only in some runs of the search.', ...reproductionLines(reproduction)] : []

/** A workload that the API server reported as ready, although none of its Ready Pods could serve. */
export interface MisleadingReadiness {
  readonly workload: string
  readonly cause: 'nodes-down' | 'not-listening'
}

/** Qualifies a verdict `held` that rests on such a status. */
export function apiViewCaveat({ workload, cause }: MisleadingReadiness): string {
  const truth =
    cause === 'nodes-down'
      ? `all Pods of ${workload} were on nodes that were down, and still reported as Ready`
      : `for a time, none of the Ready Pods of ${workload} accepted connections`
  return `only as the API server saw it: ${truth}; answers() tests requests`
}

/** A request that failed, to a server of which a condition tested only the connections. */
export interface UntestedStatus {
  readonly url: string
  readonly selector: string | undefined
  readonly cause: TrafficCause
}

export function connectionOnlyCaveat({ url, selector, cause }: UntestedStatus): string {
  const call = selector === undefined ? `answers('${url}')` : `reaches('${selector}', '${url}')`
  return `only the connection was tested: a request for / failed because ${causeClause(cause)}. ${call} tests the whole request`
}

export function sparedSingletonCaveat([first, ...others]: readonly string[]): string {
  const more = others.length > 0 ? ` (and of ${others.length} more)` : ''
  return `but no budget or annotation keeps a scale-down from evicting the only Pod of ${first}${more}: inject NodeDrain to test that`
}

export const installationCaveat = (at: Millis): string =>
  `but only once the manifests were ready: it was violated ${formatDuration(at)} into the first installation. Add "after: installStart" to judge that too`

export const assumedSuccessCaveat = (image: string): string =>
  `but the programs of ${image} were assumed to succeed: to test a failure, give them an image rule with "exitCode"`

export const TIMED_OUT_CAVEAT = 'it timed out in at least one run, which mayFail allows'

export const OPTIONAL_FIELD_HINT =
  'Kubernetes omits empty fields. Test the field with has(), or write `x.?field.orValue(0)`.'
