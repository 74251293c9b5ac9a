/**
 * Deploys the model of an application, and lists the experiments for it.
 *
 * Of a snapshot of the user's cluster, `kubefold risks` reads only the Kubernetes version.
 */

import { interleave } from '../../std/lists.ts'
import { serverLoads } from '../../traffic/statistics.ts'
import {
  type GeneratedCheckOptions,
  type PrepareCheck,
  type PreparedCheck,
  preparerFor,
} from '../checks/generated-checks.ts'
import { runOnce } from '../checks/run/run.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import type { RemedySettings } from '../fixes/remedies/remedy.ts'
import type { Finding } from '../model/findings/finding.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'
import type { NotApplicable } from '../model/risks/risk-operations.ts'
import type { Experiment, ExperimentFamily, Subject } from './experiment/experiment.ts'
import { completeExperiment } from './experiment/general/complete.ts'
import { OPERATION_FAMILIES } from './operations/experiments.ts'
import { notApplicableIn } from './operations/not-applicable.ts'
import { type Part, partsOf } from './parts.ts'
import { specOf } from './run/check-spec.ts'
import type { PlannedExperiment } from './run/outcome.ts'
import { STATE_FAMILIES } from './state/experiments.ts'
import { UNKNOWN_FAMILIES } from './unknowns/experiments.ts'

export interface PlanOptions
  extends GeneratedCheckOptions,
    Pick<RemedySettings, 'whyNotProduction'>,
    Pick<Subject, 'oldWorkloads'> {
  /** Restricts the search to these experiments, for their tests. */
  readonly families?: readonly ExperimentFamily[] | undefined
}

export interface Plan {
  readonly experiments: readonly PlannedExperiment[]
  readonly notApplicable: readonly NotApplicable[]
  readonly findings: readonly Finding[]
  readonly assumptions: DeployedCluster['assumptions']
}

/** The families take turns, so that a short time budget tries every kind of experiment, and those with the worst harm first. */
const FAMILIES = [...STATE_FAMILIES, ...OPERATION_FAMILIES, ...UNKNOWN_FAMILIES]

const deployModel = (prepare: PrepareCheck, { setup }: ApplicationModel): PreparedCheck =>
  prepare(specOf(setup, { steps: [] }, [{ eventually: 'ready' }]))

function requestRatesOf(prepare: PrepareCheck, { setup }: ApplicationModel): Subject['requestRates'] {
  const rates = new Map<string, number>()
  const prepared = prepare(specOf(setup, { steps: [], duration: '1s' }, [{ always: 'true' }]))
  const traffic = 'errors' in prepared ? undefined : runOnce(prepared.check, prepared.initial, []).world.traffic
  for (const { workload, rate } of traffic ? serverLoads(traffic) : [])
    rates.set(workload, (rates.get(workload) ?? 0) + rate)
  return rates
}

function experimentsOf(
  { model, manifests }: Part,
  prepare: PrepareCheck,
  { environment: { config }, families = FAMILIES, whyNotProduction, oldWorkloads }: PlanOptions,
  skipped: RemedySettings['skipped'],
): { readonly experiments: readonly Experiment[]; readonly notApplicable: readonly NotApplicable[] } | undefined {
  const prepared = deployModel(prepare, model)
  if ('errors' in prepared) return undefined
  const images = [...(prepared.check.images ?? []), ...config.images]
  const subject = {
    model,
    config,
    oldWorkloads,
    index: indexManifests(manifests),
    world: prepared.deployed.world,
    requestRates: requestRatesOf(prepare, model),
    remedySettings: { skipped, hasVersion: config.version !== undefined, images, whyNotProduction },
  }
  const experiments = interleave(families.map((family) => family(subject).filter(({ targets }) => targets.length > 0)))
  return {
    experiments: experiments.map((one) => completeExperiment(subject, one)),
    notApplicable: notApplicableIn(subject, experiments),
  }
}

export function planExperiments(
  model: ApplicationModel,
  options: PlanOptions,
  skipped: RemedySettings['skipped'],
  prepareWhole: PrepareCheck,
): Plan {
  const prepared = deployModel(prepareWhole, model)
  if ('errors' in prepared) return { experiments: [], notApplicable: [], findings: prepared.errors, assumptions: [] }
  const { findings, assumptions } = prepared.deployed
  const { config } = options.environment
  const whole = { model, manifests: options.inputs.manifests }
  const plannedFor = (part: Part): Pick<Plan, 'experiments' | 'notApplicable'> | undefined => {
    const prepare = part === whole ? prepareWhole : preparerFor(options, part.manifests)
    const listed = experimentsOf(part, prepare, options, skipped)
    if (!listed) return undefined
    const experiments = listed.experiments.map((experiment) => ({
      ...part,
      experiment,
      prepare,
      wholeSetup: model.setup,
    }))
    return { ...listed, experiments }
  }
  const byPart = partsOf(whole, config).map(plannedFor)
  // The model of a part is invalid if it refers to another part in a way that `partsOf` does not know.
  const isSplit = byPart.every((planned) => planned !== undefined)
  const plans = isSplit ? byPart : [plannedFor(whole)!]
  return {
    experiments: interleave(plans.map(({ experiments }) => experiments)),
    notApplicable: plans.flatMap(({ notApplicable }) => notApplicable),
    findings: findings.filter(({ severity, isInconclusive }) => severity === 'error' || isInconclusive),
    assumptions,
  }
}
