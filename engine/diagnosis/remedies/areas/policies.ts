/** Proposals for a connection that NetworkPolicies deny. The trial rejects an addition that opens or closes any other. */

import { type KubeObject, keyFor } from '../../../api/object.ts'
import type { Labels } from '../../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPort, Pod } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { storeOf } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { declaredPorts } from '../../../links/pod-ports.ts'
import { selectsPod } from '../../../node/network/network-policy.ts'
import { isList } from '../../../std/json-value.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { selectedPods } from '../../lookup/selected-pods.ts'
import type { NetworkPolicyCause } from '../../model/causes/requests.ts'
import { servicesIn } from '../../requests/names.ts'
import { activePods, listeningPorts } from '../../requests/pods.ts'
import { POLICIES } from '../../requests/policies/denials.ts'
import { denialsIn } from '../../requests/policies/side-effects.ts'
import { targetPortOn } from '../../requests/ports.ts'
import {
  appending,
  fieldValue,
  objectOf,
  type Problem,
  type Proposal,
  type Proposers,
  setFields,
  setToEach,
} from '../proposal.ts'
import { correctedLabels, labelsIn, podNamed } from './labels.ts'

/** The same edit as the checker's. */
function admit(problem: Problem): readonly Proposal[] {
  const [denial] = denialsIn([problem.chain])
  const addition = denial?.admission?.addition
  if (!denial || !addition || !problem.object) return []
  if (addition.type === 'policy')
    return [[{ type: 'add', object: addition.policy as unknown as KubeObject, beside: problem.object }]]
  const object = { resource: POLICIES, kind: 'NetworkPolicy', namespace: addition.namespace, name: addition.policy }
  const inPolicy = { ...problem, object }
  return [setFields(inPolicy, appending(inPolicy, ['spec', denial.direction.toLowerCase()], addition.rule))]
}

/** The Pod at one end of the denied connection. The peer is the end that the policy does not isolate. */
function podAt({ world, chain }: Problem, end: 'peer' | 'server'): Pod | undefined {
  const [denial] = denialsIn([chain])
  if (!denial) return undefined
  const isClient = end === 'peer' && denial.direction === 'Ingress'
  const [workload, name] = isClient ? [denial.client, denial.from] : [denial.server, denial.to]
  return workload && (getObject(storeOf(world), 'pods', keyFor(workload.namespace, name)) as Pod | undefined)
}

/**
 * Replaces a port name that no Pod declares, if the server or its Service has that name, or nearly that name, for the port. It replaces the
 * port of the Service too, but only in a rule that names its peers: a number alone does not show that the server's port should be open to
 * every client. A node port does show that, so it is replaced unless the policy also selects another server on that port.
 */
function correctPort(
  problem: Problem<NetworkPolicyCause & { readonly type: 'policy-allows-other-port' }>,
): readonly Proposal[] {
  const { world, field = [], cause, object } = problem
  const server = podAt(problem, 'server')
  if (!server || cause.admission?.isDns) return []
  const number = Number.parseInt(cause.port, 10)
  const protocol = cause.port.split('/')[1]
  const pods = activePods(world, cause.direction === 'Ingress' ? object?.namespace : undefined)
  const names = pods.flatMap(declaredPorts).map(({ name }) => name)
  const peers = fieldValue(problem, field.with(-1, cause.direction === 'Ingress' ? 'from' : 'to'))
  const services = servicesIn(world, server.metadata.namespace).filter((service) =>
    selectedPods(world, service).includes(server),
  )
  const isOtherServer = (pod: Pod): boolean =>
    selectsPod(objectOf(problem) as NetworkPolicy, pod) &&
    !services.some((service) => selectedPods(world, service).includes(pod)) &&
    listeningPorts(world, pod).includes(number)
  const servicePorts = services
    .flatMap(({ spec }) => spec.ports ?? [])
    .filter((one) => targetPortOn(server, one) === number)
  const name = declaredPorts(server).find(({ containerPort }) => containerPort === number)?.name
  const meantNames = [name, ...servicePorts.map((one) => one.name)].filter((one) => one !== undefined)
  const isNodePort = (port: number | undefined): boolean =>
    cause.direction === 'Ingress' &&
    port !== undefined &&
    servicePorts.some((one) => one.nodePort === port) &&
    !pods.some(isOtherServer)
  const standsForPort = (port: NetworkPolicyPort['port']): boolean =>
    typeof port === 'string'
      ? !names.includes(port) && meantNames.some((one) => one === port || isMisspelling(port, one))
      : isNodePort(port) ||
        (cause.isServicePort && isList(peers) && peers.length > 0 && servicePorts.some((one) => one.port === port))
  const ports = (fieldValue(problem) ?? []) as readonly NetworkPolicyPort[]
  const index = ports.findIndex(
    ({ port, endPort, protocol: own = 'TCP' }) => own === protocol && !endPort && standsForPort(port),
  )
  if (index < 0) return []
  return setToEach(
    problem,
    [typeof ports[index]!.port === 'string' ? (name ?? number) : number],
    [...field, index, 'port'],
  )
}

/** The selector has the name of the namespace, under a label that the namespace lacks. */
function correctNamespaceLabel(
  problem: Problem<NetworkPolicyCause & { readonly type: 'policy-namespace-labels-differ' }>,
): readonly Proposal[] {
  const { field = [], cause } = problem
  const path = [...field, 'matchLabels']
  const written = Object.entries((fieldValue(problem, path) ?? {}) as Labels)
  const isMistaken = ([key, value]: readonly [string, string]): boolean =>
    key === cause.missingKey && value === cause.namespace
  const corrected = written.map((label) => (isMistaken(label) ? [NAMESPACE_NAME_LABEL, cause.namespace] : label))
  return written.some(isMistaken) ? setToEach(problem, [Object.fromEntries(corrected)], path) : []
}

function correctPeerLabels(problem: Problem): readonly Proposal[] {
  const path = [...(problem.field ?? []), 'matchLabels']
  const corrected = correctedLabels(problem, path, podAt(problem, 'peer'))
  return corrected && Object.keys(corrected).length > 0 ? setToEach(problem, [corrected], path) : []
}

/** The correction of a near miss comes first, because an added rule would leave the mistake in place. */
export const POLICY_PROPOSERS: Proposers = {
  'policy-blocks-connection': admit,
  'policy-allows-other-port': (problem) => [...correctPort(problem), ...admit(problem)],
  'policy-peer-labels-differ': (problem) => [...correctPeerLabels(problem), ...admit(problem)],
  'policy-namespace-labels-differ': (problem) => [...correctNamespaceLabel(problem), ...admit(problem)],
  'policy-peer-in-other-namespace': admit,
  'policy-label-not-on-pods': (problem) => {
    const { field = [], cause } = problem
    const labels = Object.entries(labelsIn(cause.selector)).map(([key, value]) => [[...field, key], value] as const)
    return [setFields(problem, ...labels), ...admit(problem)]
  },
  'policy-selector-mismatch': (problem) => {
    // Without a denied connection, nothing says what the policy should allow.
    if (denialsIn([problem.chain]).length === 0) return []
    const path = ['spec', 'podSelector', 'matchLabels']
    const corrected = correctedLabels(problem, path, podNamed(problem, problem.cause.pod))
    return setToEach(problem, [corrected], path)
  },
}
