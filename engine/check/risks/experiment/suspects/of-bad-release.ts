/** Corrects the blame for a bad release, which would have replaced any number of replicas. */

import { earlyReadinessCause } from '../../../../diagnosis/outages/containers.ts'
import { explainOutage } from '../../../../diagnosis/outages/explain.ts'
import { titleOf } from '../../../model/objects/identity.ts'
import type { Experiment, Observation, Subject, Suspect } from '../experiment.ts'
import { workloadsOf } from '../targets.ts'
import { blameOf, suspectsOfCause } from './of-cause.ts'
import { outageOf } from './of-workloads.ts'

/** If the strategy keeps the only Pod until its successor is ready, it was lost because no probe tests the successor. */
export function correctedForBadRelease(
  subject: Subject,
  { operation, targets }: Experiment,
  observation: Observation,
  suspect: Suspect,
): readonly Suspect[] {
  const title = titleOf(suspect.manifest)
  if (operation !== 'bad-release' || suspect.type !== 'single-replica' || !targets.includes(title)) return [suspect]
  const workload = workloadsOf(subject).find(({ model }) => model.workload === title)!
  const isProbed = workload.spec.containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe)
  const outage = outageOf(workload, observation)
  if (isProbed || explainOutage(outage, { type: 'down-in-rollout' })) return [suspect]
  return suspectsOfCause(blameOf(subject, workload), earlyReadinessCause(outage, undefined))
}
