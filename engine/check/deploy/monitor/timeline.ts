/** Formats the short timeline that explains an outage: what happened to the Pods of a workload, and how its requests failed. */
import { byTime } from '../../../search/plan.ts'
import { type Folding, foldEntries, formatTimeline } from '../../../search/timeline.ts'
import { seconds } from '../../../std/time.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import { serviceTitle } from './routes.ts'
import type { OutageSymptom } from './symptoms.ts'
import type { Outage, Track, TrackEntry, WorkloadMonitor } from './tracks.ts'

const MAX_TIMELINE_ENTRIES = 6

/** `trigger` is what the scenario did at the start. */
export function timelineSinceStart(
  { startedAt }: Pick<WorkloadMonitor, 'startedAt'>,
  trigger: string,
  entries: readonly TrackEntry[],
): readonly string[] {
  const all = byTime([{ at: startedAt, text: trigger }, ...entries])
  return formatTimeline(all, (at) => `+${durationText(at - startedAt)}`, 'left')
}

/** Pods that change in the same way within two seconds share one entry. */
const SIMILAR_CHANGES: Folding<TrackEntry> = {
  isAlike: (first, { change, at }) => change !== undefined && first.change === change && at - first.at <= seconds(2),
  label: (count) => `and ${count - 1} more`,
}

/** The first and the last entries of a long list. */
export function abridged(entries: readonly TrackEntry[]): readonly TrackEntry[] {
  const all = foldEntries(entries, SIMILAR_CHANGES)
  return all.length <= MAX_TIMELINE_ENTRIES ? all : [...all.slice(0, MAX_TIMELINE_ENTRIES - 2), ...all.slice(-2)]
}

function symptomText(symptom: OutageSymptom): string {
  if (symptom.type === 'no-replica' && symptom.isHung) return 'every ready Pod hangs'
  if (symptom.type === 'no-replica')
    return symptom.route ? `${serviceTitle(symptom.route)} has no ready endpoint left` : 'no Pod is ready'
  const { name, port } = symptom.backend
  const { ingress } = symptom.route
  if (symptom.type === 'stopped' && ingress)
    return `Pod ${name} has stopped listening but is still a backend of Ingress ${ingress}, so requests that reach it fail with 502`
  const requests = `requests to ${serviceTitle(symptom.route)} that reach it fail`
  switch (symptom.type) {
    case 'stopped':
      return `Pod ${name} has stopped listening but is still in kube-proxy's rules, so ${requests}`
    case 'not-listening':
      return `Pod ${name} receives traffic but does not listen on port ${port}, so ${requests}`
    case 'hung':
      return `Pod ${name} hangs but still receives traffic, so ${requests}`
    case 'sidecar-stopped':
      return `the sidecar of Pod ${name} has stopped while the Pod still receives traffic, so ${requests}`
    case 'sidecar-not-started':
      return `Pod ${name} receives traffic before its sidecar has started, so ${requests}`
    default:
      return `requests to ${serviceTitle(symptom.route)} for ${symptom.path} fail, because they depend on ${symptom.dependency}`
  }
}

const ENDINGS: Readonly<Record<OutageSymptom['type'], string>> = {
  'no-replica': 'a replica is available again',
  stopped: 'kube-proxy has updated its rules',
  'not-listening': 'all endpoints accept connections',
  hung: 'all endpoints answer',
  'sidecar-stopped': 'the Pod no longer receives traffic',
  'sidecar-not-started': 'all endpoints answer',
  'failed-calls': 'the calls succeed again',
  'dependency-down': 'the calls succeed again',
}

function endEntry({ world }: WorkloadMonitor, { from, until }: Outage, { type, route }: OutageSymptom): TrackEntry {
  if (until === undefined)
    return { at: world.now, text: `still unavailable, after an outage of ${durationText(world.now - from)}` }
  const ending =
    type === 'stopped' && route.ingress ? 'the Ingress controller has updated its endpoints' : ENDINGS[type]
  return { at: until, text: `${ending}, after an outage of ${durationText(until - from)}` }
}

/** The entries that lead up to a symptom, the symptom, and the end of its outage. */
export function outageEntries(
  monitor: WorkloadMonitor,
  track: Track,
  outage: Outage,
  symptom: Outage['symptoms'][number],
): readonly TrackEntry[] {
  const relevant = track.entries.filter(({ at, pod }) =>
    symptom.type === 'no-replica' ? at <= (outage.until ?? at) : at <= symptom.at && pod === symptom.backend.uid,
  )
  const symptoms = outage.symptoms
    .filter(({ at }) => at <= symptom.at)
    .map((earlier) => ({ at: earlier.at, text: symptomText(earlier) }))
  return [...abridged(relevant), ...symptoms, endEntry(monitor, outage, symptom)]
}
