/** Experiments on full nodes, where the priority of a Pod decides whether it keeps or gets its place. */
import type { Pod, PriorityClass } from '../../../api/types.generated.ts'
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { shellWord } from '../../../std/shell-word.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { isNeeded, type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { ExpectationWatch, Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { delayMinutesOf } from '../experiment/recovery-deadline.ts'
import { faultTargetOf } from '../experiment/targets.ts'
import { rolledOutCondition } from '../experiment/watches.ts'
import { amountText, creationOf, fillerOf, podsIn, type Resource, requestOf, roomOn } from './full-nodes.ts'
import { type RankedClass, type Rivalry, rivalriesOf } from './rivals.ts'
import { podsWhere } from './words.ts'

const requestedResourceOf = ({ pods }: RunningWorkload): Resource | undefined =>
  (['memory', 'cpu'] as const).find((resource) => requestOf(pods[0]!, resource) > 0)

const priorityOf = ({ spec }: Pod): number => spec.priority ?? 0

const classesOf = ({ index }: Subject): readonly RankedClass[] =>
  index.all<PriorityClass>('PriorityClass').map(({ name, object }) => ({
    name,
    value: object.value ?? 0,
    isDefault: object.globalDefault === true,
    canPreempt: object.preemptionPolicy !== 'Never',
    users: index.workloads.filter(({ spec }) => spec.priorityClassName === name).map(({ kind }) => kind),
  }))

function conditionOf({ type, rival }: Rivalry): RiskCondition | undefined {
  if (type === 'oversight') return undefined
  if (type === 'chosen') return { clause: 'the cluster runs out of room' }
  return {
    clause: `running Pods are older than the default PriorityClass ${rival.name}`,
    evidence: 'globalDefault applies only to new Pods, and leaves the others at priority 0',
  }
}

/** Replaces the Pods while the class is not the default. */
function olderPodSteps({ name }: RankedClass, workloads: readonly RunningWorkload[]): readonly JsonObject[] {
  const setDefault = (value: boolean): JsonObject => ({
    run: `kubectl patch priorityclass ${shellWord(name)} -p '{"globalDefault": ${value}}'`,
  })
  return [
    setDefault(false),
    ...workloads.map((one) => ({ fault: 'PodDeletion', ...faultTargetOf(one), all: true, after: '0s' })),
    ...workloads.map((one) => ({ wait: `${podsWhere(one)}.size() >= ${one.replicas}`, after: '1s', within: '15m' })),
    setDefault(true),
  ]
}

const FILL_STEP = 'fill-nodes'

function preemptionWatch(workload: RunningWorkload, rival: string): ExpectationWatch {
  const { manifest, model, specPath, spec } = workload
  const field = [...specPath, 'priorityClassName']
  const standing = spec.priorityClassName
    ? `its PriorityClass ${spec.priorityClassName} is lower`
    : 'it has no priorityClassName'
  return {
    type: 'stuck',
    workload: model.workload,
    expect: { always: `${podsWhere(workload)}.size() > 0`, after: FILL_STEP },
    effect: `${model.name} loses all its Pods`,
    suspects: () => [
      {
        type: 'no-priority',
        manifest,
        field,
        cause: `${standing}, so the scheduler preempts it`,
        fixes: [
          {
            summary: `give ${model.name} the PriorityClass ${rival}, or a higher one`,
            changes: [setField(manifest, field, rival)],
            caveat: 'Its Pods can then preempt those of a lower priority.',
            needsDecision: true,
          },
        ],
      },
    ],
  }
}

function preemptionBy(subject: Subject, rivalry: Rivalry, victims: readonly RunningWorkload[]): Experiment {
  const { rival, type } = rivalry
  const condition = conditionOf(rivalry)
  const leaving = new Set(victims.flatMap(({ pods }) => pods))
  const staying = podsIn(subject).filter((pod) => priorityOf(pod) >= rival.value && !leaving.has(pod))
  const fillers = clusterNodes(subject.world).map((node) => {
    const amounts = (['cpu', 'memory'] as const).map((one) => [one, amountText(one, roomOn(node, staying, one))])
    return fillerOf(node, Object.fromEntries(amounts), rival.name)
  })
  return {
    trigger: `Pods of the PriorityClass ${rival.name} need the room`,
    category: 'preemption',
    operation: 'load',
    timesPerYear: 1,
    targets: victims.map(({ model }) => model.workload),
    ...(condition && { condition }),
    ...(type === 'older-pods' && { interrupts: true }),
    steps: [
      ...(type === 'older-pods' ? olderPodSteps(rival, victims) : []),
      { ...creationOf(fillers), name: FILL_STEP },
    ],
    watches: victims.map((workload) => preemptionWatch(workload, rival.name)),
  }
}

/** Without requests, a Pod frees nothing and is not preempted. */
export const preemptions: ExperimentFamily = (subject) => {
  const classes = classesOf(subject)
  if (classes.length === 0) return []
  const candidates = runningWorkloadsOf(subject)
    .filter((one) => one.kind !== 'DaemonSet' && requestedResourceOf(one))
    .filter((one) => isNeeded(subject, one) || (one.replicas > 1 && !one.spec.priorityClassName))
    .flatMap((workload) =>
      rivalriesOf(classes, priorityOf(workload.pods[0]!), Boolean(workload.spec.priorityClassName)).map((one) => ({
        ...one,
        workload,
      })),
    )
  return [...groupBy(candidates, ({ type, rival }) => `${type} ${rival.name}`).values()].map((group) =>
    preemptionBy(
      subject,
      group[0]!,
      group.map(({ workload }) => workload),
    ),
  )
}

function daemonOnFullNode(subject: Subject, workload: RunningWorkload, resource: Resource): Experiment {
  const { manifest, model, specPath } = workload
  const field = [...specPath, 'priorityClassName']
  const pods = podsIn(subject)
  // Each of these Pods fits only once the Pod of the DaemonSet is gone.
  const fillers = clusterNodes(subject.world)
    .filter(({ metadata }) => workload.pods.some(({ spec }) => spec.nodeName === metadata.name))
    .map((node) => fillerOf(node, { [resource]: amountText(resource, roomOn(node, pods, resource) + 1) }))
  const fix = {
    summary: `give ${model.name} the PriorityClass system-node-critical`,
    changes: [setField(manifest, field, 'system-node-critical')],
    caveat: 'Its Pods can then preempt all others. A high PriorityClass of your own works too.',
    needsDecision: true as const,
  }
  const cause = 'it has no priorityClassName, so a Pod that was waiting takes its place'
  return {
    trigger: 'its Pod is replaced on a full node',
    category: 'a full node',
    operation: 'restart',
    timesPerYear: 1,
    targets: [model.workload],
    steps: [creationOf(fillers), { fault: 'PodDeletion', ...faultTargetOf(workload) }],
    watches: [
      {
        type: isNeeded(subject, workload) ? 'stuck' : 'minor',
        expect: { eventually: rolledOutCondition(workload), within: `${3 + delayMinutesOf(workload)}m` },
        effect: `${model.name} stays Pending`,
        suspects: () => [{ type: 'daemon-without-priority', manifest, field, cause, fixes: [fix] }],
      },
    ],
  }
}

export const daemonsOnFullNodes: ExperimentFamily = (subject) =>
  runningWorkloadsOf(subject).flatMap((workload) => {
    const resource = workload.kind === 'DaemonSet' && !workload.spec.priorityClassName && requestedResourceOf(workload)
    return resource ? [daemonOnFullNode(subject, workload, resource)] : []
  })
