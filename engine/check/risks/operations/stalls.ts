/** A program that hangs: whether its Pod is taken out and restarted, and what happens to its callers. */
import type { Container } from '../../../api/types.generated.ts'
import { noticesHang } from '../../../diagnosis/outages/containers.ts'
import { DEFAULT_GRACE_SECONDS, secondsAllowedBy } from '../../../kinds/core/pod/lifecycle.ts'
import { stateOf } from '../../fixes/remedies/single-instance.ts'
import { runningWorkloadsOf } from '../experiment/dependents.ts'
import type { ExpectationWatch, Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { endsHangOf } from '../experiment/lost-safeguards.ts'
import { faultTargetOf } from '../experiment/targets.ts'
import { mainContainersOf, type SubjectContainer, someStatus } from '../unknowns/containers.ts'
import { secondsText } from '../unknowns/probes.ts'
import { faultOnAllPods, titlesOf } from './steps.ts'

type Probes = Pick<Container, 'livenessProbe' | 'readinessProbe'>

/** What the probes are expected to do about a hang. It decides only which workloads share a run. */
export function reactionToHang({ livenessProbe, readinessProbe }: Probes): 'restarted' | 'taken-out' | 'none' {
  if (noticesHang(livenessProbe)) return 'restarted'
  return noticesHang(readinessProbe) ? 'taken-out' : 'none'
}

const MIN_HANG_SECONDS = 120
const MAX_HANG_SECONDS = 900

/** It outlasts the liveness probe, and the grace period, for which a hung program ignores SIGTERM. */
export function hangSecondsFor({ livenessProbe: probe }: Probes, gracePeriod = DEFAULT_GRACE_SECONDS): number {
  if (!probe || !noticesHang(probe)) return MIN_HANG_SECONDS
  const attempt = Math.max(probe.periodSeconds || 10, probe.timeoutSeconds || 1)
  const detection = secondsAllowedBy({ ...probe, periodSeconds: attempt }) + 2 * attempt
  const seconds = 60 * Math.ceil((detection + (probe.terminationGracePeriodSeconds ?? gracePeriod) + 10) / 60)
  return Math.min(MAX_HANG_SECONDS, Math.max(MIN_HANG_SECONDS, seconds))
}

const hangSecondsOf = ({ spec, workload }: SubjectContainer): number =>
  hangSecondsFor(spec, workload.spec.terminationGracePeriodSeconds)

function hungPodWatch(container: SubjectContainer): ExpectationWatch {
  const { workload, spec, path, name } = container
  const weakness = noticesHang(spec.livenessProbe)
    ? 'its livenessProbe and its grace period wait for longer'
    : 'its livenessProbe needs no answer from the program'
  const suspect: Suspect = {
    type: 'hang-not-restarted',
    manifest: workload.manifest,
    field: [...path, 'livenessProbe'],
    cause: spec.livenessProbe ? weakness : 'it has no livenessProbe',
    fixes: [],
    suggestion: `Give ${name} a livenessProbe that sends a request to a path that calls nothing.`,
  }
  const within = secondsText(hangSecondsOf(container))
  return {
    type: 'minor',
    isGeneral: true,
    workload: workload.model.workload,
    expect: { eventually: someStatus(container, 'c.restartCount > 0'), after: 'deployed', within },
    effect: `the hung Pod of ${name} is not restarted within ${within}`,
    suspects: () => [suspect],
  }
}

const hangOf = (containers: readonly SubjectContainer[]): Experiment => ({
  trigger: 'a Pod hangs',
  category: 'a Pod that hangs',
  operation: 'stall',
  targets: containers.map(({ workload }) => workload.model.workload),
  steps: containers.map((container, index) => ({
    fault: 'ContainerHang',
    ...faultTargetOf(container.workload),
    container: container.spec.name,
    duration: secondsText(hangSecondsOf(container)),
    after: index === 0 ? '1s' : '0s',
  })),
  watches: containers.map(hungPodWatch),
})

/** Its liveness probe shows that the owner expects hangs, and other replicas could take the requests. */
const hasFutileProbes = ({ requestRates }: Subject, { spec, workload, target }: SubjectContainer): boolean =>
  spec.livenessProbe !== undefined &&
  reactionToHang(spec) === 'none' &&
  workload.replicas > 1 &&
  requestRates.has(workload.model.workload) &&
  !stateOf(target)

/** The container recovered by itself before the change, and now needs a person. */
function lostRestartWatch(container: SubjectContainer): ExpectationWatch {
  const { isGeneral: _isGeneral, ...watch } = hungPodWatch(container)
  return { ...watch, type: 'stuck', effect: `the hung Pod of ${container.name} is no longer restarted` }
}

const wasGuarded = ({ oldWorkloads }: Subject, { spec, workload }: SubjectContainer): boolean =>
  endsHangOf(spec.name, oldWorkloads?.get(workload.model.workload)?.spec.containers ?? [])

/**
 * Manifests do not say whether a program can hang for good, so a workload without a defence is at risk only under that condition, unless
 * the change has removed its defence.
 */
export const hangs: ExperimentFamily = (subject) => {
  const all = mainContainersOf(subject)
  const guarded = all.filter(({ spec }) => reactionToHang(spec) === 'restarted')
  const exposed = all.filter((container) => !guarded.includes(container) && wasGuarded(subject, container))
  const others = all.filter((container) => !guarded.includes(container) && !exposed.includes(container))
  const futile = others.filter((container) => hasFutileProbes(subject, container))
  const unguarded = others.filter((container) => !futile.includes(container))
  const clause = 'the program can deadlock'
  const evidence = 'it has a livenessProbe, whose purpose is to end a deadlock'
  return [
    hangOf(guarded),
    { ...hangOf(exposed), watches: exposed.map(lostRestartWatch) },
    // The failed requests are the harm here, and the missing restart has the same cause.
    { ...hangOf(futile), condition: { clause, evidence }, watches: [] },
    { ...hangOf(unguarded), condition: { clause } },
  ]
}

/** Every caller waits for a workload at the end of its chain of calls, so one run tests them all. */
export const stalledDependencies: ExperimentFamily = (subject) => {
  const calls = subject.model.calls.filter(({ from, to }) => to !== undefined && from !== to)
  const last = runningWorkloadsOf(subject).filter(
    ({ model: { workload } }) =>
      calls.some(({ to }) => to === workload) && calls.every(({ from }) => from !== workload),
  )
  return [
    {
      trigger: `${last.length === 1 ? last[0]!.model.name : 'a dependency'} stalls for a minute`,
      category: 'a stalled dependency',
      operation: 'stall',
      targets: titlesOf(last),
      steps: faultOnAllPods('ContainerHang', last).map((step) => ({ ...step, duration: '1m' })),
      watches: [],
    },
  ]
}
