/**
 * The cloud-controller-manager, which runs the cloud node, node lifecycle, route and service controllers.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/app
 */
import type { Key, ResourceName } from '../../api/object.ts'
import type { Change, Command, Controller, EventSpec, View } from '../../client/controller.ts'
import type { EventSource } from '../../kinds/core/event/compact.ts'
import type { CloudController } from './cloud-controller.ts'
import { cloudNodeController } from './node-controller.ts'
import { cloudNodeLifecycleController } from './node-lifecycle-controller.ts'
import { routeController } from './route-controller.ts'
import { serviceController } from './service-controller.ts'

/** The flags of the cloud-controller-manager. */
export const IN_CLOUD = { inCloud: true, readsAggregatedApis: true } as const

const NAME = 'cloud-controller-manager'

const CONTROLLERS: readonly CloudController[] = [
  cloudNodeController,
  cloudNodeLifecycleController,
  routeController,
  serviceController,
]

/** Each controller has its own Event source. */
const SOURCES: ReadonlyMap<string, EventSource> = new Map(
  CONTROLLERS.map(({ name }) => [name, { component: name, program: NAME }]),
)

function withEventSource(command: Command, source: EventSource): Command {
  if (command.kind === 'record') return { ...command, source }
  if (command.kind !== 'request') return command
  const { onError, fallback } = command
  return {
    ...command,
    ...(onError && { onError: { ...onError, source } satisfies EventSpec }),
    ...(fallback && { fallback: fallback.map((next) => withEventSource(next, source)) }),
  }
}

/** Keys are prefixed with the controller name: `service-controller default/web`. */
const keysFor = (resource: ResourceName) => (change: Change, view: View) =>
  CONTROLLERS.flatMap(({ name, watches }) => (watches[resource]?.(change, view) ?? []).map((key) => `${name} ${key}`))

function reconcile(view: View, key: Key, savedState: unknown): readonly Command[] {
  const [name = '', rest = ''] = key.split(' ')
  const controller = CONTROLLERS.find((one) => one.name === name)!
  return controller.reconcile(view, rest, savedState).map((command) => withEventSource(command, SOURCES.get(name)!))
}

export const cloudControllerManager: Controller = {
  ...IN_CLOUD,
  name: NAME,
  workers: CONTROLLERS.length,
  watches: { nodes: keysFor('nodes'), services: keysFor('services') },
  reconcile,
}
