/**
 * The wording for what the runs of a Check have tried and left out. Every format of the report uses it. The search generates faults in
 * addition to the Check's own steps, at random or exhaustively. A case of an exhaustive search is a list of faults, each with a target, a
 * moment and a duration. It is decided once it, or an equivalent case, has been run, or once the search has chosen to skip it.
 */

import { formatDuration } from '../../../std/duration.ts'
import { sum, unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import type { Millis } from '../../../std/time.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { CaseCount, CheckCoverage, KindCoverage, Omission, Shortfall } from '../../model/runs/fault-coverage.ts'
import { withThousandsSeparators } from './traffic-results.ts'

type CoveredCheck = Pick<CheckResult, 'faultCoverage' | 'expectations' | 'runs'>

/** A time without rounding, because two moments may be a millisecond apart. `2m0s` is shortened to `2m`. */
export const exactTimeText = (time: Millis): string => formatDuration(time).replace(/m0s$/, 'm')

/** `1 run`, `12,345 runs` */
export const groupedCount = (count: number, noun: string): string =>
  `${withThousandsSeparators(count)} ${noun}${count === 1 ? '' : 's'}`

export const faultCountText = (count: number): string => (count === 1 ? 'one fault' : `${count} faults`)

/** `1 target`, `all 4 targets`, `2 of 4 targets` */
export function shareText(done: number, total: number, noun: string): string {
  if (done < total) return `${withThousandsSeparators(done)} of ${groupedCount(total, noun)}`
  return total > 1 ? `all ${groupedCount(total, noun)}` : groupedCount(total, noun)
}

const MAX_LISTED_TIMES = 3

/** `10s and 40s`, or `31 moments from 0s to 2m`. The times ascend. */
function timesText(times: readonly Millis[], noun: string): string {
  if (times.length <= MAX_LISTED_TIMES) return joinWords(times.map(exactTimeText), 'and')
  return `${groupedCount(times.length, noun)} from ${exactTimeText(times[0]!)} to ${exactTimeText(times.at(-1)!)}`
}

const mergedTimes = (lists: readonly (readonly Millis[])[]): readonly Millis[] =>
  unique(lists.flat()).toSorted((a, b) => a - b)

/** `NodeCrash, PodDeletion on all 4 targets, at 31 moments from 0s to 2m, for up to 2m`. Each kind counts its own targets. */
function triedText(kinds: readonly KindCoverage[]): string {
  const hit = sum(kinds.map(({ targets }) => targets.length))
  const total = hit + sum(kinds.map(({ untriedTargets }) => untriedTargets.length))
  const names = kinds.flatMap(({ kind, runs }) => (runs > 0 ? kind : []))
  const moments = mergedTimes(kinds.map(({ moments }) => moments))
  const longest = mergedTimes(kinds.map(({ durations }) => durations)).at(-1)
  const parts = [`${joinWords(names, 'and')} on ${shareText(hit, total, 'target')}`]
  if (moments.length > 0) parts.push(`at ${timesText(moments, 'moment')}`)
  if (longest !== undefined) parts.push(`for up to ${exactTimeText(longest)}`)
  return parts.join(', ')
}

const isComplete = ({ decided, total, isTotalEstimated }: CaseCount): boolean => decided >= total && !isTotalEstimated

const triedCountOf = ({ decided, skipped = 0 }: CaseCount): number => decided - skipped

const skippedCountOf = (cases: readonly CaseCount[]): number => sum(cases.map(({ skipped = 0 }) => skipped))

function caseCountText(count: CaseCount): string {
  const { total, faults, isTotalEstimated } = count
  const tried = triedCountOf(count)
  const share = isTotalEstimated
    ? `${withThousandsSeparators(tried)} of about ${groupedCount(total, 'case')}`
    : shareText(tried, total, 'case')
  return `${share} with ${faultCountText(faults)}`
}

/** Rounded down, so that an unfinished search never shows 100%. */
function percentDone(cases: readonly CaseCount[]): string {
  const share = sum(cases.map(({ decided }) => decided)) / Math.max(1, sum(cases.map(({ total }) => total)))
  return share > 0 && share < 0.01 ? 'less than 1%' : `${Math.min(99, Math.floor(100 * share))}%`
}

/** If an expectation held, the search went on after the violation of another. */
const endedAtViolation = (expectations: CoveredCheck['expectations']): boolean =>
  expectations.some(({ verdict }) => verdict === 'broken') && expectations.every(({ verdict }) => verdict !== 'held')

function exhaustiveLine(cases: readonly CaseCount[], runs: number, { expectations }: CoveredCheck): string {
  const counts = joinWords(cases.map(caseCountText), 'and')
  const detail = `${counts}, in ${groupedCount(runs, 'run')}.`
  if (endedAtViolation(expectations)) return `The exhaustive search stopped at the violation, after ${detail}`
  if (!cases.every(isComplete)) return `The exhaustive search is ${percentDone(cases)} done: ${detail}`
  const holds = expectations.every(({ verdict }) => verdict === 'held')
  if (!holds) return `The exhaustive search tried ${detail}`
  return `No case ${skippedCountOf(cases) > 0 ? 'that was tried' : 'within this bound'} fails: ${detail}`
}

/** Why the numbers of cases, of their runs and of all runs of the Check differ. */
function runCountLines(cases: readonly CaseCount[], runsWithFaults: number, check: CoveredCheck): readonly string[] {
  const sharesRuns = sum(cases.map(triedCountOf)) > runsWithFaults
  const skipped = skippedCountOf(cases)
  const otherRuns = check.runs - runsWithFaults
  const isBroken = endedAtViolation(check.expectations)
  const purpose = `had no generated fault${isBroken ? ' or shrank the counterexample' : ''}`
  const sentences = [
    ...(sharesRuns ? ['Equivalent cases, such as moments with no relevant change between them, share a run.'] : []),
    ...(otherRuns > 0 ? [`${groupedCount(otherRuns, 'more run')} ${purpose}.`] : []),
  ]
  const skippedLine = `The search skipped ${groupedCount(skipped, 'case')} in which a fault begins less than 1s later than in a run that passed far from every deadline.`
  return [...(skipped > 0 ? [skippedLine] : []), ...(sentences.length > 0 ? [sentences.join(' ')] : [])]
}

const MAX_LISTED_KINDS = 3

function omissionText(omission: Omission, { cases }: CheckCoverage): string | undefined {
  switch (omission.type) {
    // `faultCoverageLines` has a sentence of its own for each of these.
    case 'no-faults-field':
    case 'faults-not-reached':
      return undefined
    case 'untried-targets':
      return counted(omission.count, 'target')
    case 'kinds-without-target': {
      const { kinds } = omission
      const names = kinds.length > MAX_LISTED_KINDS ? counted(kinds.length, 'kind') : joinWords(kinds, 'and')
      return `${names} (no target)`
    }
    case 'unlisted-kinds':
      return `${counted(omission.kinds.length, 'other kind')} of fault`
    case 'more-faults':
      return `more than ${faultCountText(omission.most)} in a run`
    case 'overlapping-faults':
      return omission.minInterval > 0
        ? `faults less than ${exactTimeText(omission.minInterval)} apart`
        : 'overlapping faults'
    case 'longer-faults':
      return `faults longer than ${exactTimeText(omission.maxDuration)}`
    case 'other-durations':
      return 'durations between those tried'
    case 'other-moments':
      return cases?.every(isComplete) ? 'moments inside quiet periods' : 'other moments'
    case 'other-seeds':
      return 'other seeds'
  }
}

const hasOmission = ({ leftOut }: CheckCoverage, type: Omission['type']): boolean =>
  leftOut.some((omission) => omission.type === type)

/** One line for a Check without generated faults, two for a random search, and up to five for an exhaustive one. */
function triedLines(check: CoveredCheck): readonly string[] {
  const { faultCoverage: coverage, expectations } = check
  if (!coverage) return []
  const { kinds, cases, runsWithFaults, leftOut } = coverage
  const seeds = counted(coverage.seeds.length, 'seed')
  if (hasOmission(coverage, 'no-faults-field'))
    return [`The Check has no "faults", so only its steps were tried, under ${seeds}.`]
  if (hasOmission(coverage, 'faults-not-reached'))
    return [`The search stopped before it generated a fault, so only the steps were tried, under ${seeds}.`]
  const summary = cases
    ? [exhaustiveLine(cases, runsWithFaults, check), ...runCountLines(cases, runsWithFaults, check)]
    : []
  const notTried = `Not tried: ${leftOut.flatMap((omission) => omissionText(omission, coverage) ?? []).join(', ')}.`
  if (!kinds.some(({ runs }) => runs > 0))
    return [...summary, `No generated fault took effect, so only the steps were tried, under ${seeds}.`, notTried]
  const isBroken = endedAtViolation(expectations)
  const sampled = `${groupedCount(runsWithFaults, 'run')} ${isBroken ? 'up to the violation ' : ''}sampled`
  const faultSeeds = counted(coverage.seedsWithFaults.length, 'seed')
  return [...summary, `${cases ? 'Faults tried:' : sampled} ${triedText(kinds)}, under ${faultSeeds}.`, notTried]
}

export function shortfallText(shortfall: Shortfall): string {
  switch (shortfall.type) {
    case 'fewer-faults': {
      const { max, most, minInterval, period } = shortfall
      const fact = `faults.max is ${max}, but no run had more than ${faultCountText(most)}`
      const interval = `faults.minInterval of ${exactTimeText(minInterval)}`
      if (period === undefined) return `${fact}. Allow more "runs", a longer "duration", or less than the ${interval}.`
      return `${fact}, because a ${interval} leaves no room for another in ${exactTimeText(period)}. Shorten it, or set a longer "duration".`
    }
    case 'interval-without-second-fault':
      return 'faults.minInterval has no effect, because faults.max allows only one fault in a run. Raise faults.max.'
    case 'duration-of-instant-faults':
      return 'faults.maxDuration and faults.durations have no effect, because none of faults.kinds has a duration.'
    case 'api-server-not-partitioned':
      return 'Every node still reached the API server during NetworkPartition. To cut a node off from the control plane, use NodeIsolation.'
    case 'fault-ends-before-deadline':
      return `No fault lasted longer than ${exactTimeText(shortfall.longest)}, so "within: ${exactTimeText(shortfall.within)}" can be met just because the fault ends. To test a failover, make the fault longer than that.`
    case 'fault-ends-before-eviction':
      return `NodeIsolation lasted at most ${exactTimeText(shortfall.longest)}, but Kubernetes replaces the Pods of such a node only after about ${exactTimeText(shortfall.eviction)}. To test that, make the fault longer.`
    case 'step-after-faults':
      return `The search starts no fault during the step at ${exactTimeText(shortfall.at)}, because "duration" ends at ${exactTimeText(shortfall.period)}. Make it longer.`
    case 'unrepeated-faults':
      return `There were too few runs to try ${counted(shortfall.count, 'fault')} before or after the steps, or while a CronJob runs. Remove "runs", or raise it.`
    case 'runs-without-faults':
      return `"runs" is ${shortfall.runs}, but without "faults" there was nothing to vary after ${counted(shortfall.made, 'run')}.`
  }
}

export const faultCoverageLines = (check: CoveredCheck): readonly string[] => [
  ...triedLines(check),
  ...(check.faultCoverage?.shortfalls ?? []).map((shortfall) => `Note: ${shortfallText(shortfall)}`),
]

export const KIND_COLUMNS: readonly string[] = ['Fault', 'Runs', 'Moments', 'Durations', 'Targets']

function targetList(targets: readonly string[], untried: readonly string[]): string {
  const notTried = untried.length > 0 ? `not tried: ${untried.join(', ')}` : ''
  return [targets.join(', '), notTried].filter(Boolean).join('; ')
}

/** A row of `KIND_COLUMNS` for each kind that has a target. */
export const kindRows = ({ faultCoverage }: Pick<CheckResult, 'faultCoverage'>): readonly (readonly string[])[] =>
  (faultCoverage?.kinds ?? []).map(({ kind, runs, moments, durations, targets, untriedTargets }) =>
    [
      kind,
      withThousandsSeparators(runs),
      timesText(moments, 'moment'),
      timesText(durations, 'duration'),
      targetList(targets, untriedTargets),
    ].map((cell) => cell || '-'),
  )

/** The names that `faultCoverageLines` only counts. */
export const omittedKindLines = ({ faultCoverage }: Pick<CheckResult, 'faultCoverage'>): readonly string[] =>
  (faultCoverage?.leftOut ?? []).flatMap((omission) => {
    if (omission.type === 'unlisted-kinds')
      return `Kinds that the Check does not ask for: ${omission.kinds.join(', ')}.`
    return omission.type === 'kinds-without-target' ? `Kinds without a target: ${omission.kinds.join(', ')}.` : []
  })
