/** Rollouts: of a good version, without a spare node, and with a volume that has to move. */

import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import { clusterNodes, isExclusive, mountedClaimsOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { explainOutage } from '../../../diagnosis/outages/explain.ts'
import { productOf } from '../../../images/products/recognize.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { counted } from '../../../std/plural.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Observation, Subject, Suspect } from '../experiment/experiment.ts'
import { recoveryWatch, requestWatches } from '../experiment/suspects/general-watches.ts'
import { blameOf, suspectOf } from '../experiment/suspects/of-cause.ts'
import { outageOf } from '../experiment/suspects/of-workloads.ts'
import { provesSpareNode } from './spare-nodes.ts'
import { nodeOfPodWord, nodesOf, replacesPodsOnUpdate, restartCommand, restartStep } from './steps.ts'

const rolloutOf = (
  workload: RunningWorkload,
): Pick<Experiment, 'trigger' | 'category' | 'operation' | 'timesPerYear' | 'targets'> => ({
  trigger: `${workload.model.name} is rolled out`,
  category: 'a rollout',
  operation: 'rollout',
  // A database or a broker is upgraded far less often than the team's own program.
  ...(productOf(workload.spec.containers[0]!)?.profile.state && { timesPerYear: 12 }),
  targets: [workload.model.workload],
})

export const rollouts: ExperimentFamily = (subject) =>
  runningWorkloadsOf(subject)
    .filter(replacesPodsOnUpdate)
    .map((workload) => ({
      ...rolloutOf(workload),
      steps: [restartStep([workload])],
      watches: [...requestWatches(subject), recoveryWatch(subject, workload, true)],
    }))

const surgingDeploymentsOf = (subject: Subject): readonly RunningWorkload[] =>
  runningWorkloadsOf(subject)
    .filter((workload) => workload.kind === 'Deployment' && replacesPodsOnUpdate(workload))
    .filter(({ object }) => jsonTextAt(object, 'spec', 'strategy', 'type') !== 'Recreate')

/** Why two of its Pods cannot share a node, as a clause. */
function whyOnePodForEachNode({ pods: [pod] }: RunningWorkload): string | undefined {
  const { affinity, containers } = pod!.spec
  const terms = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  if (terms.some(({ topologyKey }) => topologyKey === HOSTNAME_LABEL))
    return 'its podAntiAffinity allows one Pod on each node'
  const hasHostPort = containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort))
  return hasHostPort ? 'its hostPort allows one Pod on each node' : undefined
}

function noSpareNodeCondition({ model: { name }, pods }: RunningWorkload, evidence: string): RiskCondition {
  const nodes = counted(pods.length, 'node')
  const answer = (count: number): string => `cluster:\n  nodes: [{count: ${count}}]`
  return {
    clause: `${name} has only ${nodes} to run on`,
    question: {
      text: `Does ${name} have only ${nodes} to run on?`,
      yes: answer(pods.length),
      no: answer(pods.length + 1),
    },
    evidence,
  }
}

function pendingSurgeSuspects(
  subject: Subject,
  workload: RunningWorkload,
  observation: Observation,
): readonly Suspect[] {
  const { cause, field } = explainOutage(outageOf(workload, observation), { type: 'not-replaced', isRollout: true })
  if (cause.type !== 'unschedulable-pod') return []
  // The condition of the experiment states which nodes there are.
  const { guess: _guess, ...suspect } = suspectOf(blameOf(subject, workload, field), cause)
  return [suspect]
}

/** If the user has described the nodes, the plain rollout already decides this. */
export const rolloutsWithoutSpareNode: ExperimentFamily = (subject) =>
  surgingDeploymentsOf(subject).flatMap((workload) => {
    const evidence = whyOnePodForEachNode(workload)
    if (!evidence || subject.config.nodes) return []
    const others = runningWorkloadsOf(subject).filter(({ model }) => model.workload !== workload.model.workload)
    if (provesSpareNode(others, workload)) return []
    const used = nodesOf(workload)
    const spare = clusterNodes(subject.world).flatMap(({ metadata: { name } }) => (used.includes(name) ? [] : name))
    const cordon = spare.length > 0 ? [{ run: `kubectl cordon ${spare.join(' ')}` }] : []
    const suspects = (observation: Observation) => pendingSurgeSuspects(subject, workload, observation)
    return {
      ...rolloutOf(workload),
      condition: noSpareNodeCondition(workload, evidence),
      steps: [...cordon, restartStep([workload])],
      watches: [{ ...recoveryWatch(subject, workload, true), suspects }],
    }
  })

/** The default cluster keeps volumes on its nodes. One with node pools has disks that move, as in a cloud. */
const NODES_WITH_DISKS = [{ count: 3, cpu: 64, memory: '256Gi' }]

/** The scheduler is free to put the new Pod on another node. */
export const rolloutsWithMovingVolume: ExperimentFamily = (subject) =>
  surgingDeploymentsOf(subject).flatMap((workload) => {
    const mounts = mountedClaimsOf(subject.world, workload.pods[0]!).filter(isExclusive)
    if (mounts.length === 0 || workload.spec.affinity?.podAffinity || workload.spec.nodeName) return []
    const isOnDisk = mounts.some(({ volume }) => volume?.spec?.csi)
    if (!isOnDisk && subject.config.nodes) return []
    return {
      ...rolloutOf(workload),
      trigger: `a rollout moves ${workload.model.name} to another node`,
      ...(!isOnDisk && { setup: { nodes: NODES_WITH_DISKS } }),
      steps: [{ run: `kubectl cordon ${nodeOfPodWord(workload)}\n${restartCommand(workload)}` }],
      watches: [recoveryWatch(subject, workload, true)],
    }
  })
