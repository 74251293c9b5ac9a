/** Lists what the results of the scenarios rest on, and what they did not measure. `ScenarioBaseline` is the healthy cluster before them. */

import { keyOf } from '../../../api/object.ts'
import { autoscalerOf } from '../../../diagnosis/lookup/stored-workload.ts'
import { isFaultKind } from '../../../search/faults/kinds.ts'
import { unique } from '../../../std/lists.ts'
import { unmeasuredServicesOf } from '../../deploy/monitor/routes.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import { extensionServerAssumptions } from '../../deploy/setup/extension-servers.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { faultAssumptions } from '../../model/runs/fault-assumptions.ts'
import type { ScenarioName } from '../../model/runs/scenario-result.ts'
import type { ScenarioBaseline } from './experiment.ts'
import { nodeUpgradeAssumption } from './node-upgrade.ts'

function autoscalerAssumptions({ world, subjects }: ScenarioBaseline): readonly Assumption[] {
  return subjects
    .filter(({ workload }) => autoscalerOf(world, workload))
    .map(({ workload }) => ({
      topic: 'behavior',
      subject: workload.title,
      message: 'the re-apply scenario assumes that load has made its HorizontalPodAutoscaler change the scale',
      place: workload.manifest.place,
    }))
}

function brokenPathAssumptions({ subjects }: ScenarioBaseline): readonly Assumption[] {
  return subjects.flatMap(({ workload, routes }) =>
    unique(routes.flatMap(({ brokenPaths = [] }) => brokenPaths)).map((path) => ({
      topic: 'behavior',
      subject: `path ${path} of ${workload.title}`,
      message:
        'It was not measured, because it fails before any scenario begins. Check its calls and status in images[].paths.',
      place: workload.manifest.place,
    })),
  )
}

function unmeasuredServiceAssumptions({ world, subjects }: ScenarioBaseline): readonly Assumption[] {
  return subjects.flatMap(({ workload }) =>
    unmeasuredServicesOf(world, workload).map((service) => ({
      topic: 'behavior',
      subject: `Service ${keyOf(service)}`,
      message:
        'Its requests were not measured. With publishNotReadyAddresses, they also go to Pods that are starting or stopping, and may fail.',
      place: workload.manifest.place,
    })),
  )
}

function faultScenarioAssumptions(
  names: readonly ScenarioName[],
  { subjects }: ScenarioBaseline,
): readonly Assumption[] {
  const place = subjects[0]?.workload.manifest.place
  return place ? names.filter(isFaultKind).flatMap((fault) => faultAssumptions({ fault }, place)) : []
}

/** @param workloads All of the manifests, including those that are not ready. */
export function scenarioAssumptions(
  names: readonly ScenarioName[],
  baseline: ScenarioBaseline,
  workloads: readonly DeployedWorkload[],
): readonly Assumption[] {
  const upgradesNodes = names.includes('node-upgrade') || names.includes('NodeUpgrade')
  return [
    ...(names.includes('re-apply') ? autoscalerAssumptions(baseline) : []),
    ...(upgradesNodes && workloads[0] ? [nodeUpgradeAssumption(workloads[0].manifest.place)] : []),
    ...unmeasuredServiceAssumptions(baseline),
    ...brokenPathAssumptions(baseline),
    ...extensionServerAssumptions(baseline.deployed.setup),
    ...faultScenarioAssumptions(names, baseline),
  ]
}
