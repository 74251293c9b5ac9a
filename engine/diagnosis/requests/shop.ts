/**
 * Why the course's shop does not appear in the window that shows it to a customer. That window requests `http://web/`, and expects WordPress.
 *
 * The causes are tried in the order of the request: the Service `web` has no cluster IP, the customer's request fails, the request fails from
 * the node at which it enters the cluster, or a Pod answers that does not run WordPress.
 */

import type { Service } from '../../api/types.generated.ts'
import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import { storeOf } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { type Chain, explainedBy, type Inquiry } from '../model/chain.ts'
import { fieldInWorkload } from '../model/pod-owner.ts'
import { CUSTOMER_POD, wordpressImage } from '../model/shop.ts'
import { whyFailsInNamespace } from './absent-client.ts'
import { only, orElse, yamlShows } from './chains.ts'
import { serviceAt } from './connections.ts'
import { serviceReference } from './endpoints.ts'
import { podReference } from './pods.ts'
import { foreignPodLink, isOtherApplication } from './ports.ts'
import { readyPodsOf } from './services.ts'
import { whyFailsAtEntry } from './traffic.ts'

const SHOP_URL = 'http://web/'

const isDenied = (chain: Chain): boolean => chain[0]!.cause.type === 'policy-blocks-connection'

/** Drops the evidence about the customer's Pod. That Pod is imaginary, so no command could show it. */
const withoutCustomerEvidence = (chain: Chain): Chain =>
  chain.map((link) => ({
    ...link,
    evidence: link.evidence.filter(({ command }) => !command.includes(CUSTOMER_POD.metadata.namespace!)),
  }))

/**
 * Finds a ready Pod of the Service that does not run WordPress. If another application among its Pods does, the selector is too wide.
 * Otherwise the image is wrong.
 */
function otherProgramChains({ world }: Inquiry, service: Service): readonly Chain[] {
  const pods = readyPodsOf(world, service)
  const other = pods.find((pod) => !wordpressImage(pod))
  if (!other) return []
  const intended = pods.find((pod) => wordpressImage(pod) && isOtherApplication(pod, other))
  if (intended) return only(foreignPodLink(world, service, other, intended))
  const { image = '' } = other.spec.containers[0]!
  return only({
    cause: { type: 'shop-runs-other-program', pod: other.metadata.name, image },
    object: fieldInWorkload(world, other, []).object,
    evidence: [yamlShows(podReference(other), image)],
  })
}

function visitChains(inquiry: Inquiry): readonly Chain[] {
  const service = getObject(storeOf(inquiry.world), 'services', 'default/web')
  if (service && !serviceAt(inquiry.world, 'default', 'web')) {
    const cause = { type: 'shop-without-cluster-ip', alias: service.spec.externalName } as const
    return only({ cause, object: serviceReference(service), evidence: [] })
  }
  const ofCustomer = whyFailsInNamespace(inquiry, 'default', destinationOfUrl(SHOP_URL), CUSTOMER_POD)
  if (!service || ofCustomer.length > 0) return ofCustomer.map(withoutCustomerEvidence)
  // The request is also traced from the node at which it enters. A NetworkPolicy that blocks it there is ignored, because a policy may
  // block the node although it admits the customer.
  const ofNetwork = whyFailsAtEntry(inquiry, SHOP_URL).filter((chain) => !isDenied(chain))
  return orElse(ofNetwork, () => otherProgramChains(inquiry, service))
}

export const shopChains = (inquiry: Inquiry): readonly Chain[] =>
  explainedBy({ cause: { type: 'shop-visit-fails' }, evidence: [] }, visitChains(inquiry))
