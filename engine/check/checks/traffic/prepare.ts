/** Prepares the traffic of a Check whose manifests have been applied: what is wrong with it, and what it assumes. */
import { DEFAULT_PRESET } from '../../../cluster/presets/presets.ts'
import type { World } from '../../../cluster/world.ts'
import { getOwn } from '../../../std/own.ts'
import { describesServer } from '../../../traffic/paths.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { describedPools } from '../../deploy/setup/nodes.ts'
import { invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import type { MisusedTrafficField } from '../../findings/config/invalid-traffic.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { applicationContainers } from '../../rules/images/application-containers.ts'
import { inOrderOfLines } from '../../schema/problems.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { type LoadedInputs, manifestsInSteps } from '../inputs/inputs.ts'
import { collectTrafficAssumptions, type TrafficAssumptions } from './assumptions.ts'
import { unmodelledAutoscalers } from './autoscalers.ts'
import type { CapacityGuesses } from './guessed-overload.ts'
import { trafficMistakes } from './mistakes.ts'
import { watchStepImageMistakes } from './step-image-mistakes.ts'

export interface PreparedTraffic {
  readonly errors: readonly Finding[]
  /** Undefined if the Check has no source. */
  readonly capacityGuesses: CapacityGuesses | undefined
  readonly assumptions: TrafficAssumptions
  /** Takes each world of the first run whose call graph has changed. */
  readonly observe: (world: World) => void
  /** The errors in the rules of the images that the steps of that run have brought in. */
  readonly laterErrors: () => readonly Finding[]
}

/** Undefined if the Check has no source, and neither a rule nor a step describes a server. */
export function prepareTraffic(
  check: CheckFile,
  inputs: LoadedInputs,
  deployed: DeployedCluster,
  environment: Environment,
  locate: LocateInCheck,
): PreparedTraffic | undefined {
  const { images: rules, callPlaces } = environment.config
  if (!check.traffic && ![...rules, ...check.steps.filter((step) => 'image' in step)].some(describesServer))
    return undefined
  const { world } = deployed
  const laterManifests = manifestsInSteps(check, inputs, locate().place.file)
  const manifests = [...inputs.manifests, ...laterManifests]
  const setup = { check, world, rules, laterManifests, containers: applicationContainers(world, manifests, rules) }
  // A Service that the API server has rejected has its own error.
  const mistakes = deployed.rejected.length > 0 ? [] : trafficMistakes(setup)
  const errorOf = ({ field, mistake }: MisusedTrafficField): Finding => {
    const location = locate(field)
    const place = getOwn(callPlaces, field.join(' ')) ?? location.place
    return createFinding(invalidCheckRule, { ...location, place }, { type: 'misused-traffic-field', field, mistake })
  }
  const later = deployed.rejected.length > 0 ? undefined : watchStepImageMistakes(setup)
  const capacityGuesses = check.traffic && {
    areNodesAssumed: deployed.hasInferredNodes || (!describedPools(environment) && check.preset === DEFAULT_PRESET),
    autoscalers: unmodelledAutoscalers(manifests, check.addOns),
  }
  const assumptions = collectTrafficAssumptions(
    setup,
    [...manifests, ...environment.existing],
    capacityGuesses,
    locate(['spec', 'traffic']).place,
  )
  return {
    errors: inOrderOfLines(mistakes.map(errorOf)),
    capacityGuesses,
    assumptions,
    observe(world) {
      assumptions.observe(world)
      later?.observe(world)
    },
    laterErrors: () => inOrderOfLines(later?.list().map(errorOf) ?? []),
  }
}
