/** A small fixed scenario whose final state is compared across JavaScript engines. */
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { act, run, settle } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { minutes, seconds } from '../../engine/std/time.ts'

const LINES = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl expose deployment web --port=80',
  'kubectl set image deployment/web nginx=nginx:1.28',
  'kubectl get pods -o wide',
]

export function fixedScenario(): { readonly world: World; readonly facts: number } {
  const initialWorld = settle(newCluster({ seed: 36, machines: nodes(3) }), minutes(5))
  const afterCommands = LINES.reduce(
    (world, line) => run(act(world, { type: 'line/entered', terminal: 'main', line }), world.now + seconds(20)),
    initialWorld,
  )
  const afterCrash = run(
    act(afterCommands, { type: 'machine/crashed', machine: 'node-2' }),
    afterCommands.now + minutes(1),
  )
  const world = run(act(afterCrash, { type: 'machine/booted', machine: 'node-2' }), afterCrash.now + minutes(2))
  return { world, facts: world.factCount }
}
