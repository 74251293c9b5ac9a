/** What a figure shows and measures of the control plane's components: which replicas serve, and which hold a Lease. */
import type { Component } from '#engine/cluster/control-plane/state.ts'
import type { World } from '#engine/cluster/world.ts'
import { lazyPart } from '#engine/std/part.ts'
import { membersOf } from '../../../ui/cluster/etcd-members.ts'
import type { Figure } from '../file/figure.ts'
import type { FrameComponent } from '../protocol.ts'

const controlPlane = lazyPart<typeof import('#engine/cluster/control-plane/index.ts')>('control-plane')

function stateOf(world: World, node: string, component: Component): Pick<FrameComponent, 'state' | 'sinceRenewal'> {
  const { hasQuorumAt, instanceIdOf } = controlPlane()
  const isRunning = instanceIdOf(world, node, component) !== undefined
  if (component === 'kube-apiserver' || component === 'etcd') {
    if (!isRunning) return { state: 'stopped' }
    return { state: hasQuorumAt(world, node) ? 'serving' : 'noQuorum' }
  }
  const { holder, freeSince } = world.controlPlane!.leaders[component]
  if (holder?.machine !== node) return { state: isRunning ? 'standby' : 'stopped' }
  if (freeSince === null) return { state: 'active' }
  return { state: isRunning ? 'standby' : 'stopped', sinceRenewal: world.now - freeSince }
}

/** The entries of `show.components` on each control plane node. */
export function frameComponents({ show }: Figure, world: World): readonly FrameComponent[] {
  if (show.components.length === 0) return []
  return (membersOf(world) ?? []).flatMap(({ name: node }) =>
    show.components.map((component) => ({
      name: `${node}/${component}`,
      node,
      component,
      ...stateOf(world, node, component),
    })),
  )
}

/** The load balancer's choice is not simulated, so the drawing gives the API servers that serve their turns. */
export function apiServerInTurn(figure: Figure, world: World, previous: string | undefined): string | undefined {
  const servers = frameComponents(figure, world).filter(({ component }) => component === 'kube-apiserver')
  const best = ['serving', 'noQuorum', 'stopped']
    .map((wanted) => servers.filter(({ state }) => state === wanted))
    .find((found) => found.length > 0)
  return best?.[(best.findIndex(({ name }) => name === previous) + 1) % best.length]?.name
}

export function componentMeasures(figure: Figure, world: World): Readonly<Record<'apiServers' | 'active', number>> {
  const components = frameComponents(figure, world)
  return {
    apiServers: components.filter(({ component, state }) => component === 'kube-apiserver' && state === 'serving')
      .length,
    active: components.filter(({ state }) => state === 'active').length,
  }
}
