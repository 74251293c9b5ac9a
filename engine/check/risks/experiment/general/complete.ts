/** Adds to an experiment what no family may forget: start times, watches on every workload, and a suspect for any harm. */
import type { WorkloadSymptom } from '../../../../diagnosis/outages/explain.ts'
import { titleOf } from '../../../model/objects/identity.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../dependents.ts'
import type { ExpectationWatch, Experiment, Observation, Subject, Suspect, Watch } from '../experiment.ts'
import { answerWatches, availabilityWatch, recoveryWatch, requestWatches } from '../suspects/general-watches.ts'
import { correctedForBadRelease } from '../suspects/of-bad-release.ts'
import { type SubjectWorkload, workloadsOf } from '../targets.ts'
import { reliesOnInstantStart, startTimeSteps } from './start-times.ts'

export interface CompleteExperiment extends Experiment {
  /** The titles of the workloads for which no start time could be assumed, and whose Pods get requests at once. */
  readonly instantStarts?: readonly string[]
  /** How many of the first steps only set start times. */
  readonly assumedSteps?: number
  /** The nodes come from the Config. */
  readonly hasDescribedNodes?: boolean
}

export const UNKNOWN_CAUSE = 'unknown-cause'

/** These explain why requests fail until a Pod is replaced, but not why a failure does not end. */
const PASSING_CAUSES = /^(?:single-replica|replicas-on-one-\w+|no-budget|no-pre-stop|rollout-strategy)$/

const unknownCause = ({ manifest, model }: SubjectWorkload): Suspect => ({
  type: UNKNOWN_CAUSE,
  manifest,
  field: [],
  cause: 'the cause is unknown',
  fixes: [],
  suggestion: `To see what happens to ${model.name}, add --report risks.html and play the experiment.`,
})

/** The titles of the workloads and Services through which requests failed, beginning with the origin of most failures. */
export const failingPathOf = ({ spread }: Observation): readonly string[] =>
  (spread()?.stages ?? [])
    .filter((stage) => stage.type === 'requests')
    .filter(({ failed }) => failed > 0)
    .sort((one, other) => other.failed - one.failed)
    .flatMap(({ cause: { subject, via = [] }, backends = [] }) => [...backends, subject, ...via.toReversed()])

function alwaysExplained(subject: Subject, experiment: Experiment, watch: Watch): Watch {
  const { targets } = experiment
  const suspects = (observation: Observation): readonly Suspect[] => {
    const isLasting = observation.harm?.type === 'stuck'
    const found = watch
      .suspects(observation)
      .filter(({ type }) => !(isLasting && PASSING_CAUSES.test(type)))
      .flatMap((suspect) => correctedForBadRelease(subject, experiment, observation, suspect))
    if (found.length > 0) return found
    const workloads = workloadsOf(subject)
    const titles = [watch.workload, ...(watch.type === 'requests' ? failingPathOf(observation) : []), ...targets]
    const harmed = titles.flatMap((title) => workloads.filter(({ manifest }) => titleOf(manifest) === title))
    return [unknownCause(harmed[0] ?? workloads[0]!)]
  }
  return { ...watch, suspects }
}

function downSymptomOf({ operation, steps }: Experiment, isTarget: boolean): WorkloadSymptom | undefined {
  if (steps.some(({ fault }) => fault === 'DnsOutage')) return { type: 'down-without-dns' }
  return isTarget && ['rollout', 'bad-release'].includes(operation) ? { type: 'down-in-rollout' } : undefined
}

function watchesOn(subject: Subject, experiment: Experiment, workload: RunningWorkload): readonly ExpectationWatch[] {
  const isTarget = experiment.targets.includes(workload.model.workload)
  const own = experiment.watches
    .filter((one) => one.type !== 'requests')
    .filter((one) => one.workload === workload.model.workload)
  return [
    availabilityWatch(subject, workload, downSymptomOf(experiment, isTarget)),
    ...answerWatches(subject, workload),
    recoveryWatch(subject, workload, isTarget && experiment.operation === 'rollout'),
  ].filter((added) => !own.some((one) => one.aspect === added.aspect && one.awaitsRecovery === added.awaitsRecovery))
}

export function completeExperiment(subject: Subject, experiment: Experiment): CompleteExperiment {
  const workloads = runningWorkloadsOf(subject)
  const isListed = experiment.watches.some(({ type, isGeneral }) => type === 'requests' && isGeneral)
  const ofRequests = isListed || experiment.setup?.traffic?.length === 0 ? [] : requestWatches(subject)
  const general = [...ofRequests, ...workloads.flatMap((workload) => watchesOn(subject, experiment, workload))]
  const watches = [...experiment.watches, ...general.map((watch): Watch => ({ ...watch, isGeneral: true }))]
  const timed = (experiment.setup?.images ?? []).filter(({ startup }) => startup !== undefined)
  const startTimes = startTimeSteps(subject).filter(({ image }) => timed.every(({ match }) => match !== image))
  return {
    ...experiment,
    steps: [...startTimes, ...experiment.steps],
    assumedSteps: startTimes.length,
    hasDescribedNodes: subject.config.nodes !== undefined,
    watches: watches.map((watch) => alwaysExplained(subject, experiment, watch)),
    instantStarts: workloads.filter((one) => reliesOnInstantStart(subject, one)).map(({ model }) => model.workload),
  }
}
