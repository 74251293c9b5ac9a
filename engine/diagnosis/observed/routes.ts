/** What is wrong with an Ingress of a real cluster. Its controller may be any program, and may run outside the cluster. */

import { keyFor } from '../../api/object.ts'
import type { Ingress } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { CLASSES, classNameOf } from '../../controllers/ingress/ingress-class.ts'
import { getObject } from '../../etcd/store.ts'
import { orUnread } from '../lookup/observed.ts'
import { secondsSince } from '../lookup/recorded-events.ts'
import { type Chain, type Inquiry, withDistinctRoots } from '../model/chain.ts'
import { missingCertificateLink, unknownClassLink } from '../requests/backends.ts'
import { only } from '../requests/chains.ts'
import { ingressBackends, ingressReference } from '../requests/ingresses.ts'
import { backendChains } from '../requests/proxy-connections.ts'

/** The time that a controller gets to provide an address or a certificate. */
const SETUP_SECONDS = 120

/**
 * Reports an Ingress that has no address, if its class does not exist, or if it names none and has had time to get an address. An address
 * shows that a controller serves it. A class in an annotation is not checked, because some controllers accept that without an IngressClass.
 */
function classChains({ world }: Inquiry, ingress: Ingress): readonly Chain[] {
  const className = ingress.spec.ingressClassName
  const isServed = Boolean(ingress.status?.loadBalancer?.ingress?.length)
  if (isServed || className !== classNameOf(ingress)) return []
  if (className && getObject(storeOf(world), CLASSES, className)) return []
  if (!className && secondsSince(world, ingress.metadata.creationTimestamp) < SETUP_SECONDS) return []
  return only(unknownClassLink(world, ingressReference(ingress), CLASSES, className))
}

/** Reports the TLS Secrets that do not exist, unless cert-manager may still be issuing them. */
function certificateChains({ world }: Inquiry, ingress: Ingress): readonly Chain[] {
  const { namespace = '', annotations = {}, creationTimestamp } = ingress.metadata
  const isBeingIssued =
    Object.keys(annotations).some((key) => key.startsWith('cert-manager.io/')) &&
    secondsSince(world, creationTimestamp) < SETUP_SECONDS
  return (isBeingIssued ? [] : (ingress.spec.tls ?? [])).flatMap(({ secretName }, index) =>
    orUnread(() => {
      if (!secretName || getObject(storeOf(world), 'secrets', keyFor(namespace, secretName))) return []
      const field = ['spec', 'tls', index, 'secretName']
      return only(missingCertificateLink(world, ingressReference(ingress), field, namespace, secretName))
    }),
  )
}

/** With this name of a port, the AWS Load Balancer Controller takes the backend from an annotation. */
const ACTION_PORT = 'use-annotation'

export const observedIngressChains = (inquiry: Inquiry, ingress: Ingress): readonly Chain[] =>
  withDistinctRoots([
    ...orUnread(() => classChains(inquiry, ingress)),
    ...ingressBackends(ingress)
      .filter(({ port }) => port !== ACTION_PORT)
      .flatMap((backend) => orUnread(() => backendChains(inquiry, backend, undefined))),
    ...certificateChains(inquiry, ingress),
  ])
