/** The loss of a node, of a zone and of spot nodes. */

import { matchesSelector } from '../../../api/selector.ts'
import type { Node } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { clusterNodes, eligibleNodes, zoneOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { SPOT_LABELS } from '../../../search/faults/targets.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { shellWord } from '../../../std/shell-word.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { OPERATIONS } from '../../model/risks/risk-operations.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { claimTemplateNamesOf, hasLostSpreading } from '../experiment/lost-safeguards.ts'
import { availabilityWatch } from '../experiment/suspects/general-watches.ts'
import { faultTargetOf, kubectlTarget } from '../experiment/targets.ts'
import { groupedByNode, movableWorkloadsOf, nodesOf, replacesPodsOnUpdate, restartCommand, titlesOf } from './steps.ts'

/** Kubernetes replaces the Pods of a lost node after nearly six minutes. */
const LOSS_DURATION = '7m'

/** The share of the time for which replicas without a rule are taken to run together. */
const CROWDED_SHARE = 0.1

const runsOnlyOn = (workload: RunningWorkload, nodes: readonly Node[]): boolean =>
  nodesOf(workload).every((name) => nodes.some(({ metadata }) => metadata.name === name))

export const nodeLosses: ExperimentFamily = (subject) =>
  groupedByNode(runningWorkloadsOf(subject)).map((workloads) => ({
    trigger: 'a node fails',
    category: 'the loss of any node',
    operation: 'node-loss',
    targets: titlesOf(workloads),
    steps: [{ fault: 'NodeCrash', ...faultTargetOf(workloads[0]!), duration: LOSS_DURATION }],
    watches: [],
  }))

/** The topology keys by which a workload keeps its own Pods apart. A rule whose selector misses them spreads nothing. */
export function spreadingKeysOf({ spec, labels }: Pick<Workload, 'spec' | 'labels'>): readonly string[] {
  const apart = spec.affinity?.podAntiAffinity
  const rules = [
    ...(spec.topologySpreadConstraints ?? []),
    ...(apart?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(apart?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ]
  return rules
    .filter(({ labelSelector }) => labelSelector && matchesSelector(labelSelector, labels))
    .map(({ topologyKey }) => topologyKey)
}

const ownClaimsOf = ({ object, pods }: RunningWorkload): readonly string[] =>
  claimTemplateNamesOf({ object }).flatMap((template) => pods.map(({ metadata }) => `${template}-${metadata.name}`))

/** A volume may tie its Pod to where it is, so the Pods get new claims, as in a first installation. */
function placeAgainCommand(workload: RunningWorkload): string {
  const claims = ownClaimsOf(workload)
  if (claims.length === 0) return restartCommand(workload)
  const names = [...claims, '-n', workload.namespace].map(shellWord).join(' ')
  return `{ kubectl delete pvc ${names} --wait=false; ${restartCommand(workload)}; }`
}

/** Those whose replicas a rollout could bring together. A PersistentVolume of the manifests would not bind to a new claim. */
const crowdableWorkloadsOf = (subject: Subject): readonly RunningWorkload[] =>
  movableWorkloadsOf(subject)
    .filter((workload) => nodesOf(workload).length > 1 && replacesPodsOnUpdate(workload))
    .filter((workload) => ownClaimsOf(workload).length === 0 || subject.index.all('PersistentVolume').length === 0)

/**
 * A workload with a rule is not crowded, even if the rule is a preference. The command checks for one too, so that a trial and a saved
 * Check treat a fix like a rule that was there from the start. A constraint that the workload has already is known to miss its Pods.
 */
function crowdingCommand(subject: Subject, workload: RunningWorkload, label: string): string {
  const restart = placeAgainCommand(workload)
  if (hasLostSpreading(subject, workload, label === ZONE_LABEL ? 'zone' : 'node')) return restart
  if (workload.spec.topologySpreadConstraints?.some(({ topologyKey }) => topologyKey === label)) return restart
  const keys = shellWord('jsonpath={.spec.template.spec.topologySpreadConstraints[*].topologyKey}')
  return `kubectl get ${kubectlTarget(workload)} -o ${keys} | grep -q ${label} || ${restart}`
}

/**
 * By default, the scheduler only prefers to spread replicas, and other preferences can outweigh that. A PreferNoSchedule taint on the
 * other nodes stands for them.
 */
function crowdedLosses(
  subject: Subject,
  domain: 'node' | 'zone',
  unspread: readonly RunningWorkload[],
): readonly Experiment[] {
  const label = domain === 'node' ? HOSTNAME_LABEL : ZONE_LABEL
  const byDomain = groupBy(unspread, (one) => eligibleNodes(subject.world, one)[0]?.metadata.labels?.[label] ?? '')
  const operation = `${domain}-loss` as const
  return [...byDomain]
    .filter(([name]) => name !== '')
    .map(([name, workloads]) => ({
      trigger: `the scheduler has put all replicas ${domain === 'node' ? 'on' : 'in'} one ${domain}, and it fails`,
      category: `the loss of any ${domain}`,
      operation,
      timesPerYear: OPERATIONS[operation].timesPerYear * CROWDED_SHARE,
      targets: titlesOf(workloads),
      steps: [
        {
          run: `kubectl taint nodes --all busy=true:PreferNoSchedule\nkubectl taint nodes -l ${shellWord(`${label}=${name}`)} busy-`,
        },
        { run: workloads.map((workload) => crowdingCommand(subject, workload, label)).join('\n') },
        { after: '3m', fault: 'NodeCrash', target: `${label}=${name}`, all: true, duration: LOSS_DURATION },
      ],
      watches: [],
    }))
}

export const crowdedNodeLosses: ExperimentFamily = (subject) =>
  crowdedLosses(
    subject,
    'node',
    crowdableWorkloadsOf(subject).filter(
      (one) => spreadingKeysOf(one).length === 0 || hasLostSpreading(subject, one, 'node'),
    ),
  )

const hasStatedZones = ({ config }: Subject): boolean =>
  unique((config.nodes ?? []).flatMap(({ zones }) => zones)).length > 1

/**
 * Only described nodes say that a zone has room for all replicas. The loss of a node covers replicas without a rule,
 * unless the change loosened their rule for zones. A mere preference such as `ScheduleAnyway` usually gives inferred
 * nodes no zones, so it is tested only on described nodes.
 */
export const crowdedZoneLosses: ExperimentFamily = (subject) => {
  const unspread = crowdableWorkloadsOf(subject).filter((workload) => {
    const keys = spreadingKeysOf(workload)
    const hasOnlyNodeRules = keys.length > 0 && keys.every((key) => key === HOSTNAME_LABEL)
    return hasOnlyNodeRules || hasLostSpreading(subject, workload, 'zone')
  })
  const nodes = clusterNodes(subject.world)
  const hasSharedZone = unique(nodes.map(zoneOf)).length < nodes.length
  return hasStatedZones(subject) && hasSharedZone ? crowdedLosses(subject, 'zone', unspread) : []
}

export function whyNoZoneLoss(subject: Subject): string | undefined {
  if (hasStatedZones(subject)) return undefined
  if (subject.config.nodes) return 'the nodes in kubefold.yaml are not in several zones'
  const mentionsZones = subject.index.workloads.some(({ spec }) =>
    JSON.stringify([spec.nodeSelector, spec.affinity, spec.topologySpreadConstraints]).includes(ZONE_LABEL),
  )
  return mentionsZones ? undefined : 'neither the manifests nor kubefold.yaml mention zones'
}

export const zoneLosses: ExperimentFamily = (subject) => {
  if (whyNoZoneLoss(subject)) return []
  const zones = [...groupBy(clusterNodes(subject.world), (node) => zoneOf(node) ?? '')].filter(([zone]) => zone !== '')
  return zones.map(([zone, nodes]) => ({
    trigger: 'a zone fails',
    category: 'the loss of any zone',
    operation: 'zone-loss',
    targets: titlesOf(
      runningWorkloadsOf(subject).filter((workload) =>
        nodes.some(({ metadata }) => nodesOf(workload).includes(metadata.name)),
      ),
    ),
    steps: [{ fault: 'NodeCrash', target: `${ZONE_LABEL}=${zone}`, all: true, duration: LOSS_DURATION }],
    watches: [],
  }))
}

const spotSuspect = ({ manifest, specPath, spec, model }: RunningWorkload): Suspect => ({
  type: 'only-on-spot-nodes',
  manifest,
  field: [...specPath, spec.nodeSelector ? 'nodeSelector' : 'affinity'],
  cause: 'it may run only on spot nodes',
  fixes: [],
  suggestion: `Keep some replicas of ${model.name} on nodes that are not reclaimed.`,
})

/** A provider reclaims the nodes of one type together. */
export const spotReclaims: ExperimentFamily = (subject) =>
  SPOT_LABELS.flatMap(([key, value]): readonly Experiment[] => {
    const nodes = clusterNodes(subject.world).filter(({ metadata }) => metadata.labels?.[key] === value)
    const hit = movableWorkloadsOf(subject).filter((workload) => runsOnlyOn(workload, nodes))
    const isConfined = ({ spec }: RunningWorkload): boolean =>
      JSON.stringify([
        spec.nodeSelector,
        spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
      ]).includes(key)
    return [
      {
        trigger: 'the spot nodes are reclaimed',
        category: 'the reclaim of spot nodes',
        operation: 'node-loss',
        timesPerYear: 12,
        targets: titlesOf(hit),
        steps: [{ fault: 'SpotReclaim', target: `${key}=${value}`, all: true, duration: '2m' }],
        watches: hit
          .filter(isConfined)
          .map((workload) => ({ ...availabilityWatch(subject, workload), suspects: () => [spotSuspect(workload)] })),
      },
    ]
  })
