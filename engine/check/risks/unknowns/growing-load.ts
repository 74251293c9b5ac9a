/**
 * Lets the traffic of a workload grow. Unless the user has given the cost of a request, it is chosen to put today's
 * load at the target of the autoscaler, or at the CPU request. The result then depends on the manifests alone, and not
 * on the rate.
 *
 * Load tests memory only if an image rule gives the memory that a request holds (`request.memory`).
 */
import { milliOf } from '../../../api/quantity-units.ts'
import { type JsonObject, jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { sum } from '../../../std/lists.ts'
import { unmodelledAutoscalers } from '../../checks/traffic/autoscalers.ts'
import { adjustedRemedies } from '../../fixes/remedies/adjustments.ts'
import { autoscalerOf } from '../../fixes/remedies/related-objects.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { Experiment, ExperimentFamily, Observation, Subject, Suspect, Watch } from '../experiment/experiment.ts'
import { podSelectorOf } from '../experiment/targets.ts'
import { canScaleUp, cpuRequestOf, cpuTargetOf, isScaledUp } from './autoscaling.ts'
import { assumedUsageOf, type Capacity, hasRoomToDouble, SOME_CPU, shortageEvidenceOf } from './capacity.ts'
import { imageStep, mainContainersOf, type SubjectContainer } from './containers.ts'

/** Requests a second today. At this rate, the default cost overloads none of the workload's dependencies. */
const RATE = 40

const costText = (milliseconds: number): string => `${Number(milliseconds.toFixed(3))}ms`

/** Its own entry point, or else the call of another workload. Users give up after 2 seconds, so a growing queue fails requests. */
function sourceOf(subject: Subject, { workload: { model, name } }: SubjectContainer): JsonObject | undefined {
  const { entryPoints, calls, setup } = subject.model
  const load = { rate: `${RATE}/s`, timeout: '2s' }
  const entry = entryPoints.find(({ workload, source }) => workload === model.workload && source)
  const source = setup.traffic.find((one) => one.name === entry?.source)
  if (source) return { ...source, ...load }
  const call = calls.find(({ from, to }) => to === model.workload && from !== to)
  const caller = mainContainersOf(subject).find(({ workload }) => workload.model.workload === call?.from)
  return call && caller && { name, url: call.url, from: podSelectorOf(caller.workload), ...load }
}

/** @param usage The millicores that each Pod uses today. */
function growthOf(container: SubjectContainer, source: JsonObject, usage: number) {
  const { workload, name, rule, isModelled } = container
  const rateStep = (after: string, rate: number, over: string) => ({
    after,
    traffic: source.name!,
    rate: `${rate}/s`,
    over,
  })
  const cpu = costText((usage * workload.replicas) / RATE)
  return {
    trigger: `the traffic of ${name} doubles within a minute`,
    category: 'twice the traffic',
    operation: 'load' as const,
    targets: [workload.model.workload],
    // The requests to a modelled program, such as nginx, have no cost, so a stand-in takes its place.
    setup: { traffic: [source], ...(isModelled && { images: [{ ...rule, request: { cpu } }] }) },
    steps: [imageStep(container, { request: { cpu } }), rateStep('10s', 2 * RATE, '1m'), rateStep('2m', RATE, '0s')],
  }
}

/** The utilization of a Pod is its usage divided by the requests of all its containers, so one missing request stops the autoscaler. */
function blindAutoscaler(container: SubjectContainer, source: JsonObject, cpuTarget: number): Experiment {
  const { workload, name } = container
  const { manifest, specPath, spec } = workload
  const lacking = [...spec.containers.entries()].filter(([, one]) => cpuRequestOf(one) === 0)
  const fields = lacking.map(([position]) => [...specPath, 'containers', position, 'resources', 'requests', 'cpu'])
  const fix = {
    summary: `request CPU in every container of ${name}, such as ${SOME_CPU}m`,
    needsDecision: true as const,
    changes: fields.map((field) => setField(manifest, field, `${SOME_CPU}m`)),
  }
  const cause = `container "${lacking[0]![1].name}" requests no CPU, so the autoscaler cannot compute a utilization`
  const requested = sum(spec.containers.map((one) => cpuRequestOf(one) || SOME_CPU))
  return {
    ...growthOf(container, source, (requested * cpuTarget) / 100),
    watches: [
      {
        type: 'stuck',
        expect: { eventually: isScaledUp(container), after: 'deployed', within: '3m' },
        effect: `${name} is never scaled up`,
        suspects: () => [{ type: 'autoscaler-without-request', manifest, field: fields[0]!, cause, fixes: [fix] }],
      },
    ],
  }
}

function quotaWatches({ index }: Subject, { workload, name }: SubjectContainer): readonly Watch[] {
  const { kind, namespace } = workload
  const [quota] = index.allInNamespace('ResourceQuota', namespace)
  if (!quota || kind !== 'Deployment') return []
  const { manifest } = quota
  const limits = Object.entries(jsonMapAt(manifest.object, 'spec', 'hard')).filter(([key]) =>
    /pods|cpu|memory/.test(key),
  )
  const doubled = (quantity: string): string => quantity.replace(/^[\d.]+/, (digits) => String(2 * Number(digits)))
  const fix = {
    summary: `double the limits for Pods, CPU and memory in ResourceQuota ${quota.name}`,
    needsDecision: true as const,
    changes: limits.map(([key, value]) => setField(manifest, ['spec', 'hard', key], doubled(String(value)))),
  }
  const cause = `ResourceQuota ${quota.name} has no room for them`
  const status = { conditions: [{ type: 'ReplicaFailure', status: 'True' }] }
  return [
    {
      type: 'stuck',
      expect: { never: { kind, metadata: { name: workload.name, namespace }, status } },
      effect: `the autoscaler of ${name} cannot add Pods`,
      suspects: () => [{ type: 'quota-blocks-autoscaler', manifest, field: ['spec', 'hard'], cause, fixes: [fix] }],
    },
  ]
}

/** Why more Pods do not come in time, and the field that says so. */
function shortageOf(container: SubjectContainer): Pick<Suspect, 'manifest' | 'field' | 'cause'> {
  const { workload, spec, path, target } = container
  const autoscaler = autoscalerOf(target)
  const limited = `each Pod is limited to ${milliOf(spec.resources?.limits?.cpu)}m of CPU`
  const atLimit = { manifest: workload.manifest, field: [...path, 'resources', 'limits', 'cpu'] }
  if (!autoscaler) return { ...atLimit, cause: `${limited}, and nothing adds Pods` }
  const { manifest } = autoscaler
  if (cpuTargetOf(container) === undefined)
    return {
      manifest,
      field: ['spec', 'metrics'],
      cause: `${limited}, and its autoscaler does not watch the CPU utilization`,
    }
  if (workload.maxReplicas < 2 * workload.replicas)
    return {
      manifest,
      field: ['spec', 'maxReplicas'],
      cause: `${limited}, and its autoscaler stops at ${workload.maxReplicas} Pods`,
    }
  return { ...atLimit, cause: `${limited}, and its autoscaler adds Pods too late` }
}

function capacitySuspects(container: SubjectContainer, { spread }: Observation): readonly Suspect[] {
  const { target, workload, name } = container
  const isOverloaded = spread()?.stages.some(
    (stage) => stage.type === 'requests' && stage.load && stage.cause.subject === workload.model.workload,
  )
  if (!isOverloaded) return []
  const pods = Math.ceil(2.5 * workload.replicas)
  const edits = [
    ...(pods > workload.maxReplicas ? adjustedRemedies(target, { type: 'max-replicas', pods }).slice(0, 1) : []),
    ...adjustedRemedies(target, { type: 'cpu-limit' }),
  ]
  const fixes = edits.map(({ summary, changes }) => ({
    summary: `in ${name}, ${summary}`,
    changes,
    needsDecision: true as const,
  }))
  return [{ type: 'capacity', ...shortageOf(container), fixes }]
}

const capacityOf = (container: SubjectContainer): Capacity => ({
  request: cpuRequestOf(container.spec),
  podRequest: sum(container.workload.spec.containers.map(cpuRequestOf)),
  limit: milliOf(container.spec.resources?.limits?.cpu) || Infinity,
  replicas: container.workload.replicas,
  ...(autoscalerOf(container.target) && {
    autoscaler: { cpuTarget: cpuTargetOf(container), maxReplicas: container.workload.maxReplicas },
  }),
})

/** The user has given both the cost of its requests and their rate. */
const hasStatedLoad = ({ config }: Subject, { rule }: SubjectContainer): boolean =>
  config.traffic !== undefined &&
  [rule.request, ...Object.values(jsonMapAt(rule, 'paths'))].some((one) => jsonAtPath(one, 'cpu') !== undefined)

export function whyNoLoad(subject: Subject, { workload, isModelled, target }: SubjectContainer): string | undefined {
  const title = workload.model.workload
  if (!subject.requestRates.has(title)) return 'no simulated request reaches it'
  if (unmodelledAutoscalers(subject.index.manifests, []).some((one) => one.workload === title))
    return 'its autoscaler follows a metric that is not simulated'
  const isEntry = subject.model.entryPoints.some((entry) => entry.workload === title)
  return isModelled && !isEntry && !autoscalerOf(target)
    ? 'requests cost nothing in the model of its program'
    : undefined
}

function ownGrowth(subject: Subject, container: SubjectContainer, source: JsonObject): Experiment {
  const capacity = capacityOf(container)
  const cpuTarget = cpuTargetOf(container)
  const isAutoscaled = cpuTarget !== undefined && canScaleUp(container)
  if (isAutoscaled && container.workload.spec.containers.map(cpuRequestOf).includes(0))
    return blindAutoscaler(container, source, cpuTarget)
  const ofQuota = isAutoscaled ? quotaWatches(subject, container) : []
  const { millicores, level } = assumedUsageOf(capacity)
  const evidence = ofQuota.length > 0 ? 'a ResourceQuota limits its autoscaler' : shortageEvidenceOf(capacity)
  return {
    ...growthOf(container, source, millicores),
    condition: {
      clause: `${container.name} usually uses ${level}`,
      ...(evidence && { evidence }),
    },
    watches: [...ofQuota, { type: 'requests', suspects: (seen) => capacitySuspects(container, seen) }],
  }
}

/** Doubles every source of the model, from `factor` times its rate. */
function commonGrowth({ model }: Subject, containers: readonly SubjectContainer[], factor: number): Experiment {
  const rateSteps = (after: string, times: number, over: string): readonly JsonObject[] =>
    model.setup.traffic.map(({ name, rate }, index) => ({
      after: index === 0 ? after : '0s',
      traffic: name!,
      rate: String(rate).replace(/^[\d.]+/, (digits) => String(times * factor * Number(digits))),
      over,
    }))
  return {
    trigger: 'the traffic doubles within a minute',
    category: 'twice the traffic',
    operation: 'load',
    targets: containers.map(({ workload }) => workload.model.workload),
    steps: [...(factor > 1 ? rateSteps('0s', 1, '0s') : []), ...rateSteps('10s', 2, '1m'), ...rateSteps('2m', 1, '0s')],
    watches: [],
  }
}

/** In milliseconds of CPU. A more expensive request would make probes time out without any overload. */
const MAX_COST = 50

/** The milliseconds of CPU for a request with which the workload has its assumed usage at the model's rate. */
const costOf = ({ requestRates }: Subject, container: SubjectContainer): number =>
  (assumedUsageOf(capacityOf(container)).millicores * container.workload.replicas) /
  requestRates.get(container.workload.model.workload)!

function assumedGrowth(subject: Subject, containers: readonly SubjectContainer[]): Experiment {
  const factor = Math.ceil(Math.max(MAX_COST, ...containers.map((one) => costOf(subject, one))) / MAX_COST)
  const growth = commonGrowth(subject, containers, factor)
  const costs = containers.map((one) => imageStep(one, { request: { cpu: costText(costOf(subject, one) / factor) } }))
  const clause = `each Pod usually uses the CPU that it requests, or ${SOME_CPU}m without a request`
  return { ...growth, condition: { clause }, steps: [...costs, ...growth.steps] }
}

/** An overloaded server passes fewer requests on, and one cost applies to all containers of an image. */
function needsOwnRun(container: SubjectContainer, all: readonly SubjectContainer[]): boolean {
  const capacity = capacityOf(container)
  const sharesCost = all.some((other) => other !== container && other.rule.match === container.rule.match)
  return !hasRoomToDouble(capacity) || capacity.autoscaler !== undefined || container.isModelled === true || sharesCost
}

export const growingLoad: ExperimentFamily = (subject) => {
  const loaded = mainContainersOf(subject).filter((container) => !whyNoLoad(subject, container))
  const stated = loaded.filter((container) => hasStatedLoad(subject, container))
  const assumed = loaded.filter((container) => !stated.includes(container))
  const apart = assumed.filter((container) => needsOwnRun(container, loaded) && sourceOf(subject, container))
  return [
    { ...commonGrowth(subject, stated, 1), hasStatedLoad: true },
    ...apart.map((container) => ownGrowth(subject, container, sourceOf(subject, container)!)),
    assumedGrowth(
      subject,
      assumed.filter((container) => !apart.includes(container) && !container.isModelled),
    ),
  ]
}
