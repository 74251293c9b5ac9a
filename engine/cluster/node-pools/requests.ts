/** The reads and API requests that the node autoscaler and node upgrades share. */

import type { Draft, KubeObject } from '../../api/object.ts'
import { isFailure } from '../../api/status.ts'
import type { Node, Pod } from '../../api/types.generated.ts'
import { NOT_READY_TAINT } from '../../api/well-known-names.ts'
import type { View } from '../../client/controller.ts'
import { viewOf } from '../../client/view.ts'
import { getObject } from '../../etcd/store.ts'
import { isNodeReady, taintsOf, UNINITIALIZED } from '../../kinds/core/node/node.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { PROXY_MIN_SYNC_PERIOD } from '../latency.ts'
import { type ClientIdentity, recordEvent, sendAs } from '../send.ts'
import { machineOf, simulationContextOf, storeOf, type World } from '../world.ts'
import { isLastCorednsPod } from './coredns.ts'

export const providerIdentity = (name: string): ClientIdentity => ({
  user: { name: `system:${name}`, groups: ['system:masters', 'system:authenticated'] },
  userAgent: name,
  source: { component: name },
})

export const AUTOSCALER: ClientIdentity = providerIdentity('cluster-autoscaler')
export const UPGRADER: ClientIdentity = providerIdentity('node-upgrade')

export const currentView = (world: World): View => viewOf(storeOf(world), simulationContextOf(world))

export const storedNode = (world: World, name: string): Node | undefined =>
  getObject(storeOf(world), 'nodes', name) as Node | undefined

/** Whether a new node is Ready and has lost the taints with which it registered. */
export function hasStarted(world: World, name: string): boolean {
  const node = storedNode(world, name)
  return (
    node !== undefined &&
    isNodeReady(node) &&
    !taintsOf(node).some(({ key }) => key === NOT_READY_TAINT || key === UNINITIALIZED)
  )
}

/** The other nodes also need a moment to add their routes to it. */
export function hasJoined(world: World, name: string): boolean {
  const { readyAt } = machineOf(world, name).kubelet
  return hasStarted(world, name) && readyAt !== null && world.now - readyAt > 2 * PROXY_MIN_SYNC_PERIOD
}

export const unfinishedPodsOn = (world: World, node: string): readonly Pod[] =>
  currentView(world)
    .byIndex<Pod>('pods', 'node', node)
    .filter((pod) => !isPodTerminal(pod))

export const patchNodeSpec = (world: World, identity: ClientIdentity, name: string, spec: Draft): World =>
  sendAs(world, identity, { verb: 'patch', patchType: 'merge', resource: 'nodes', name, body: { spec } })[0]

/** Also returns the reason if the eviction is refused. */
export function requestEviction(
  world: World,
  identity: ClientIdentity,
  pod: Pod,
  maxGraceSeconds: number,
): readonly [World, string | undefined] {
  if (isLastCorednsPod(world, pod)) return [world, 'no other Pod of CoreDNS is ready.']
  const { name, namespace = 'default' } = pod.metadata
  const gracePeriodSeconds = Math.min(pod.spec.terminationGracePeriodSeconds ?? 30, maxGraceSeconds)
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { namespace, name },
    deleteOptions: { gracePeriodSeconds },
  }
  const [next, response] = sendAs(world, identity, {
    verb: 'create',
    resource: 'pods',
    subresource: 'eviction',
    namespace,
    name,
    body,
  })
  return [next, isFailure(response.body) ? (response.body.message ?? '') : undefined]
}

export const recordAutoscalerEvent = (
  world: World,
  involvedObject: KubeObject,
  reason: string,
  message: string,
): World =>
  recordEvent(world, AUTOSCALER, {
    involvedObject,
    type: reason === 'ScaleDownFailed' ? 'Warning' : 'Normal',
    reason,
    message,
  })
