/**
 * Decides whether the NetworkPolicies of a Pod admit an Ingress or Gateway controller whose namespace and labels are not known. It may run in any
 * namespace other than that of the Pod, or on the host network, so this asks which of those controllers the peers admit.
 *
 * For the class `nginx`, a peer for the namespace `ingress-nginx` admits the usual controller. One for `monitoring` admits only an unusual one, and
 * `podSelector: {}`, which selects the Pod's own namespace, admits none.
 */
import { type LabelSelector, type Labels, matchesSelector, selectorOf, selectorText } from '../../api/selector.ts'
import type { NetworkPolicyPeer, PodSpec } from '../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../api/well-known-names.ts'
import {
  type ControllerProduct,
  isControllerName,
  isNeutralName,
  productsOfClass,
  wordsOfName,
} from './controller-names.ts'

/** What the manifests say about a controller. */
export interface ControllerClass {
  /** The name of the IngressClass or the GatewayClass, and the controller that it names. Empty for the default class. */
  readonly name: string
  /** Set for a Gateway. */
  readonly gatewayNamespace?: string | undefined
}

interface PodTemplate {
  readonly namespace: string
  readonly labels: Labels | undefined
  readonly spec: PodSpec | undefined
}

export interface KnownCluster {
  /** The labels of each Namespace, with the one that has its name. */
  readonly namespaces: readonly Labels[]
  /** The Pods of Deployments and DaemonSets. */
  readonly templates: readonly PodTemplate[]
}

/** The controllers that are admitted. `peer` says what a controller must do for that: `runs in a namespace with name=edge`. */
export type Admission =
  | { readonly admits: 'all' | 'none' }
  | { readonly admits: 'usual' | 'unusual'; readonly peer: string }

interface Question {
  readonly controller: ControllerClass
  readonly products: readonly ControllerProduct[]
  readonly isName: (name: string) => boolean
  /** That of the Pod and its policies. */
  readonly namespace: string
  readonly cluster: KnownCluster
}

type Fit = 'usual' | 'unusual' | 'none'

/** The labels that a selector asks for, each with the values that it accepts. */
const requirementsOf = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector) => [
  ...Object.entries(matchLabels).map(([key, value]) => ({ key, values: [String(value)] })),
  ...matchExpressions
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .map(({ key, values = [] }) => ({ key, values })),
]

/** Such as `gateway.networking.k8s.io/gateway-name` and `allow-ingress`. */
const CONTROLLER_KEY = /ingress|gateway/

/** The name of a Helm release is the user's choice. */
const RELEASE_KEY = /(?:^|\/)(?:instance|release)$/

/** Whether a selector asks for a label of a controller, and for none that a controller is unlikely to have. */
function namesController({ isName }: Question, selector: LabelSelector): boolean {
  const requirements = requirementsOf(selector)
  const others = requirements.filter(({ key, values }) => !CONTROLLER_KEY.test(key) && !values.some(isName))
  return (
    others.length < requirements.length &&
    others.every(({ key, values }) => RELEASE_KEY.test(key) || values.some(isNeutralName))
  )
}

const labelsOfNamespace = ({ cluster }: Question, name: string): Labels =>
  cluster.namespaces.find((labels) => labels[NAMESPACE_NAME_LABEL] === name) ?? { [NAMESPACE_NAME_LABEL]: name }

const selectsNamespace = (question: Question, { namespaceSelector }: NetworkPolicyPeer, name: string): boolean =>
  namespaceSelector
    ? matchesSelector(namespaceSelector, labelsOfNamespace(question, name))
    : name === question.namespace

/** The namespaces in which the controller usually runs, as far as they can be named. */
function usualNamespacesOf({
  controller: { gatewayNamespace },
  products,
  namespace,
  cluster,
  isName,
}: Question): readonly string[] {
  const mayRunBesideGateway =
    gatewayNamespace !== undefined &&
    (gatewayNamespace !== namespace || products.every(({ runsBesideGateway }) => runsBesideGateway))
  return [
    ...cluster.namespaces.map((labels) => labels[NAMESPACE_NAME_LABEL] ?? '').filter(isName),
    ...(mayRunBesideGateway ? [gatewayNamespace] : []),
    ...(products.some(({ isInKubeSystem }) => isInKubeSystem) ? ['kube-system'] : []),
    // This one stands for a selector that accepts almost any namespace.
    'ingress',
  ]
}

function selectsUsualNamespace(question: Question, peer: NetworkPolicyPeer): boolean {
  if (usualNamespacesOf(question).some((name) => selectsNamespace(question, peer, name))) return true
  const { namespaceSelector } = peer
  if (!namespaceSelector || !namesController(question, namespaceSelector)) return false
  // A selector such as `name: ingress-nginx` needs a label that a known Namespace of that name would have shown.
  const values = requirementsOf(namespaceSelector).flatMap((requirement) => requirement.values)
  return !question.cluster.namespaces.some((labels) => values.includes(labels[NAMESPACE_NAME_LABEL] ?? ''))
}

