/** Releases whose Pods never work. The strategy and the readiness probe decide whether the old Pods stay until the rollback. */

import type { JsonObject } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { shellWord } from '../../../std/shell-word.ts'
import { servesRequests } from '../../fixes/remedies/related-objects.ts'
import { isRecreated, whyLeftAlone } from '../../fixes/remedies/single-instance.ts'
import { exclusiveVolumeOf } from '../../fixes/remedies/stored-data.ts'
import type { Experiment, ExperimentFamily, Observation, Subject } from '../experiment/experiment.ts'
import { startupOf } from '../experiment/general/start-times.ts'
import { availabilityWatch, suspectsOfSymptom } from '../experiment/suspects/general-watches.ts'
import { kubectlTarget } from '../experiment/targets.ts'
import { imageStep, mainContainersOf, type SubjectContainer } from '../unknowns/containers.ts'
import { replacesPodsOnUpdate, restartStep } from './steps.ts'

/** No registry has an image of this name. */
const MISSING_IMAGE = 'missing-image'

/** A StatefulSet waits for its broken Pod even after a rollback, so the documented procedure deletes that Pod. */
function rollbackCommand({ workload }: SubjectContainer): string {
  const target = kubectlTarget(workload)
  const undo = `kubectl rollout undo ${target}`
  if (workload.kind !== 'StatefulSet') return undo
  return [
    `broken=$(kubectl get ${target} -o 'jsonpath={.status.updateRevision}')`,
    undo,
    `kubectl delete pods -n ${shellWord(workload.namespace)} -l "controller-revision-hash=$broken" --wait=false`,
  ].join('\n')
}

const rollbackStep = (containers: readonly SubjectContainer[], after: string): JsonObject => ({
  after,
  run: containers.map(rollbackCommand).join('\n'),
})

const releaseOf = (
  subject: Subject,
  containers: readonly SubjectContainer[],
): Omit<Experiment, 'trigger' | 'steps'> => ({
  category: 'a bad release',
  operation: 'bad-release',
  targets: containers.map(({ workload }) => workload.model.workload),
  watches: containers.map(({ workload }) => ({
    ...availabilityWatch(subject, workload),
    suspects: (observation: Observation) =>
      suspectsOfSymptom(subject, workload, observation, { type: 'down-in-rollout' }),
  })),
})

function unpullableRelease(subject: Subject, containers: readonly SubjectContainer[]): Experiment {
  const commands = containers.map(
    ({ workload, spec }) =>
      `kubectl set image ${kubectlTarget(workload)} ${shellWord(`${spec.name}=${MISSING_IMAGE}`)}`,
  )
  return {
    ...releaseOf(subject, containers),
    trigger: 'a release with a wrong image is rolled back after a minute',
    steps: [{ run: commands.join('\n') }, rollbackStep(containers, '1m')],
  }
}

/** Unless a probe tests the program itself, a Pod that never listens counts as ready, and the rollout replaces every old Pod. */
function silentRelease(subject: Subject, containers: readonly SubjectContainer[]): Experiment {
  const images = distinctBy(containers, ({ rule }) => rule.match)
  return {
    ...releaseOf(subject, containers),
    trigger: 'a release that never listens is rolled back after a minute',
    needsNewPod: true,
    steps: [
      ...images.map((container) => imageStep(container, { startup: '1h' })),
      restartStep(containers.map(({ workload }) => workload)),
      ...images.map((container, index) =>
        imageStep(container, { startup: startupOf(subject, String(container.rule.match)) }, index === 0 ? '1m' : '0s'),
      ),
      rollbackStep(containers, '1s'),
    ],
  }
}

const stopsFirst = (target: SubjectContainer['target']): boolean =>
  target.workload.replicas === 1 && (target.workload.kind === 'StatefulSet' || isRecreated(target))

/**
 * A program that never listens is the harder test, but only for a server. A workload that has to stop before its successor starts is down
 * in any release. It gets another run than its callers, as does a single store, because it would hide what happens to them.
 */
export const badReleases: ExperimentFamily = (subject) => {
  const released = mainContainersOf(subject).filter(({ workload }) => replacesPodsOnUpdate(workload))
  // What two Pods do with one volume may leave a run undecided, which must not affect the other workloads.
  const sharing = released.filter(
    ({ workload, target }) => workload.kind === 'Deployment' && !isRecreated(target) && exclusiveVolumeOf(target),
  )
  return [released.filter((container) => !sharing.includes(container)), sharing].flatMap((containers) => {
    const servers = containers.filter(({ target }) => servesRequests(target) && !stopsFirst(target))
    const single = servers.filter(({ target }) => whyLeftAlone(target))
    const scalable = servers.filter((container) => !single.includes(container))
    const others = containers.filter((container) => !servers.includes(container))
    return [silentRelease(subject, scalable), silentRelease(subject, single), unpullableRelease(subject, others)]
  })
}
