/**
 * Adds likely mistakes to an answer about a simulated cluster that does not say what to change.
 *
 * Suppose that `curl` gets a 404 through an Ingress. The diagnosis may only be able to say that the backend does not serve the path. If that
 * Ingress has a misspelt `rewrite-target` annotation, the user should hear of it. So the Pods of such an answer, and the Ingresses and
 * Services on the request's route, are searched for mistakes. If the request succeeds, the mistakes on its route are added as observations.
 */

import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import type { World } from '../../cluster/world.ts'
import { withoutPort } from '../../std/host.ts'
import { isConcludedFromBehaviour } from '../causes/lookup.ts'
import { followedSubjects, inquiryInto } from '../diagnose.ts'
import type { Cause } from '../model/cause.ts'
import { rootOf } from '../model/chain.ts'
import type { ObjectReference } from '../model/subject.ts'
import { mistakesIn } from '../observations/observations.ts'
import { serviceOfBackend } from '../requests/backends.ts'
import { viaOf } from '../requests/connections.ts'
import { serviceReference } from '../requests/endpoints.ts'
import { ingressRouters, routersOfHost } from '../requests/routing.ts'
import { distinctChains, type Findings, type Topic } from './findings.ts'

/** These say what fails, but not which setting is to blame. */
const INCONCLUSIVE_CAUSES: readonly Cause['type'][] = [
  'app-config-invalid',
  'container-command-not-found',
  'gap-in-program',
  'http-error-status',
  'route-path-not-served',
  'route-path-unknown',
  'route-wrong-backend-protocol',
]

/** The Ingresses and the Services that the requests of a question address. */
function objectsOnRoute(world: World, topic: Topic): readonly ObjectReference[] {
  if (topic.type !== 'request' && topic.type !== 'command') return []
  return followedSubjects(world, topic).flatMap((subject) => {
    if (subject.type !== 'request') return []
    const { host, port } = destinationOfUrl(subject.url.replace('tcp://', ''))
    const service = viaOf(world, subject.from?.namespace ?? subject.namespace ?? 'default', host, port)?.service
    const routers = routersOfHost(ingressRouters(inquiryInto(world, topic)), withoutPort(subject.hostHeader ?? host))
    const backends = routers.flatMap((router) => router.backends).map((backend) => serviceOfBackend(world, backend))
    return [
      ...routers.map(({ object }) => object),
      ...[service, ...backends].flatMap((one) => (one ? serviceReference(one) : [])),
    ]
  })
}

/** Adds the mistakes as further chains if the answer has a chain that blames no setting, and as observations if it has no chain at all. */
export function withSuspects<Found extends Findings>(world: World, findings: Found): Found {
  const { topic, chains, observations = [] } = findings
  const inconclusive = chains.filter(
    (chain) =>
      isConcludedFromBehaviour(rootOf(chain).cause) ||
      INCONCLUSIVE_CAUSES.includes(rootOf(chain).cause.type) ||
      !rootOf(chain).object,
  )
  if (chains.length > 0 && inconclusive.length === 0) return findings
  const objects = [
    ...inconclusive.flat().flatMap(({ object }) => (object?.resource === 'pods' ? object : [])),
    ...objectsOnRoute(world, topic),
  ]
  const suspects = objects.flatMap((object) => mistakesIn(world, object)).map((link) => [link])
  if (suspects.length === 0) return findings
  return chains.length > 0
    ? { ...findings, chains: distinctChains([...chains, ...suspects]) }
    : { ...findings, observations: distinctChains([...suspects, ...observations]) }
}
