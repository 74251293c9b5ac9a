/**
 * The cloud-controller-manager, which runs the cloud node, node lifecycle, route and service controllers.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/app
 */
import type { Key, ResourceName } from '../../api/object.ts'
import type { Change, Command, Controller, EventNote, View } from '../../client/controller.ts'
import type { EventSource } from '../../kinds/core/event/brief.ts'
import { balancing } from './balancers.ts'
import type { Job } from './job.ts'
import { missing } from './lost-nodes.ts'
import { greeting } from './new-nodes.ts'
import { routing } from './routes.ts'

/** The flags of the cloud-controller-manager. */
export const IN_CLOUD = { inCloud: true, asksBeyond: true } as const

const NAME = 'cloud-controller-manager'

const JOBS: readonly Job[] = [greeting, missing, routing, balancing]

/** Each controller has its own Event source. */
const SOURCES: ReadonlyMap<string, EventSource> = new Map(
  JOBS.map(({ name }) => [name, { component: name, program: NAME }]),
)

function signed(command: Command, source: EventSource): Command {
  if (command.do === 'record') return { ...command, source }
  if (command.do !== 'ask') return command
  const { onRefusal, otherwise } = command
  return {
    ...command,
    ...(onRefusal && { onRefusal: { ...onRefusal, source } satisfies EventNote }),
    ...(otherwise && { otherwise: otherwise.map((next) => signed(next, source)) }),
  }
}

/** Keys are prefixed with the controller name: `service-controller default/web`. */
const keysFor = (resource: ResourceName) => (change: Change, view: View) =>
  JOBS.flatMap(({ name, watches }) => (watches[resource]?.(change, view) ?? []).map((key) => `${name} ${key}`))

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  const [name = '', rest = ''] = key.split(' ')
  const job = JOBS.find((one) => one.name === name)!
  return job.reconcile(view, rest, memory).map((command) => signed(command, SOURCES.get(name)!))
}

export const cloudControllerManager: Controller = {
  ...IN_CLOUD,
  name: NAME,
  workers: JOBS.length,
  watches: { nodes: keysFor('nodes'), services: keysFor('services') },
  reconcile,
}
