/**
 * The data plane of a Gateway: a Deployment in its namespace whose Pod serves the listeners on host ports. Its name and
 * label follow the Gateway API convention.
 *
 * Upstream: sigs.k8s.io/gateway-api, geps/gep-1762
 * Left out: the accompanying Service and ServiceAccount, and cloud load balancer addresses.
 */
import { controllerReference } from '../../api/object.ts'
import type { Deployment, Pod } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { create, update } from '../requests.ts'
import type { ConditionError, Gateway, Listener } from './objects.ts'

const DEPLOYMENTS = 'deployments.apps'
const NAME_LABEL = 'gateway.networking.k8s.io/gateway-name'

/** Listeners with different hostnames may share a port. */
function containerOf({ metadata }: Gateway, listeners: readonly Listener[]) {
  const protocols = new Map(listeners.map(({ port, protocol }) => [port, protocol.toLowerCase()]))
  const args = [...protocols].map(([port, protocol]) => `--${protocol}=${port}`)
  return {
    name: 'gateway',
    image: 'kubefold/gateway:1',
    args: [`--gateway=${metadata.namespace}/${metadata.name}`, ...args],
    ports: [...protocols.keys()].map((port) => ({ containerPort: port, hostPort: port })),
    readinessProbe: { httpGet: { path: '/healthz', port: 10254 } },
  }
}

/** Uses the Recreate strategy, because two Pods cannot bind the same host port. */
function deploymentOf(gateway: Gateway, listeners: readonly Listener[]) {
  const { metadata, spec } = gateway
  const { labels = {}, annotations = {} } = spec.infrastructure ?? {}
  const own = { [NAME_LABEL]: metadata.name }
  const all = { labels: { ...labels, ...own }, annotations }
  const name = `${metadata.name}-${spec.gatewayClassName}`
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: metadata.namespace, ...all, ownerReferences: [controllerReference(gateway)] },
    spec: {
      selector: { matchLabels: own },
      strategy: { type: 'Recreate' },
      template: { metadata: all, spec: { containers: [containerOf(gateway, listeners)] } },
    },
  }
}

/** Creates or updates the Deployment to serve these listeners. */
export function ensureDataPlane(view: View, gateway: Gateway, listeners: readonly Listener[]): readonly Command[] {
  const desired = deploymentOf(gateway, listeners)
  const { name, namespace } = desired.metadata
  const found = view.get<Deployment>(DEPLOYMENTS, `${namespace}/${name}`)
  if (!found) return [create(DEPLOYMENTS, namespace, desired, { ignoredErrors: ['AlreadyExists'] })]
  const argsOf = ({ spec }: Pick<Deployment, 'spec'> | typeof desired) =>
    String(spec.template.spec!.containers[0]!.args)
  return argsOf(found) === argsOf(desired) ? [] : [update(DEPLOYMENTS, { ...found, spec: desired.spec } as Deployment)]
}

/** The Gateway's addresses, or the reason it has none. */
export function addressesOf(view: View, { metadata }: Gateway): readonly string[] | ConditionError {
  const pods = view.byIndex<Pod>('pods', 'label', `${metadata.namespace}/${NAME_LABEL}=${metadata.name}`)
  const ready = pods.filter((pod) => isPodReady(pod))
  if (ready.length > 0) return [...new Set(ready.flatMap(({ status }) => status?.hostIP ?? []))].sort()
  const unschedulable = pods
    .flatMap(({ status }) => status?.conditions ?? [])
    .find(({ reason }) => reason === 'Unschedulable')
  if (unschedulable) return { reason: 'NoResources', message: unschedulable.message ?? '' }
  return { reason: 'Pending', message: 'its Pod is not ready yet' }
}
