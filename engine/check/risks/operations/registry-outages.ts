/** An outage of the registries does no harm until a container has to start. */

import { isAlwaysPulled } from '../../../kinds/core/pod/lifecycle.ts'
import { COINCIDENCES_PER_YEAR } from '../../model/risks/risk-operations.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { ExpectationWatch, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { suspectsOfSymptom } from '../experiment/suspects/general-watches.ts'
import { ownPodTest, podSelectorOf } from '../experiment/targets.ts'
import { lengthText } from '../experiment/watches.ts'
import { faultOnAllPods, titlesOf } from './steps.ts'

const OUTAGE = { fault: 'RegistryOutage', duration: '2m' }

/** A restart takes a moment in any case, so the harm is the wait for the image. */
function waitsForImage(workload: RunningWorkload): string {
  const isWaiting = "c.?state.?waiting.?reason.orValue('') in ['ErrImagePull', 'ImagePullBackOff']"
  const hasWaitingContainer = `p.status.?containerStatuses.orValue([]).exists(c, ${isWaiting})`
  return `pods.labelled('${podSelectorOf(workload)}').exists(p, ${ownPodTest(workload)} && ${hasWaitingContainer})`
}

const pullWatch = (subject: Subject, workload: RunningWorkload): ExpectationWatch => ({
  type: 'outage',
  workload: workload.model.workload,
  expect: { never: waitsForImage(workload) },
  effect: (duration) => `${workload.model.name} is down ${lengthText(duration)}`,
  suspects: (observation) => suspectsOfSymptom(subject, workload, observation, { type: 'crashed-without-registry' }),
})

/** It also shows whether each workload recovers from a crash. */
export const registryOutages: ExperimentFamily = (subject) => {
  const workloads = runningWorkloadsOf(subject)
  const pulling = workloads.filter(({ spec }) => spec.containers.some(isAlwaysPulled))
  return [
    {
      trigger: 'its containers restart while the registry is down',
      category: 'a crash while the registry is down',
      operation: 'cluster-outage',
      timesPerYear: COINCIDENCES_PER_YEAR,
      targets: titlesOf(workloads),
      steps: [OUTAGE, ...faultOnAllPods('ContainerCrash', workloads)],
      watches: pulling.map((workload) => pullWatch(subject, workload)),
    },
  ]
}
