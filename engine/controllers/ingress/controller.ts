/**
 * The status updater of the Ingress controllers, which publishes their addresses in each Ingress. It acts as the
 * controller's ServiceAccount, and only while its Pods are ready.
 *
 * Upstream: internal/ingress/status of github.com/kubernetes/ingress-nginx
 * Left out: updating the status when controller Pods move (it follows at the next Ingress or Service change), and
 * ingress-nginx in a non-default namespace.
 */
import type { Key } from '../../api/object.ts'
import type { Ingress, IngressLoadBalancerIngress, Pod, Service } from '../../api/types.generated.ts'
import type { Change, Command, Controller, EventNote, View } from '../../client/controller.ts'
import type { EventSource } from '../../kinds/core/event/brief.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { updateStatus } from '../ask.ts'
import { secretOf } from './certificates.ts'
import { INGRESSES, isFor, NGINX_CONTROLLER, OWN_CONTROLLER } from './mine.ts'

/** The settings of one installable Ingress controller. */
interface Product {
  /** Overrides for the Event source and the ServiceAccount. */
  readonly source?: EventSource
  readonly account?: string
  /** The `spec.controller` of its IngressClasses. */
  readonly controller: string
  /** The Pod label and Service from its manifest. */
  readonly pods: string
  readonly service: Key
  readonly addressesOf: (service: Service, pods: readonly Pod[]) => readonly IngressLoadBalancerIngress[]
  /** Whether it records an Event for a missing certificate. */
  readonly missesCertificates: boolean
}

const givenTo = ({ status }: Service): readonly IngressLoadBalancerIngress[] =>
  (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => (ip ? { ip } : { hostname: hostname! }))

/** The load balancer's address if there is one, otherwise the IPs of the nodes that run its Pods. */
function balancerOrNodes(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const given = givenTo(service)
  if (given.length > 0) return given
  return [...new Set(pods.flatMap(({ status }) => status?.hostIP ?? []))].sort().map((ip) => ({ ip }))
}

const noteOf = (about: Ingress, type: EventNote['type'], reason: string, message: string) =>
  ({ do: 'record', about, type, reason, message }) as const

/** The Events for a new generation of an Ingress. */
function notesOn(
  view: View,
  ingress: Ingress,
  { missesCertificates, source, account: as }: Product,
): readonly Command[] {
  const missing = (ingress.spec.tls ?? []).flatMap(({ secretName }) =>
    secretName && secretOf(view, ingress, secretName) === undefined ? [secretName] : [],
  )
  return [
    { ...noteOf(ingress, 'Normal', 'Sync', 'Scheduled for sync'), ...(source && { source }), ...(as && { as }) },
    ...(missesCertificates ? missing : []).map((name) => {
      const message = `Secret ${ingress.metadata.namespace}/${name} has no certificate or does not exist: the default one is shown`
      return noteOf(ingress, 'Warning', 'NoCertificate', message)
    }),
  ]
}

function reconcile(view: View, key: Key, seen: unknown): readonly Command[] {
  const ingress = view.get<Ingress>(INGRESSES, key)
  const product = ingress && PRODUCTS.find(({ controller }) => isFor(controller, view, ingress))
  const service = product && view.get<Service>('services', product.service)
  if (!service) return []
  const pods = view.by<Pod>('pods', 'label', product.pods).filter((pod) => isPodReady(pod))
  if (pods.length === 0) return [{ do: 'lookAgain', after: seconds(5) }]
  const { generation } = ingress.metadata
  const told = ingress.status?.loadBalancer?.ingress ?? []
  const addresses = product.addressesOf(service, pods)
  const status = { loadBalancer: { ingress: addresses } }
  const writes = updateStatus(INGRESSES, { ...ingress, status } as Ingress)
  return [
    ...(seen === generation
      ? []
      : [...notesOn(view, ingress, product), { do: 'remember', value: generation } as const]),
    ...(JSON.stringify(told) === JSON.stringify(addresses)
      ? []
      : [product.account ? { ...writes, as: product.account } : writes]),
  ]
}

const every = (_change: Change, view: View): readonly Key[] =>
  view.list<Ingress>(INGRESSES).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)

const TOLD_ADDRESS = '--publish-status-address='

/** `--publish-status-address` if set, otherwise the Service's load balancer address or cluster IP. */
function published(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const told = pods[0]!.spec.containers[0]!.args?.find((word) => word.startsWith(TOLD_ADDRESS))
  if (told) return [{ hostname: told.slice(TOLD_ADDRESS.length) }]
  return service.spec.type === 'LoadBalancer' ? givenTo(service) : [{ ip: service.spec.clusterIP! }]
}

const PRODUCTS: readonly Product[] = [
  // Matches the built-in add-on manifest.
  {
    controller: OWN_CONTROLLER,
    pods: 'kube-system/app=ingress-controller',
    service: 'kube-system/ingress-controller',
    addressesOf: balancerOrNodes,
    missesCertificates: true,
  },
  // Matches the upstream deploy.yaml.
  {
    source: { component: 'nginx-ingress-controller' },
    account: 'system:serviceaccount:ingress-nginx:ingress-nginx',
    controller: NGINX_CONTROLLER,
    pods: 'ingress-nginx/app.kubernetes.io/component=controller',
    service: 'ingress-nginx/ingress-nginx-controller',
    addressesOf: published,
    missesCertificates: false,
  },
]

export const ingressController: Controller = {
  name: 'ingress-controller',
  workers: 1,
  watches: { [INGRESSES]: ({ key }) => [key], services: every },
  reconcile,
}
