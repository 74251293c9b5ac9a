/**
 * Requests that somebody could make at this instant, over the wires and rules of the cluster. Each is another connection, so that sooner or
 * later one is sent to the endpoint that is gone.
 */
import type { Pod } from '../../api/types.generated.ts'
import { findAddress, machinesOf, placeOfPod } from '../../cluster/network.ts'
import type { World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import type { Place } from '../../machine/network/packet.ts'
import { connect } from '../../machine/network/trace.ts'
import { hasSorted, sortedKeys } from '../../std/sorted.ts'
import { addressOf } from '../reach.ts'

interface Destination {
  readonly host: string
  readonly port: number
}

/** `web:80`, `web.shop:80`, `10.96.0.1:443`; port 80 when none is said. */
function destinationOf(text: string): Destination {
  const [host = '', port = '80'] = text.split(':')
  return { host, port: Number(port) }
}

const isAnswered = (world: World, from: Place, address: string, port: number): boolean =>
  connect(machinesOf(world), from, address, port, 'tcp', { attempt: world.happened }).verdict.outcome === 'answered'

const isUp = ({ faults }: World, machine: string): boolean => !hasSorted(faults.down, machine)

/** Whether every node that has power gets an answer from a Service (one in the namespace `default`, when none is said) or an address. */
export function answers(world: World, destination: string): boolean {
  const { host, port } = destinationOf(destination)
  const address = addressOf(world, 'default', host)
  const nodes = sortedKeys(world.machines).filter((name) => isUp(world, name))
  return address !== undefined && nodes.every((node) => isAnswered(world, { of: 'machine', node }, address, port))
}

/** Whether these Pods, of which there must be one, find the name and get an answer. Those on a node without power ask nothing. */
export function reaches(world: World, isAsking: (pod: Pod) => boolean, destination: string): boolean {
  const { host, port } = destinationOf(destination)
  const pods = (listObjects(world.server.store, 'pods') as readonly Pod[]).filter(
    (pod) => isAsking(pod) && pod.status?.phase === 'Running' && isUp(world, pod.spec.nodeName ?? ''),
  )
  return (
    pods.length > 0 &&
    pods.every((pod) => {
      const from = { machine: pod.spec.nodeName!, pod: pod.metadata.uid }
      const found = findAddress(world, from, host)
      return 'address' in found && isAnswered(world, placeOfPod(world, from), found.address, port)
    })
  )
}
