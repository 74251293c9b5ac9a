/**
 * Finds mistakes in an Ingress or a Service that need not make a request fail. The checker's lints find the same ones in manifests.
 *
 * Examples are a misspelt annotation, which ingress-nginx ignores without a word, two Ingresses with the same host and path, and a Service
 * that also selects Pods without its target port.
 */

import { keyOf } from '../../api/object.ts'
import type { Ingress, IngressClass, Pod, Service } from '../../api/types.generated.ts'
import { currentView } from '../../cluster/traffic/graph/entries.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { CLASSES, INGRESSES, NGINX_CONTROLLER, servingClassOf } from '../../controllers/ingress/ingress-class.ts'
import { listObjects } from '../../etcd/store.ts'
import {
  type AnnotationMistake,
  misplacedAnnotationsOf,
  nginxAnnotation,
  pathOfMistake,
  unparsableAnnotationsOf,
  unreadAnnotationsOf,
} from '../../links/ingress/annotations.ts'
import { exclusiveRoutesOf, tlsHostsOf, unmatchedTlsHosts } from '../../links/ingress/hosts.ts'
import { pathsLostInRewrite, patternsOf, REWRITE_TARGET, usesRegexFor } from '../../links/ingress/paths.ts'
import { podsLackingPort } from '../../links/pod-ports.ts'
import { destinationsOf } from '../applications/destinations.ts'
import { programOf } from '../applications/program.ts'
import type { SettingMistake } from '../causes/observations/setting-mistakes.ts'
import { closedPortGap } from '../gaps/programs.ts'
import { selectedPods } from '../lookup/selected-pods.ts'
import type { Link } from '../model/chain.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { selectorShown } from '../requests/endpoints.ts'
import { ingressReference } from '../requests/ingresses.ts'
import { labelsShown } from '../requests/pods.ts'

const ingressesIn = (world: World, namespace?: string) =>
  listObjects(storeOf(world), INGRESSES, namespace) as readonly Ingress[]

function isServedByNginx(world: World, ingress: Ingress): boolean {
  const view = currentView(world)
  return view.get<IngressClass>(CLASSES, servingClassOf(view, ingress) ?? '')?.spec.controller === NGINX_CONTROLLER
}

/** `written` is the text that is wrong. `other` is what the message compares it with, such as the annotation that was meant. */
const mistakeAt = (field: readonly string[], mistake: SettingMistake, written: string, other?: string): Link => ({
  cause: { type: 'observed-mistake', mistake, written, other },
  field,
  evidence: [],
})

const ofAnnotation = (mistake: AnnotationMistake): Link =>
  mistake.pathToRemove
    ? mistakeAt(pathOfMistake(mistake), 'ignored-rewrite-to-root', mistake.key, mistake.pathToRemove)
    : mistakeAt(pathOfMistake(mistake), mistake.type, mistake.key, mistake.meant)

/**
 * The mistakes that are particular to ingress-nginx: an annotation that it ignores or cannot parse, a path that is written as a regular
 * expression although no Ingress of its host turns those on, and a `rewrite-target` that loses the rest of the path.
 */
function nginxMistakes(ingress: Ingress, all: readonly Ingress[]): readonly Link[] {
  const annotations = [...unreadAnnotationsOf(ingress, true), ...unparsableAnnotationsOf(ingress)]
  const literal = patternsOf(ingress).filter(({ host }) => !all.some((other) => usesRegexFor(other, host)))
  const lost = pathsLostInRewrite(ingress)?.paths ?? []
  const target = nginxAnnotation(ingress, 'rewrite-target')
  return [
    ...annotations.filter(({ isHarmless }) => !isHarmless).map(ofAnnotation),
    ...literal.map(({ path }) => mistakeAt(['spec', 'rules'], 'pattern-without-regex', path)),
    ...lost.map(({ path }) =>
      mistakeAt(['metadata', 'annotations', REWRITE_TARGET], 'rewrite-loses-path', path, target),
    ),
  ]
}

/** The mistakes of an Ingress: those for ingress-nginx, a route that another Ingress has too, and a TLS host that matches no rule. */
export function ingressMistakes(world: World, ingress: Ingress): readonly Link[] {
  const all = ingressesIn(world)
  const duplicates = exclusiveRoutesOf(ingress).flatMap(({ host, path, key }) => {
    const rival = all.find((other) => other !== ingress && exclusiveRoutesOf(other).some((route) => route.key === key))
    if (!rival) return []
    // Both give the same link, so that an answer has it once.
    const [first, second] = all.filter((one) => one === ingress || one === rival)
    return {
      ...mistakeAt(['spec', 'rules'], 'duplicate-route', host + path, keyOf(first!)),
      object: ingressReference(second!),
    }
  })
  const { uncovered, unused } = unmatchedTlsHosts(ingress, all.flatMap(tlsHostsOf))
  return [
    ...(isServedByNginx(world, ingress) ? nginxMistakes(ingress, all) : []),
    ...duplicates,
    ...(uncovered[0] && unused[0] ? [mistakeAt(['spec', 'tls'], 'tls-host-mismatch', unused[0], uncovered[0])] : []),
  ]
}

/** Whether the configuration of a container names the Service itself, and not one of its Pods, with this port. */
function isCalledAt(world: World, called: Service, port: number): boolean {
  const pods = listObjects(storeOf(world), 'pods') as readonly Pod[]
  return pods
    .flatMap((pod) => pod.spec.containers.flatMap(({ name }) => programOf(world, pod, name) ?? []))
    .flatMap(destinationsOf)
    .filter(({ service }) => service !== undefined && keyOf(service) === keyOf(called))
    .some((destination) => destination.port === port && destination.host.split('.')[0] === called.metadata.name)
}

/**
 * Points out the selected Pods that do not declare the Service's target port, if kubefold cannot know where their programs listen. A
 * request to such a Pod may succeed in the simulation, because a stand-in may answer on a port on which the real program does not listen.
 */
function podsWithoutPort(world: World, service: Service): readonly Link[] {
  const pods = selectedPods(world, service)
  return (service.spec.ports ?? []).flatMap(({ targetPort: port }) => {
    if (typeof port !== 'number') return []
    const lacking = podsLackingPort(pods, port).filter((pod) => closedPortGap(world, pod, port))
    // A headless Service may exist only to give its Pods DNS names.
    if (lacking.length > 0 && service.spec.clusterIP === 'None' && !isCalledAt(world, service, port)) return []
    return lacking.map((pod) => ({
      cause: { type: 'observed-pod-without-port', workload: workloadReference(topWorkloadOf(world, pod)), port },
      field: ['spec', 'selector'],
      evidence: [selectorShown(service), labelsShown(pod)],
    }))
  })
}

export function serviceMistakes(world: World, service: Service): readonly Link[] {
  const ingresses = () =>
    ingressesIn(world, service.metadata.namespace).filter((ingress) => isServedByNginx(world, ingress))
  return [...podsWithoutPort(world, service), ...misplacedAnnotationsOf(service, ingresses).map(ofAnnotation)]
}