function selectsOnlyOwnNamespace({ namespace }: Question, { namespaceSelector }: NetworkPolicyPeer): boolean {
  if (!namespaceSelector) return true
  return requirementsOf(namespaceSelector).some(
    ({ key, values }) => key === NAMESPACE_NAME_LABEL && values.length === 1 && values[0] === namespace,
  )
}

function fitOfSelectors(question: Question, peer: NetworkPolicyPeer): Fit {
  const { podSelector = {} } = peer
  const { products, controller, namespace } = question
  const isNamed = namesController(question, podSelector)
  const isUnspecific = requirementsOf(podSelector).every(({ values }) => values.includes('controller'))
  // A peer that names the controller shows where it runs, if that is a place in which some installations put it.
  const possibleNamespaces = [
    'kube-system',
    ...(products.some((one) => one.runsBesideGateway) ? [controller.gatewayNamespace ?? []].flat() : []),
  ]
  const isUsual =
    ((isNamed || isUnspecific) && selectsUsualNamespace(question, peer)) ||
    (isNamed && possibleNamespaces.some((name) => selectsNamespace(question, peer, name)))
  if (isUsual && products.some(({ isOutsidePods }) => !isOutsidePods)) return 'usual'
  // Helm installs a controller in `default` unless it is told otherwise. Cilium admits its own proxy by another kind of policy.
  const mayBeBesidePod = isNamed || controller.gatewayNamespace === namespace || controller.name.includes('cilium')
  return selectsOnlyOwnNamespace(question, peer) && !mayBeBesidePod ? 'none' : 'unusual'
}

/** A private range with room for the nodes or the Pods, and the ranges of Google's load balancers. */
const USUAL_RANGE =
  /^(?:(?:10|100|172\.(?:1[6-9]|2\d|3[01])|192\.168)\.[\d.]+\/(?:\d|1\d|2[0-4])|0\.0\.0\.0\/0|130\.211\.0\.0\/22|35\.191\.0\.0\/16)$/

/** The images of controllers. That of the plain nginx or Envoy is more often a part of the application. */
const CONTROLLER_IMAGE = /ingress|(?:^|\/)(?:traefik|kong|kong-gateway|apisix|emissary)(?:[:@]|$)/

/** The controllers of the class that the manifests themselves run. */
const knownControllersOf = ({ cluster, products }: Question): readonly PodTemplate[] =>
  cluster.templates.filter(({ spec }) =>
    spec?.containers?.some(
      ({ image = '' }) =>
        CONTROLLER_IMAGE.test(image) &&
        products.some(({ words }) => wordsOfName(image).some((word) => words.includes(word))),
    ),
  )

function fitOf(question: Question, peer: NetworkPolicyPeer): Fit {
  const { ipBlock, podSelector = {} } = peer
  if (ipBlock) {
    const isUsual = USUAL_RANGE.test(ipBlock.cidr) && !ipBlock.except?.includes('10.0.0.0/8')
    return isUsual ? 'usual' : 'unusual'
  }
  const known = knownControllersOf(question)
  const isSelected = ({ namespace, labels }: PodTemplate): boolean =>
    selectsNamespace(question, peer, namespace) && matchesSelector(podSelector, labels)
  if (known.some(isSelected)) return 'usual'
  const fit = fitOfSelectors(question, peer)
  return fit === 'usual' && known.length > 0 ? 'unusual' : fit
}

const textOf = (selector: LabelSelector | undefined): string => selectorText(selectorOf(selector) ?? [])

function peerText({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer, namespace: string): string {
  if (ipBlock) return `sends from ${ipBlock.cidr}`
  const selected = textOf(namespaceSelector) ? `a namespace with ${textOf(namespaceSelector)}` : 'a Pod'
  const place = namespaceSelector ? selected : `the namespace "${namespace}"`
  return textOf(podSelector) ? `runs in ${place} and has ${textOf(podSelector)}` : `runs in ${place}`
}

/** @param rules The `from` of each ingress rule that allows the port, in the policies that isolate the Pod. */
export function controllerAdmission(
  rules: readonly (readonly NetworkPolicyPeer[])[],
  namespace: string,
  controller: ControllerClass,
  cluster: KnownCluster,
): Admission {
  const peers = rules.flat()
  const isOpen = peers.some(({ ipBlock }) => ipBlock?.cidr === '0.0.0.0/0' && !ipBlock.except?.length)
  if (isOpen || rules.some(({ length }) => length === 0)) return { admits: 'all' }
  const products = productsOfClass(controller.name)
  const ownWords = wordsOfName(controller.name)
  const isName = (name: string): boolean => isControllerName(name, products, ownWords)
  const question: Question = { controller, products, isName, namespace, cluster }
  for (const admits of ['usual', 'unusual'] as const) {
    const peer = peers.find((one) => fitOf(question, one) === admits)
    if (peer) return { admits, peer: peerText(peer, namespace) }
  }
  return { admits: 'none' }
}
