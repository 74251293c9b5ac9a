/** A kubelet that crashes between two writes finishes its work after the restart. */
import { expect, test } from 'vitest'
import '../parts/index.ts'
import { listObjects } from '../etcd/store.ts'
import { minutes } from '../std/time.ts'
import { presetWorld } from './presets/presets.ts'
import { act, run } from './run.ts'
import { storeOf, type World } from './world.ts'

function typed(world: World, line: string): World {
  return run(act(world, { type: 'line/entered', terminal: 'main', line }), world.now + minutes(2))
}

const running = typed(presetWorld('one-node', 0)!, 'kubectl create deployment web --image=nginx:1.27 --replicas=3')

const hasPod = (world: World): boolean =>
  listObjects(storeOf(world), 'pods').some(({ metadata }) => metadata.name.startsWith('web-'))

test.each([5, 6, 7, 8, 9])('deleted Pods are removed although their kubelet crashes after write %i', (afterWrites) => {
  const crashing = act(running, { type: 'component/crashed', client: 'node-1', restartAfter: 10_000, afterWrites })
  expect(hasPod(crashing)).toBe(true)
  expect(hasPod(typed(crashing, 'kubectl delete deployment web --wait=false'))).toBe(false)
})
