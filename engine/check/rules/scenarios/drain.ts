/**
 * The `drain` scenario: it cordons a simulated node, evicts its Pods through the Eviction API until they are gone, and uncordons it.
 *
 * Upstream: k8s.io/kubectl/pkg/drain, with --ignore-daemonsets --delete-emptydir-data --force
 */

import type { Pod } from '../../../api/types.generated.ts'
import { needsEviction } from '../../../cluster/evict-pods.ts'
import { allPods } from '../../../cluster/world.ts'
import type { Domain } from '../../../diagnosis/outages/outage.ts'
import { counted } from '../../../std/plural.ts'
import type { Millis } from '../../../std/time.ts'
import { EVICTION_RETRY, evictWithRetries } from '../../deploy/monitor/evictions.ts'
import { setUnschedulable } from '../../deploy/monitor/requests.ts'
import {
  intervene,
  isRecovered,
  runMonitored,
  runToCompletion,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../../deploy/monitor/tracks.ts'
import { nodeOf } from '../../deploy/monitor/workload.ts'
import { type Experiment, judgeAvailability, stallProblem } from './availability.ts'
import { nodeDomains } from './domains.ts'
import {
  type Observation,
  type ObservedProblem,
  type Progress,
  type ScenarioBaseline,
  type ScenarioRun,
  subjectsWithoutDaemonSets,
} from './experiment.ts'
import { locateCause } from './locate.ts'

/** The Pods that the drain found on the node and that are still there. */
const podsLeftOnNode = ({ initialPods, pods }: Track, node: string): readonly Pod[] =>
  initialPods.filter(
    (pod) =>
      nodeOf(pod) === node && needsEviction(pod) && pods.some(({ metadata }) => metadata.uid === pod.metadata.uid),
  )

/**
 * Repeats the evictions until the Pods under test are gone or stuck. Returns the API server's last refusal for each
 * Pod, by uid.
 */
function evictAll(
  { stallTimeout }: ScenarioBaseline,
  monitor: WorkloadMonitor,
  node: string,
): ReadonlyMap<string, string> {
  const targets = allPods(monitor.world).filter((pod) => nodeOf(pod) === node && needsEviction(pod))
  const unfinished = (): readonly Track[] => monitor.tracks.filter((track) => podsLeftOnNode(track, node).length > 0)
  const isProgressing = ({ progressAt }: Track): boolean => monitor.world.now - progressAt < stallTimeout
  return evictWithRetries(monitor, targets, {
    timeout: stallTimeout * (targets.length + 1),
    keepsTrying: () => unfinished().some(isProgressing),
    isDone: () => unfinished().length === 0,
  })
}

/** `pods` are still on the node, and `refusal` is the API server's answer to the eviction of the first. */
export function blockedProblems(
  experiment: Experiment,
  track: Track,
  domain: Domain,
  pods: readonly Pod[],
  refusal: { readonly at: Millis; readonly message: string | undefined },
): readonly ObservedProblem[] {
  const cause = locateCause(experiment, track, {
    type: 'eviction-refused',
    pod: pods[0]!,
    domain,
    message: refusal.message,
  })
  if (!cause) return []
  const text = `the eviction of Pod ${pods[0]!.metadata.name} is refused: ${refusal.message}`
  const refused = { ...track, entries: [...track.entries, { at: refusal.at, text }] }
  return [stallProblem(experiment, refused, cause, `the drain still waits for ${counted(pods.length, 'Pod')}`)]
}

/** The outcome for a workload that is blocked without a problem of its own: another one under the same budget is at fault. */
export const BLOCKED_BY_OTHER_WORKLOAD = { finishes: undefined, note: 'shares a blocked PodDisruptionBudget' } as const

function drainNode(baseline: ScenarioBaseline, domain: Domain): readonly Observation[] {
  const node = domain.name
  const monitor = startMonitor(setUnschedulable(baseline.world, node, true), subjectsWithoutDaemonSets(baseline))
  const experiment = { baseline, monitor, trigger: `kubectl drain ${node}` }
  const failures = evictAll(baseline, monitor, node)
  const blocked = new Map<Track, readonly ObservedProblem[]>()
  for (const track of monitor.tracks) {
    const pods = podsLeftOnNode(track, node)
    if (pods.length === 0) continue
    const refusal = { at: monitor.startedAt, message: failures.get(pods[0]!.metadata.uid) }
    blocked.set(track, blockedProblems(experiment, track, domain, pods, refusal))
  }
  // Replacements that can run elsewhere are scheduled before the node returns.
  runMonitored(monitor, monitor.world.now + EVICTION_RETRY)
  intervene(monitor, setUnschedulable(monitor.world, node, false))
  runToCompletion(monitor, baseline.stallTimeout, (track) => isRecovered(monitor, track))
  return monitor.tracks.map((track) => {
    const verdict = judgeAvailability(experiment, track, {
      whyNoReplica: () => locateCause(experiment, track, { type: 'down-with-domain', domain }),
    })
    if (blocked.get(track)?.length === 0) return { ...verdict, ...BLOCKED_BY_OTHER_WORKLOAD }
    const problems = blocked.get(track) ?? recoveryProblems(experiment, track)
    return { ...verdict, finishes: problems.length === 0, problems: [...problems, ...verdict.problems] }
  })
}

function recoveryProblems(experiment: Experiment, track: Track): readonly ObservedProblem[] {
  if (isRecovered(experiment.monitor, track)) return []
  const cause = locateCause(experiment, track, { type: 'not-replaced' })
  return [stallProblem(experiment, track, cause, 'the node is uncordoned, but replicas are still missing')]
}

export function drain(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  const observations: Observation[] = []
  for (const domain of nodeDomains(baseline)) {
    onProgress(`drain ${domain.name}`)
    observations.push(...drainNode(baseline, domain))
  }
  return observations
}
