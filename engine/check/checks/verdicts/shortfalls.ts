/** Compares what a Check asks for with what its runs did, to find the settings that another setting has made pointless. */
import { UNREACHABLE_TAINT } from '../../../api/well-known-names.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { type FaultKind, hasDuration } from '../../../search/faults/kinds.ts'
import { isApplicationPod } from '../../../search/faults/targets.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import type { CheckCoverage, Shortfall } from '../../model/runs/fault-coverage.ts'
import { type CheckFile, defaultMillis, durationOf, type FaultBudget } from '../file/check-file.ts'
import { CHECK_DEFAULTS } from '../file/schema.ts'
import type { SearchResult } from '../search/result.ts'

function shortfallsOfBudget(
  check: CheckFile,
  budget: FaultBudget,
  { leftOut, search }: CheckCoverage,
): readonly Shortfall[] {
  const { max, minInterval, maxDuration, kinds } = budget
  const period = durationOf(check)
  const most = leftOut.find((omission) => omission.type === 'more-faults')?.most ?? max
  const lateStep = check.steps.find(({ at }) => at > period)
  const found: Shortfall[] = []
  const lacksRoom = most * minInterval >= period
  // An exhaustive search needs no further fault after a state that it has explored.
  if (most < max && (lacksRoom || search === 'random'))
    found.push({ type: 'fewer-faults', max, most, minInterval, ...(lacksRoom && { period }) })
  if (max === 1 && minInterval !== defaultMillis(CHECK_DEFAULTS.minInterval))
    found.push({ type: 'interval-without-second-fault' })
  if (!kinds.some(hasDuration) && maxDuration !== defaultMillis(CHECK_DEFAULTS.maxDuration))
    found.push({ type: 'duration-of-instant-faults' })
  if (lateStep) found.push({ type: 'step-after-faults', period, at: lateStep.at })
  return found
}

/** The faults that the Check names, in its steps or for the search. */
const namedFaultsOf = ({
  steps,
  faults,
}: CheckFile): readonly { readonly fault: FaultKind; readonly duration: Millis }[] => [
  ...steps.filter((step) => 'fault' in step),
  ...(faults?.areKindsListed ? faults.kinds.map((fault) => ({ fault, duration: faults.maxDuration })) : []),
]

/** About how long Kubernetes takes to notice that a node is unreachable. */
const DETECTION_TIME: Millis = minutes(1)

/** When the first Pod would be evicted from an unreachable node. */
function evictionTimeIn(world: World): Millis {
  const tolerations = allPods(world)
    .filter(isApplicationPod)
    .flatMap(({ spec }) => spec.tolerations ?? [])
  const times = tolerations.flatMap(({ key, tolerationSeconds }) =>
    key === UNREACHABLE_TAINT ? (tolerationSeconds ?? []) : [],
  )
  return DETECTION_TIME + seconds(Math.min(...new Set(times)))
}

function shortfallsOfFaults(check: CheckFile, world: World): readonly Shortfall[] {
  const lasting = namedFaultsOf(check).filter(({ fault }) => hasDuration(fault))
  if (lasting.length === 0) return []
  const longest = Math.max(...lasting.map(({ duration }) => duration))
  const within = Math.max(...check.expect.flatMap((one) => (one.is === 'when' ? one.within : [])))
  const isolations = lasting.flatMap(({ fault, duration }) => (fault === 'NodeIsolation' ? duration : []))
  const eviction = evictionTimeIn(world)
  const found: Shortfall[] = []
  if (longest < within) found.push({ type: 'fault-ends-before-deadline', longest, within })
  if (isolations.length > 0 && Number.isFinite(eviction) && Math.max(...isolations) < eviction)
    found.push({ type: 'fault-ends-before-eviction', longest: Math.max(...isolations), eviction })
  if (isolations.length === 0 && !world.controlPlane && lasting.some(({ fault }) => fault === 'NetworkPartition'))
    found.push({ type: 'api-server-not-partitioned' })
  return found
}

/** A search that ended at a failure was not meant to do everything. */
export function shortfallsOf(check: CheckFile, result: SearchResult, coverage: CheckCoverage): readonly Shortfall[] {
  const {
    failure,
    finalWorld,
    isExhausted,
    runs: made,
    tried: { missingRepeats },
  } = result
  if (failure || !finalWorld) return []
  const { faults, runs = 0 } = check
  const found = [
    ...(faults ? shortfallsOfBudget(check, faults, coverage) : []),
    ...shortfallsOfFaults(check, finalWorld),
  ]
  if (missingRepeats) found.push({ type: 'unrepeated-faults', count: missingRepeats })
  if (!faults && isExhausted && runs > made) found.push({ type: 'runs-without-faults', runs, made })
  return found
}
