/** Gives each harm of a run its suspects, the workloads that suffered it, and the guess on which it may rest. */
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { unique } from '../../../std/lists.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { leftOutFieldBehind, leftOutFieldText } from '../../model/objects/left-out-field.ts'
import type { Suspect, Watch } from '../experiment/experiment.ts'
import { failingPathOf, UNKNOWN_CAUSE } from '../experiment/general/complete.ts'
import { guessBehindHang, guessBehindWait, loadsAssumedNodes } from './guesses.ts'
import { unscheduledPodOf } from './monitor.ts'
import { type Role, roleOf, type Sighting } from './symptoms.ts'
import type { Measured, WatchedHarm } from './watched-harm.ts'

export interface JudgedSighting extends Sighting {
  readonly watch: number
  readonly effect: string
  readonly suspects: readonly Suspect[]
  /** `workload`, and those through which requests failed. */
  readonly sufferers: readonly string[]
  readonly role: Role
}

/** The suspects were found in a simulation without the fields that it lacks, so one that blames such a field may be wrong. */
function guessByLeftOutField(suspects: readonly Suspect[], { deployed }: Measured): string | undefined {
  const [leftOut] = suspects.flatMap(
    ({ manifest, field }) => leftOutFieldBehind(deployed.setup.leftOutFields, titleOf(manifest), field) ?? [],
  )
  return leftOut && `${leftOutFieldText(leftOut)} was left out of the simulation`
}

function guessOf(
  watch: Watch,
  { harm, observation }: WatchedHarm,
  suspects: readonly Suspect[],
  measured: Measured,
): string | undefined {
  const { experiment, run, monitor, deployed, model } = measured
  // The condition of an experiment states the guess of its family.
  if (experiment.condition && !watch.isGeneral) return undefined
  if (loadsAssumedNodes(experiment)) return 'the manifests do not say how much CPU the nodes have to spare'
  const record = monitor.records.get(watch.workload ?? '')
  const ofHang = record && watch.isGeneral && guessBehindHang(record.track, monitor.faults)
  if (ofHang) return ofHang
  if (suspects.every(({ guess }) => guess !== undefined)) return suspects[0]!.guess
  if (harm.type === 'stuck' && watch.isGeneral && run.problems.length > 0)
    return 'a step of the experiment did not finish'
  const isUnknown = suspects[0]!.type === UNKNOWN_CAUSE
  if (harm.type === 'stuck' && isUnknown) {
    const waiting = [...monitor.records.values()].filter(({ track }) => unscheduledPodOf(track))
    return waiting.flatMap(({ track }) => guessBehindWait(track, deployed, experiment) ?? [])[0]
  }
  const [origin] = isUnknown && watch.type === 'requests' ? failingPathOf(observation) : []
  const isAddOn =
    origin && podsByWorkload(deployed.world).has(origin) && model.workloads.every(({ workload }) => workload !== origin)
  return isAddOn ? `the failure begins in ${origin}, which is not among the manifests` : undefined
}

/** @param harms One for each watch of the experiment. */
export function sightingsOf(
  harms: readonly (WatchedHarm | undefined)[],
  measured: Measured,
): readonly JudgedSighting[] {
  const { experiment, model } = measured
  const titles = new Set(model.workloads.map(({ workload }) => workload))
  const all = harms.flatMap((watched, index) => {
    if (!watched) return []
    const { harm, effect, observation, isCovered = false } = watched
    const watch = experiment.watches[index]!
    const suspects = watch.suspects(observation)
    const { type, manifest } = suspects[0]!
    const isOfRequests = watch.type === 'requests'
    const candidates = [
      watch.workload ? [watch.workload] : [],
      isOfRequests ? failingPathOf(observation) : [],
      [titleOf(manifest)],
      experiment.targets,
    ]
    const sufferers =
      candidates.map((some) => unique(some).filter((title) => titles.has(title))).find(({ length }) => length > 0) ?? []
    return {
      watch: index,
      harm,
      effect,
      suspects,
      sufferers,
      workload: sufferers[0] ?? titleOf(manifest),
      cause: type === UNKNOWN_CAUSE ? undefined : `${type} ${titleOf(manifest)}`,
      isGeneral: watch.isGeneral === true,
      isOfRequests,
      isCovered,
      guess: watched.guess ?? guessByLeftOutField(suspects, measured) ?? guessOf(watch, watched, suspects, measured),
    }
  })
  return all.map((one) => ({ ...one, role: roleOf(one, all, experiment.condition !== undefined) }))
}
