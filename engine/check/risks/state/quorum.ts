/** Experiments that show whether most members of a cluster, such as etcd, stay up during drains, rollouts and the loss of a node or a zone. */

import type { Pod } from '../../../api/types.generated.ts'
import { ZONE_LABEL } from '../../../api/well-known-names.ts'
import { clusterNodes, zoneOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type JsonObject, jsonAtPath, jsonTextAt } from '../../../std/json-value.ts'
import type { Quorum } from '../../model/risks/application-model.ts'
import { COINCIDENCES_PER_YEAR } from '../../model/risks/risk-operations.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { recoveryWatch } from '../experiment/suspects/general-watches.ts'
import { kubectlTarget } from '../experiment/targets.ts'
import { lengthText } from '../experiment/watches.ts'
import {
  type Ensemble,
  evictionSuspects,
  rolloutSuspects,
  sharedDomainSuspect,
  tooFewMembersSuspect,
  unprobedPortOf,
  updateDuringOutageSuspect,
} from './quorum-suspects.ts'
import { podsWhere, replicaTargetOf, traitQuestion } from './words.ts'

interface Threat extends Pick<Experiment, 'trigger' | 'category' | 'operation' | 'timesPerYear' | 'steps'> {
  readonly suspects: readonly Suspect[]
}

/** The time that a member takes to start and to join the others, unless the user has said it. */
const ASSUMED_STARTUP = '30s'

/** Without a readiness probe, a member is Ready while it still starts, so only a connection tells. */
function quorumCondition(ensemble: Ensemble): string {
  const port = unprobedPortOf(ensemble)
  const test = port === undefined ? undefined : `ready(p) && answers(p.status.podIP + ':${port}')`
  return `${podsWhere(ensemble.workload, test)}.size() >= ${ensemble.quorum.needed}`
}

const faultOn = ({ workload }: Ensemble, fault: string, pod: Pod, more: JsonObject): JsonObject => ({
  fault,
  ...replicaTargetOf(workload, pod),
  ...more,
})

const rolloutOf = ({ workload }: Ensemble): string => `kubectl rollout restart ${kubectlTarget(workload)}`

const updatesItself = ({ workload }: Ensemble): boolean =>
  jsonTextAt(workload.object, 'spec', 'updateStrategy', 'type') !== 'OnDelete'

const sparesOf = ({ quorum }: Ensemble): number => quorum.members - quorum.needed

const largestGroup = (pods: readonly Pod[], keyOf: (pod: Pod) => string | undefined): readonly Pod[] =>
  [...groupBy(pods, (pod) => keyOf(pod) ?? '').values()].sort((one, other) => other.length - one.length)[0]!

function nodeLoss(ensemble: Ensemble): readonly Threat[] {
  const { workload, subject } = ensemble
  const together = largestGroup(workload.pods, ({ spec }) => spec.nodeName)
  const crash = faultOn(ensemble, 'NodeCrash', together[0]!, { duration: '3m' })
  const threat = {
    trigger: 'a node is lost',
    category: 'the loss of any node',
    operation: 'node-loss',
    steps: [crash],
  } as const
  if (sparesOf(ensemble) === 0) return [{ ...threat, suspects: [tooFewMembersSuspect(ensemble)] }]
  const suspects = [sharedDomainSuspect(ensemble, 'node')]
  const hasRule = workload.spec.affinity?.podAntiAffinity || workload.spec.topologySpreadConstraints?.length
  // With a rule, members share a node only if there are too few nodes, and the number of inferred nodes is a guess.
  if (hasRule && !subject.config.nodes) return []
  if (together.length > sparesOf(ensemble)) return [{ ...threat, suspects }]
  const drain = faultOn(ensemble, 'NodeDrain', together[0]!, { duration: '1m' })
  const steps = [drain, { wait: `${podsWhere(workload)}.size() >= ${workload.pods.length}`, after: '2m' }, crash]
  return [
    {
      ...threat,
      trigger: 'a drain has moved one member, and its new node is lost',
      timesPerYear: COINCIDENCES_PER_YEAR,
      steps,
      suspects,
    },
  ]
}

/** Inferred nodes are spread evenly over three zones. */
function zoneLoss(ensemble: Ensemble): readonly Threat[] {
  const { world, config } = ensemble.subject
  const zones = new Map(clusterNodes(world).map((node) => [node.metadata.name, zoneOf(node)]))
  const zoneOfPod = ({ spec }: Pod): string | undefined => zones.get(spec.nodeName ?? '')
  const together = largestGroup(ensemble.workload.pods, zoneOfPod)
  const zone = zoneOfPod(together[0]!)
  const hasZones = config.nodes && new Set(zones.values()).size > 1
  if (!hasZones || !zone || sparesOf(ensemble) === 0 || together.length <= sparesOf(ensemble)) return []
  return [
    {
      trigger: `the zone ${zone} is lost`,
      category: 'the loss of any zone',
      operation: 'zone-loss',
      steps: [{ fault: 'NodeCrash', target: `${ZONE_LABEL}=${zone}`, all: true, duration: '3m' }],
      suspects: [sharedDomainSuspect(ensemble, 'zone')],
    },
  ]
}

