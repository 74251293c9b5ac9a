/** An autoscaler ignores the CPU of a new Pod only until it is ready. Without a probe, it takes the cost of a start for load. */
import { cpuQuantity, milliOf } from '../../../api/quantity-units.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import type { CheckSetup } from '../../model/risks/application-model.ts'
import type { Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { fixesFor } from '../experiment/suspects/fixes.ts'
import { canScaleUp, cpuRequestOf, cpuTargetOf, isScaledUp } from './autoscaling.ts'
import { imageStep, isKnown, mainContainersOf, questionAbout, rolloutOf, type SubjectContainer } from './containers.ts'
import { slowStartEvidenceOf } from './evidence.ts'

const STARTUP = '2m'

/** The Pods of the first deployment start at once, and only those of the rollout are slow. */
function assumedStart(
  container: SubjectContainer,
  idleCluster: Partial<CheckSetup>,
): Pick<Experiment, 'condition' | 'setup' | 'steps'> {
  const { spec, name, rule } = container
  const request = cpuRequestOf(spec)
  const busy = Math.min(milliOf(spec.resources?.limits?.cpu) || Infinity, Math.max(1000, 2 * request))
  const idle = cpuQuantity(Math.ceil(request / 10))
  const cpu = { startup: cpuQuantity(busy), idle }
  const usage = `${busy === 1000 ? 'a whole CPU' : `${busy}m of CPU`} for ${STARTUP} to start`
  const startup = isKnown(container, 'startup') ? {} : { startup: STARTUP }
  const words = { clause: `${name} needs ${usage}`, text: `Does ${name} need ${usage}?` }
  return {
    condition: questionAbout(
      container,
      { ...words, evidence: slowStartEvidenceOf(container) },
      { yes: { ...startup, cpu }, no: { cpu: idle } },
    ),
    setup: { images: [{ ...rule, startup: '0s', cpu }], ...idleCluster },
    steps: [imageStep(container, { startup: STARTUP }), ...rolloutOf(container).steps],
  }
}

function experimentOf({ model }: Subject, container: SubjectContainer): Experiment {
  // Without traffic, the autoscaler gets metrics only on request.
  const idleCluster = { traffic: [], addOns: unique([...(model.setup.addOns ?? []), 'metrics-server']) }
  const { workload, spec, name, path, target } = container
  const suspect = {
    type: 'startup-cpu',
    manifest: workload.manifest,
    field: [...path, 'readinessProbe'],
    cause: 'without a readiness probe, the autoscaler takes the CPU of a starting Pod for load',
    fixes: fixesFor(target, { type: 'ready-too-early', container: spec.name }),
    suggestion: `Give ${name} a readinessProbe that passes only after it has started.`,
  }
  return {
    ...rolloutOf(container),
    category: 'a start that needs much CPU',
    operation: 'rollout',
    duration: '4m',
    ...(isKnown(container, 'cpu') ? { setup: idleCluster } : assumedStart(container, idleCluster)),
    watches: [
      {
        type: 'minor',
        expect: { never: isScaledUp(container) },
        effect: `${name} is scaled up without any load`,
        suspects: () => [suspect],
      },
    ],
  }
}

function mayMisleadAutoscaler(container: SubjectContainer): boolean {
  const { spec, rule } = container
  if (spec.readinessProbe || spec.startupProbe || cpuRequestOf(spec) === 0) return false
  if (!canScaleUp(container) || cpuTargetOf(container) === undefined) return false
  return !isKnown(container, 'cpu') || jsonAtPath(rule, 'cpu', 'startup') !== undefined
}

export const startupCpu: ExperimentFamily = (subject) =>
  mainContainersOf(subject)
    .filter(mayMisleadAutoscaler)
    .map((container) => experimentOf(subject, container))
