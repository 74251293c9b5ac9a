/**
 * Proposals for Services and their names. A trial shows that connections succeed, and not that they reach the right program, so a
 * selector or a port is proposed only if something shows that it was meant.
 */

import { keyFor } from '../../../api/object.ts'
import type { Labels } from '../../../api/selector.ts'
import type { Pod, Service, StatefulSet } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { declaredPorts } from '../../../links/pod-ports.ts'
import { similarName } from '../../../std/similar-name.ts'
import { destinationsOf } from '../../applications/destinations.ts'
import { programOf } from '../../applications/program.ts'
import { selectedPods } from '../../lookup/selected-pods.ts'
import type { ServiceCause } from '../../model/causes/requests.ts'
import { topWorkloadOf, workloadReference } from '../../model/pod-owner.ts'
import { storedObject } from '../../refusals/sender.ts'
import { withoutRole } from '../../requests/meant-service.ts'
import { activePods, listeningPorts } from '../../requests/pods.ts'
import { stableLabelsOf } from '../../requests/policies/addition.ts'
import { targetPortOn } from '../../requests/ports.ts'
import { objectOf, type Problem, type Proposal, type Proposers, setToEach } from '../proposal.ts'
import { rewriteSetting } from './applications.ts'
import { correctedLabels, podNamed } from './labels.ts'

const serviceOf = (problem: Problem): Service => objectOf(problem) as Service

const selectorFor = (world: World, pod: Pod | undefined): Labels | undefined =>
  pod && stableLabelsOf({ pod, workload: topWorkloadOf(world, pod) })

/** The selector for the workload after which the Service is named, as `web` is for `web-svc`. */
function namesakeSelector(problem: Problem): Labels | undefined {
  const { world } = problem
  const { name, namespace } = serviceOf(problem).metadata
  const isNamesake = (pod: Pod): boolean =>
    withoutRole(topWorkloadOf(world, pod).metadata.name.replace(/-deploy(?:ment)?$/, '')) === withoutRole(name)
  return selectorFor(world, activePods(world, namespace).find(isNamesake))
}

/** The one open port of the Pod that can be meant. Another may be that of its metrics. */
function meantTargetPort(problem: Problem, pod: Pod | undefined): number | undefined {
  if (!pod) return undefined
  const { ports = [] } = serviceOf(problem).spec
  const taken = ports.map((port) => targetPortOn(pod, port))
  const free = listeningPorts(problem.world, pod).filter((port) => !taken.includes(port))
  const declared = free.filter((port) => declaredPorts(pod).some(({ containerPort }) => containerPort === port))
  const sameNumber = free.filter((port) => port === ports[Number(problem.field?.[2])]?.port)
  return [free, sameNumber, declared].find(({ length }) => length === 1)?.[0]
}

/** The client's setting gets a port that the Service has. Other clients already use that one, so the Service stays as it is. */
function correctPort(problem: Problem<ServiceCause & { readonly type: 'service-port-unknown' }>): readonly Proposal[] {
  const { world, chain, cause } = problem
  const meant = cause.forwardingPort ?? (cause.ports.length === 1 ? cause.ports[0] : undefined)
  const symptom = chain.findLast((link) => link.cause.type === 'app-connection-fails')
  if (meant === undefined || !symptom?.object || symptom.cause.type !== 'app-connection-fails') return []
  const pod = storedObject(storeOf(world), symptom.object) as Pod | undefined
  const program = pod && programOf(world, pod, symptom.cause.container)
  const { host, setting } =
    (program &&
      destinationsOf(program).find(
        ({ service, port }) => service?.metadata.name === cause.service && port === cause.port,
      )) ??
    {}
  if (!setting) return []
  const rewrite = (text: string): string =>
    text.replace(/[\w.-]+:\d+/g, (address) => (address === `${host}:${cause.port}` ? `${host}:${meant}` : address))
  // The port may be implied by a scheme, or be in another setting.
  return rewrite(setting.text) === setting.text ? [] : rewriteSetting({ ...problem, ...setting.place }, [rewrite])
}

function addHeadlessService({ world, object }: Problem, statefulSet: string): readonly Proposal[] {
  const { name, namespace } = object!
  const set = getObject(storeOf(world), 'statefulsets.apps', keyFor(namespace, statefulSet)) as StatefulSet
  const selector = set.spec.selector.matchLabels
  if (!selector) return []
  const ports = declaredPorts(set.spec.template as Pod).map(({ name, containerPort: port, protocol }) => ({
    name: name ?? `${protocol?.toLowerCase()}-${port}`,
    port,
    protocol,
  }))
  const spec = { clusterIP: 'None', selector, ...(ports.length > 0 && { ports }) }
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec } as unknown as Service
  return [[{ type: 'add', object: service, beside: workloadReference(set) }]]
}

const backendsOf = (problem: Problem): readonly Pod[] => selectedPods(problem.world, serviceOf(problem))

export const SERVICE_PROPOSERS: Proposers = {
  'service-selector-mismatch': (problem) => {
    const corrected = correctedLabels(problem, ['spec', 'selector'], podNamed(problem, problem.cause.pod))
    return setToEach(problem, [corrected, namesakeSelector(problem)])
  },
  'service-selects-nothing': (problem) => setToEach(problem, [namesakeSelector(problem)]),
  'service-without-selector': (problem) => setToEach(problem, [namesakeSelector(problem)]),
  'service-selects-foreign-pod': (problem) => {
    const intended = selectorFor(problem.world, podNamed(problem, problem.cause.intendedPod))
    return setToEach(problem, [intended && { ...serviceOf(problem).spec.selector, ...intended }])
  },
  'service-backend-scaled-to-zero': (problem) => setToEach(problem, [1]),
  'service-port-unknown': correctPort,
  'service-wrong-protocol': (problem) => {
    const isMeant = backendsOf(problem)
      .flatMap(declaredPorts)
      .some(({ protocol }) => protocol === problem.cause.protocol)
    return isMeant ? [] : setToEach(problem, ['TCP'])
  },
  'service-target-port-closed': (problem) =>
    setToEach(problem, [meantTargetPort(problem, podNamed(problem, problem.cause.pod))]),
  'service-target-port-undeclared': (problem) => {
    const { portName, names, pod } = problem.cause
    return setToEach(problem, [similarName(portName, names), meantTargetPort(problem, podNamed(problem, pod))])
  },
  'service-local-traffic-policy': (problem) => {
    // `Cluster` would hide the address of an external client, and send the clients of a node's agent to the agent of another node.
    const isAgent = backendsOf(problem).some((pod) => topWorkloadOf(problem.world, pod).kind === 'DaemonSet')
    return problem.cause.policy === 'internalTrafficPolicy' && !isAgent ? setToEach(problem, ['Cluster']) : []
  },
  'headless-service-missing': (problem) => addHeadlessService(problem, problem.cause.statefulSet),
  'dns-policy-skips-cluster-dns': (problem) =>
    setToEach(problem, [problem.cause.hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst']),
  'dns-search-domains-missing': (problem) => setToEach(problem, ['ClusterFirst']),
}