/** A drain waits until the Pods are gone, and not until their replacements are ready. */
function drains(ensemble: Ensemble): readonly Threat[] {
  if (sparesOf(ensemble) === 0 || ensemble.workload.kind !== 'StatefulSet') return []
  const evicted = ensemble.workload.pods.slice(0, sparesOf(ensemble) + 1)
  return [
    {
      trigger: 'nodes are drained one after another',
      category: 'a drain',
      operation: 'drain',
      steps: evicted.map((pod) => faultOn(ensemble, 'NodeDrain', pod, { after: '5s', duration: '1m' })),
      suspects: evictionSuspects(ensemble),
    },
  ]
}

function rollouts(ensemble: Ensemble): readonly Threat[] {
  const { model, object, pods } = ensemble.workload
  if (sparesOf(ensemble) === 0 || !updatesItself(ensemble)) return []
  const rollout = { run: rolloutOf(ensemble) }
  const suspects = rolloutSuspects(ensemble)
  if (suspects.length > 0)
    return [
      {
        trigger: `${model.name} is rolled out`,
        category: 'a rollout',
        operation: 'rollout',
        steps: [rollout],
        suspects,
      },
    ]
  if (jsonAtPath(object, 'spec', 'podManagementPolicy') !== 'Parallel') return []
  // After 70 seconds, Kubernetes has noticed the crash, so the controller could wait.
  const steps = [faultOn(ensemble, 'NodeCrash', pods[0]!, { duration: '3m' }), { ...rollout, after: '70s' }]
  return [
    {
      trigger: `${model.name} is rolled out while a node is down`,
      category: 'a rollout while a node is down',
      operation: 'node-loss',
      timesPerYear: COINCIDENCES_PER_YEAR,
      steps,
      suspects: [updateDuringOutageSuspect(ensemble)],
    },
  ]
}

function conditionOf({ workload: { model }, quorum, server }: Ensemble): RiskCondition {
  const text = `Does ${model.name} work only while ${quorum.needed} of its ${quorum.members} replicas do?`
  return {
    clause: `${model.name} needs a quorum`,
    question: traitQuestion(text, server.rule, 'needsQuorum', true),
    evidence: `it runs ${quorum.members} replicas of a product that can form a cluster`,
  }
}

function experimentFor(ensemble: Ensemble, { suspects, steps, ...threat }: Threat): Experiment {
  const { subject, workload, quorum, server } = ensemble
  const isGuessed = !server.knownFields.includes('startup')
  const startup = isGuessed ? [{ image: String(server.rule.match), startup: ASSUMED_STARTUP, after: '0s' }] : []
  const who = quorum.isGuess ? 'it' : workload.model.name
  return {
    ...threat,
    targets: [quorum.workload],
    ...(quorum.isGuess && { condition: conditionOf(ensemble) }),
    setup: { images: [server.rule] },
    steps: [...startup, ...steps],
    watches: [
      {
        type: 'outage',
        expect: { always: quorumCondition(ensemble) },
        effect: (duration) => `${who} loses its quorum ${lengthText(duration)}`,
        suspects: () => suspects,
      },
      // One fix is the strategy OnDelete, with which the members recover without finishing a rollout.
      {
        ...recoveryWatch(subject, workload),
        isGeneral: true,
        expect: { eventually: `${podsWhere(workload)}.size() >= ${quorum.members}`, within: '10m' },
      },
    ],
  }
}

function ensembleOf(subject: Subject, quorum: Quorum): readonly Ensemble[] {
  const workload = runningWorkloadsOf(subject).find(({ model }) => model.workload === quorum.workload)
  if (!workload || quorum.members < 2 || workload.pods.length < quorum.members) return []
  const { containers } = workload.model
  const store = subject.model.stores.find((one) => one.workload === quorum.workload)
  const server = containers.find(({ name, rule }) => rule.needsQuorum || name === store?.container) ?? containers[0]!
  return [{ subject, workload, quorum, server }]
}

export const quorumLoss: ExperimentFamily = (subject) =>
  subject.model.quorums
    .flatMap((quorum) => ensembleOf(subject, quorum))
    .flatMap((ensemble) =>
      [nodeLoss, drains, rollouts, zoneLoss]
        .flatMap((threatsTo) => threatsTo(ensemble))
        .map((threat) => experimentFor(ensemble, threat)),
    )
