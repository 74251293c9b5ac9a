/**
 * The other half of an Ingress controller: it says in the status of each of its Ingresses where they can be reached. It acts only where its
 * Pods run, and as their ServiceAccount.
 *
 * Upstream: internal/ingress/status of github.com/kubernetes/ingress-nginx
 * Left out: Pods that move to another node; the status follows when the Ingress or a Service changes. ingress-nginx in another namespace than its own.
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

/** What differs between the controllers that one installs. */
interface Product {
  /** Whom its Events are of, and the ServiceAccount it speaks as, where that is not what this controller is called. */
  readonly source?: EventSource
  readonly account?: string
  /** As its classes call it. */
  readonly controller: string
  /** As its manifest calls its Pods and its Service. */
  readonly pods: string
  readonly service: Key
  readonly addressesOf: (service: Service, pods: readonly Pod[]) => readonly IngressLoadBalancerIngress[]
  /** Whether it says which certificates it misses. */
  readonly missesCertificates: boolean
}

const givenTo = ({ status }: Service): readonly IngressLoadBalancerIngress[] =>
  (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => (ip ? { ip } : { hostname: hostname! }))

/** A load balancer's address, if there is one; else those of the nodes on which its Pods are. */
function balancerOrNodes(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const given = givenTo(service)
  if (given.length > 0) return given
  return [...new Set(pods.flatMap(({ status }) => status?.hostIP ?? []))].sort().map((ip) => ({ ip }))
}

const noteOf = (about: Ingress, type: EventNote['type'], reason: string, message: string) =>
  ({ do: 'record', about, type, reason, message }) as const

/** What it has to say of an Ingress that it has not seen like this before. */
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

/** What it is told to say, or what its Service has from outside; a Service that has nothing from there tells its own address. */
function published(service: Service, pods: readonly Pod[]): readonly IngressLoadBalancerIngress[] {
  const told = pods[0]!.spec.containers[0]!.args?.find((word) => word.startsWith(TOLD_ADDRESS))
  if (told) return [{ hostname: told.slice(TOLD_ADDRESS.length) }]
  return service.spec.type === 'LoadBalancer' ? givenTo(service) : [{ ip: service.spec.clusterIP! }]
}

const PRODUCTS: readonly Product[] = [
  // As the manifest in engine/cluster/presets/add-ons.ts has it.
  {
    controller: OWN_CONTROLLER,
    pods: 'kube-system/app=ingress-controller',
    service: 'kube-system/ingress-controller',
    addressesOf: balancerOrNodes,
    missesCertificates: true,
  },
  // As deploy.yaml of its makers has it.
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
