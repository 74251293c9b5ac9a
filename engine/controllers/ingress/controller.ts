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
import type { Change, Command, Controller, EventSpec, View } from '../../client/controller.ts'
import type { EventSource } from '../../kinds/core/event/compact.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { updateStatus } from '../requests.ts'
import { certificateInSecret } from './certificates.ts'
import { INGRESSES, isManagedBy, NGINX_CONTROLLER, OWN_CONTROLLER } from './ingress-class.ts'

/** The settings of one installable Ingress controller. */
interface Implementation {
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
  readonly warnsOnMissingCertificate: boolean
}

const loadBalancerAddresses = ({ status }: Service): readonly IngressLoadBalancerIngress[] =>
  (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => (ip ? { ip } : { hostname: hostname! }))

/** The load balancer's address if there is one, otherwise the IPs of the nodes that run its Pods. */
function balancerOrNodes(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const assigned = loadBalancerAddresses(service)
  if (assigned.length > 0) return assigned
  return [...new Set(pods.flatMap(({ status }) => status?.hostIP ?? []))].sort().map((ip) => ({ ip }))
}

const recordEvent = (about: Ingress, type: EventSpec['type'], reason: string, message: string) =>
  ({ do: 'record', about, type, reason, message }) as const

/** The Events for a new generation of an Ingress. */
function syncEvents(
  view: View,
  ingress: Ingress,
  { warnsOnMissingCertificate, source, account: as }: Implementation,
): readonly Command[] {
  const missing = (ingress.spec.tls ?? []).flatMap(({ secretName }) =>
    secretName && certificateInSecret(view, ingress, secretName) === undefined ? [secretName] : [],
  )
  return [
    { ...recordEvent(ingress, 'Normal', 'Sync', 'Scheduled for sync'), ...(source && { source }), ...(as && { as }) },
    ...(warnsOnMissingCertificate ? missing : []).map((name) => {
      const message = `Secret ${ingress.metadata.namespace}/${name} has no certificate or does not exist: the default one is shown`
      return recordEvent(ingress, 'Warning', 'NoCertificate', message)
    }),
  ]
}

function reconcile(view: View, key: Key, syncedGeneration: unknown): readonly Command[] {
  const ingress = view.get<Ingress>(INGRESSES, key)
  const implementation = ingress && IMPLEMENTATIONS.find(({ controller }) => isManagedBy(controller, view, ingress))
  const service = implementation && view.get<Service>('services', implementation.service)
  if (!service) return []
  const pods = view.by<Pod>('pods', 'label', implementation.pods).filter((pod) => isPodReady(pod))
  if (pods.length === 0) return [{ do: 'lookAgain', after: seconds(5) }]
  const { generation } = ingress.metadata
  const reported = ingress.status?.loadBalancer?.ingress ?? []
  const addresses = implementation.addressesOf(service, pods)
  const status = { loadBalancer: { ingress: addresses } }
  const statusUpdate = updateStatus(INGRESSES, { ...ingress, status } as Ingress)
  return [
    ...(syncedGeneration === generation
      ? []
      : [...syncEvents(view, ingress, implementation), { do: 'remember', value: generation } as const]),
    ...(JSON.stringify(reported) === JSON.stringify(addresses)
      ? []
      : [implementation.account ? { ...statusUpdate, as: implementation.account } : statusUpdate]),
  ]
}

const allIngressKeys = (_change: Change, view: View): readonly Key[] =>
  view.list<Ingress>(INGRESSES).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)

const PUBLISH_ADDRESS_FLAG = '--publish-status-address='

/** `--publish-status-address` if set, otherwise the Service's load balancer address or cluster IP. */
function publishedAddresses(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const reported = pods[0]!.spec.containers[0]!.args?.find((arg) => arg.startsWith(PUBLISH_ADDRESS_FLAG))
  if (reported) return [{ hostname: reported.slice(PUBLISH_ADDRESS_FLAG.length) }]
  return service.spec.type === 'LoadBalancer' ? loadBalancerAddresses(service) : [{ ip: service.spec.clusterIP! }]
}

const IMPLEMENTATIONS: readonly Implementation[] = [
  // Matches the built-in add-on manifest.
  {
    controller: OWN_CONTROLLER,
    pods: 'kube-system/app=ingress-controller',
    service: 'kube-system/ingress-controller',
    addressesOf: balancerOrNodes,
    warnsOnMissingCertificate: true,
  },
  // Matches the upstream deploy.yaml.
  {
    source: { component: 'nginx-ingress-controller' },
    account: 'system:serviceaccount:ingress-nginx:ingress-nginx',
    controller: NGINX_CONTROLLER,
    pods: 'ingress-nginx/app.kubernetes.io/component=controller',
    service: 'ingress-nginx/ingress-nginx-controller',
    addressesOf: publishedAddresses,
    warnsOnMissingCertificate: false,
  },
]

export const ingressController: Controller = {
  name: 'ingress-controller',
  workers: 1,
  watches: { [INGRESSES]: ({ key }) => [key], services: allIngressKeys },
  reconcile,
}
