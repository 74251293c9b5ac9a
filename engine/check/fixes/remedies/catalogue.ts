/** Lists the remedies that may be tried on each workload. */
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { hasRollouts } from '../../model/objects/workload.ts'
import { budget } from './budget.ts'
import { gracePeriod } from './grace-period.ts'
import { preStopSleep } from './pre-stop-sleep.ts'
import { readinessProbe } from './readiness-probe.ts'
import { type Remedy, type RemedySettings, type Target, withSlots } from './remedy.ts'
import { autoscaledReplicas, moreReplicas } from './replicas.ts'
import { whyLeftAlone } from './single-instance.ts'
import { spreading } from './spreading.ts'
import { strategy } from './strategy.ts'

/** Of two remedies that address a symptom, the earlier is tried first. */
const CATALOGUE = [
  strategy,
  moreReplicas,
  autoscaledReplicas,
  budget,
  spreading,
  readinessProbe,
  gracePeriod,
  preStopSleep,
]

export function targetsIn(manifests: readonly Manifest[], settings: RemedySettings): readonly Target[] {
  const index = indexManifests(manifests)
  return index.workloads
    .filter((one) => hasRollouts(one) && one.spec.containers)
    .map((workload) => ({ workload, index, settings }))
}

const allRemediesFor = (target: Target): readonly Remedy[] =>
  whyLeftAlone(target) ? [] : CATALOGUE.flatMap((propose) => withSlots(target, propose(target)))

const isSkipped = ({ settings }: Target, { remedy }: Remedy): boolean =>
  settings.skipped?.some((name) => name === remedy) === true

export const remediesFor = (target: Target): readonly Remedy[] =>
  allRemediesFor(target).filter((one) => !isSkipped(target, one))

export const skippedRemediesFor = (target: Target): readonly Remedy[] =>
  allRemediesFor(target).filter((one) => isSkipped(target, one))
