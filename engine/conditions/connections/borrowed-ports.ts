/**
 * A stand-in listens on every port that a Service forwards to, so its answer cannot show that the `targetPort` is right. That matters only
 * if the container declares another port, which the Service may have meant.
 */

import { allContainers } from '../../api/pod-template.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { ConfigMap, Container, Pod, Service, ServicePort } from '../../api/types.generated.ts'
import { hopsOf } from '../../cluster/traffic/graph/call-graph.ts'
import { type Listener, listenerAt } from '../../cluster/traffic/graph/listeners.ts'
import { allPods, storeOf, type World } from '../../cluster/world.ts'
import { collectionOf, listObjects } from '../../etcd/store.ts'
import { productOf } from '../../images/products/recognize.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { defaultPortsOf, portsNamedBy } from '../../node/programs/stand-in/ports.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { getOrCompute, memoize, weakCache } from '../../std/cache.ts'
import { unique } from '../../std/lists.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import { shortTitle } from '../functions/objects.ts'
import type { BorrowedPort } from '../problems/unknown-input.ts'
import { type Matcher, matcherFor, type Selection } from '../selection.ts'
import { isUrl, parseDestination } from './connections.ts'
import { testSourceOf } from './requests.ts'
import { targetsOf } from './targets.ts'

interface UndeclaredTarget {
  readonly service: Service
  readonly servicePort: ServicePort
}

const targetsByPod = memoize((_services: object) => weakCache<Pod, readonly UndeclaredTarget[]>())

/** Almost always empty, which saves following the route. */
const undeclaredTargetsOf = (world: World, pod: Pod): readonly UndeclaredTarget[] =>
  getOrCompute(targetsByPod(collectionOf(storeOf(world), 'services')), pod, () => {
    const named = allContainers(pod).flatMap(portsNamedBy)
    if (named.length === 0) return []
    return (listObjects(storeOf(world), 'services', pod.metadata.namespace) as readonly Service[])
      .filter(({ spec: { selector } }) => selector && matchesSelector({ matchLabels: selector }, pod.metadata.labels))
      .flatMap((service) => (service.spec.ports ?? []).map((servicePort) => ({ service, servicePort })))
      .filter(({ servicePort: { targetPort } }) => typeof targetPort === 'number' && !named.includes(targetPort))
  })

const hasUndeclaredTarget = (world: World): boolean =>
  allPods(world).some((pod) => undeclaredTargetsOf(world, pod).length > 0)

/** Many containers declare only the port that a probe or Prometheus needs. */
const AUXILIARY_PORT = /metric|prom|health|probe|admin|debug|manage|mgmt|jmx/

function hasRivalPort(container: Container, { service, servicePort }: UndeclaredTarget): boolean {
  const targets = service.spec.ports!.map(({ targetPort }) => targetPort)
  return portsNamedBy(container).some((port) => {
    const { name = '', protocol = 'TCP' } = container.ports?.find(({ containerPort }) => containerPort === port) ?? {}
    if (protocol !== 'TCP' || targets.includes(port) || targets.includes(name)) return false
    return !AUXILIARY_PORT.test(name) || name === servicePort.name || port === servicePort.port
  })
}

/** The command lines and variables of a Pod, with the data of the ConfigMaps and Secrets that it names. */
function settingsOf(world: World, pod: Pod): readonly string[] {
  const containers = allContainers(pod)
  const references = JSON.stringify([pod.spec.volumes, containers.map(({ env, envFrom }) => [env, envFrom])])
  const dataOf = (resource: string): readonly string[] =>
    (listObjects(storeOf(world), resource, pod.metadata.namespace) as readonly ConfigMap[])
      .filter(({ metadata: { name } }) => name !== 'kube-root-ca.crt' && references.includes(`"${name}"`))
      .flatMap(({ data }) => Object.values(data ?? {}))
  const written = containers.flatMap(
    ({ command = [], args = [], env = [], readinessProbe, livenessProbe, startupProbe }) => [
      ...command,
      ...args,
      ...env.map(({ value = '' }) => value),
      ...[readinessProbe, livenessProbe, startupProbe].flatMap((probe) => probe?.exec?.command ?? []),
    ],
  )
  return [...written, ...dataOf('configmaps'), ...dataOf('secrets').map(textOfBase64)]
}

/** True of `--port=80`, `-p80` and `0.0.0.0:80`, but not of `80Mi`, or of `http://api:80`, which is the port of another server. */
const namesOwnPort = (setting: string, port: number): boolean =>
  setting.split(/[^\w.:%-]+/).some((word) => {
    const [last, host = ''] = word.split(':').toReversed()
    return [`${port}`, `-p${port}`].includes(last!) && /^[\d.]*$|^(localhost|tcp)$|(port|listen)$/i.test(host)
  })

function borrowedPortAt(
  world: World,
  { machine, record: { pod }, container: running }: Listener,
  port: number,
): BorrowedPort | undefined {
  if (!running.standIn || running.standIn.rule?.listens) return undefined
  const container = allContainers(pod).find(({ name }) => name === running.name)!
  const target = undeclaredTargetsOf(world, pod).find(
    (one) => one.servicePort.targetPort === port && hasRivalPort(container, one),
  )
  if (!target) return undefined
  const isOfImage = productOf(container)?.profile.port === port || defaultPortsOf(machine, running).includes(port)
  if (isOfImage || settingsOf(world, pod).some((setting) => namesOwnPort(setting, port))) return undefined
  return {
    type: 'borrowed-port',
    service: shortTitle(target.service),
    workload: workloadOf(pod),
    port,
    declared: unique(portsNamedBy(container)),
  }
}

/** Follows the requests through proxies, and through the calls that they cause. */
export function borrowedPortsOnRoute(world: World, source: TrafficSource): readonly BorrowedPort[] {
  if (!hasUndeclaredTarget(world)) return []
  return hopsOf(world, source).flatMap(
    (hop) => (hop.type === 'server' && borrowedPortAt(world, hop.listener, hop.port)) || [],
  )
}

/** For the arguments of `answers` or `reaches`. */
export function borrowedPortOf(world: World, destination: string, clients?: Selection): BorrowedPort | undefined {
  if (isUrl(destination)) return borrowedPortsOnRoute(world, testSourceOf(destination, clients?.selector))[0]
  if (!hasUndeclaredTarget(world)) return undefined
  const namespaces = clients
    ? allPods(world)
        .filter(matcherFor(clients) as Matcher)
        .map(({ metadata }) => metadata.namespace!)
    : ['default']
  return unique(namespaces)
    .flatMap((namespace) => targetsOf(world, namespace, parseDestination(destination)))
    .flatMap(({ server, port }) => {
      const listener = server && listenerAt(world, { machine: server.spec.nodeName!, pod: server.metadata.uid, port })
      return (listener && borrowedPortAt(world, listener, port)) ?? []
    })[0]
}
